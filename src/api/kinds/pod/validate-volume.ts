/**
 * Validates a Pod's volumes.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { child, duplicate, forbidden, required, since } from '../../field.ts';
import { isDnsSubdomain } from '../../names.ts';
import type {
  ConfigMapVolumeSource,
  DownwardAPIVolumeSource,
  EmptyDirVolumeSource,
  EphemeralVolumeSource,
  HostPathVolumeSource,
  ImageVolumeSource,
  NFSVolumeSource,
  PersistentVolumeClaimTemplate,
  SecretVolumeSource,
  Volume,
} from '../../types.gen.ts';
import { checkShared } from '../checks.ts';
import { checkClaimSpec } from '../claim-spec-validation.ts';
import { fields, first, type PlainCheck, rule, when } from '../rule-table.ts';
import {
  alternatives,
  among,
  forbid,
  format,
  invalidIf,
  nonEmpty,
  requiredIf,
  requiredLabel,
} from '../value-rules.ts';
import { downwardFiles, fileMode, keyFiles, noBackstep } from './validate-files.ts';
import { checkProjected } from './validate-projected.ts';

/** Validates the CSI driver name of a Pod's volume or a PersistentVolume. */
export const checkCsiDriver = fields<{ driver: string }>({
  driver: [nonEmpty(), format((name) => isDnsSubdomain(name.toLowerCase()))],
});

/** Validates the host path of a Pod's volume or a PersistentVolume. */
export const checkHostPath = fields<HostPathVolumeSource>({
  path: [nonEmpty(), noBackstep],
  'type?': when(
    (_, { path }) => path,
    among(
      '',
      'BlockDevice',
      'CharDevice',
      'Directory',
      'DirectoryOrCreate',
      'File',
      'FileOrCreate',
      'Socket',
    ),
  ),
});

/** Validates the NFS source of a Pod's volume or a PersistentVolume. */
export const checkNfs = fields<NFSVolumeSource>({
  server: nonEmpty(),
  path: [nonEmpty(), invalidIf((text = '') => !text.startsWith('/'), 'must be an absolute path')],
});

const needs = <T>(...names: (keyof NoInfer<T> & string)[]): PlainCheck<T> =>
  fields<object>(Object.fromEntries(names.map((name) => [name, nonEmpty()]))) as PlainCheck<T>;

type SourceName = Exclude<keyof Volume, 'name'>;

/** The volume sources. If a volume has several, the first one here counts. */
const sources: { readonly [K in SourceName]: PlainCheck<NonNullable<Volume[K]>> } = {
  emptyDir: fields<EmptyDirVolumeSource>({
    'sizeLimit?': when(
      (size) => String(size).startsWith('-'),
      forbid('SizeLimit field must be a valid resource quantity'),
    ),
  }),
  hostPath: checkHostPath,
  gitRepo: needs('repository'),
  gcePersistentDisk: needs('pdName'),
  awsElasticBlockStore: needs('volumeID'),
  secret: fields<SecretVolumeSource>({
    secretName: nonEmpty(),
    defaultMode: fileMode,
    items: keyFiles,
  }),
  nfs: checkNfs,
  iscsi: needs('targetPortal', 'iqn'),
  glusterfs: needs('endpoints', 'path'),
  flocker: needs(),
  persistentVolumeClaim: needs('claimName'),
  rbd: needs('monitors', 'image'),
  cinder: needs('volumeID'),
  cephfs: needs('monitors'),
  quobyte: needs('registry', 'volume'),
  downwardAPI: fields<DownwardAPIVolumeSource>({ defaultMode: fileMode }, downwardFiles),
  fc: needs(),
  flexVolume: needs('driver'),
  configMap: fields<ConfigMapVolumeSource>({
    name: nonEmpty(),
    defaultMode: fileMode,
    items: keyFiles,
  }),
  azureFile: needs('secretName', 'shareName'),
  vsphereVolume: needs('volumePath'),
  photonPersistentDisk: needs('pdID'),
  portworxVolume: needs('volumeID'),
  azureDisk: needs('diskName', 'diskURI'),
  storageos: needs(),
  projected: checkProjected,
  scaleIO: needs('gateway', 'system', 'volumeName'),
  csi: checkCsiDriver,
  ephemeral: fields<EphemeralVolumeSource>({
    volumeClaimTemplate: [
      requiredIf((template) => !template),
      fields<PersistentVolumeClaimTemplate>({
        spec: (errors, spec = {}, path) => checkClaimSpec(errors, spec, path),
      }),
    ],
  }),
  image: fields<ImageVolumeSource>({
    reference: rule(
      (reference, path) =>
        !reference &&
        (path.includes('template.')
          ? since('templateImageReference', required(path))
          : required(path)),
    ),
    'pullPolicy?': among('Always', 'IfNotPresent', 'Never'),
  }),
};
const sourcesOf = alternatives(Object.keys(sources) as SourceName[]);

const singleSource: PlainCheck<Volume> = (errors, volume, path) => {
  const names = sourcesOf(volume);
  if (names.length === 0) errors.push(required(path, 'must specify a volume type'));
  for (const name of names) {
    if (name === names[0])
      checkShared<object>(
        errors,
        volume[name],
        child(path, name),
        sources[name] as PlainCheck<object>,
      );
    else errors.push(forbidden(child(path, name), 'may not specify more than 1 volume type'));
  }
};

export interface VolumeContext {
  /** The volumes that have no errors, by name. Containers can use only these. */
  readonly volumes: Map<string, Volume>;
}

/** Validates a volume, and adds it to the context if it passes. */
export const podVolume = first<Volume, unknown, VolumeContext>(
  fields<Volume, VolumeContext>(singleSource, {
    name: first(
      requiredLabel,
      rule((name, path, _, { context }) => context.volumes.has(name) && duplicate(path, name)),
    ),
  }),
  (_errors, volume, _path, _owner, { context }) => context.volumes.set(volume.name, volume),
);
