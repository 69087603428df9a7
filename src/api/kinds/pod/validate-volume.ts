/**
 * Validates a Pod's volumes. Follows pkg/apis/core/validation/validation.go (ValidateVolumes,
 * validateVolumeSource).
 */
import {
  at,
  child,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  since,
} from '../../field.ts';
import { isDnsLabel, isDnsSubdomain } from '../../names.ts';
import type { EmptyDirVolumeSource, Volume, ImageVolumeSource } from '../../types.gen.ts';
import { checkRequired, checkRule, checkShared, type Errors, checkAmong } from '../checks.ts';
import { checkClaimSpec } from '../claim-spec-validation.ts';
import { checkDownwardFile, checkItems, checkMode, checkNoBacksteps } from './validate-files.ts';
import { checkProjected } from './validate-projected.ts';

/** The valid volumes by name. Mounts can refer only to these. */
export type VolumeTable = ReadonlyMap<string, Volume>;

const noVolumes: VolumeTable = new Map();

/** Appends errors for invalid volumes and returns the valid ones. */
export function checkVolumes(
  errors: Errors,
  volumes: readonly Volume[] | undefined,
  path: string,
): VolumeTable {
  if (volumes === undefined || volumes.length === 0) return noVolumes;
  const table = new Map<string, Volume>();
  for (const [index, volume] of volumes.entries()) {
    const itemPath = at(path, index);
    const before = errors.length;
    checkSource(errors, volume, itemPath);
    const namePath = child(itemPath, 'name');
    if (checkRequired(errors, namePath, volume.name)) {
      checkRule(errors, namePath, volume.name, isDnsLabel);
    }
    if (table.has(volume.name)) errors.push(duplicate(namePath, volume.name));
    if (errors.length === before) table.set(volume.name, volume);
  }
  return table;
}

type SourceCheck = (errors: Errors, source: never, path: string) => void;
type SourceName = Exclude<keyof Volume, 'name'>;

/** In upstream's order. If a volume has several sources, all but the first are forbidden. */
const sources: readonly (readonly [SourceName, SourceCheck])[] = [
  ['emptyDir', checkEmptyDir],
  ['hostPath', checkHostPath as SourceCheck],
  [
    'gitRepo',
    ((errors, { repository }: { repository: string }, path) => {
      checkRequired(errors, child(path, 'repository'), repository);
    }) as SourceCheck,
  ],
  ['gcePersistentDisk', requires('pdName')],
  ['awsElasticBlockStore', requires('volumeID')],
  ['secret', checkSecret as SourceCheck],
  ['nfs', checkNfs as SourceCheck],
  ['iscsi', requires('targetPortal', 'iqn')],
  ['glusterfs', requires('endpoints', 'path')],
  ['flocker', () => undefined],
  ['persistentVolumeClaim', requires('claimName')],
  ['rbd', requires('monitors', 'image')],
  ['cinder', requires('volumeID')],
  ['cephfs', requires('monitors')],
  ['quobyte', requires('registry', 'volume')],
  ['downwardAPI', checkDownward as SourceCheck],
  ['fc', () => undefined],
  ['flexVolume', requires('driver')],
  ['configMap', checkConfigMap as SourceCheck],
  ['azureFile', requires('secretName', 'shareName')],
  ['vsphereVolume', requires('volumePath')],
  ['photonPersistentDisk', requires('pdID')],
  ['portworxVolume', requires('volumeID')],
  ['azureDisk', requires('diskName', 'diskURI')],
  ['storageos', () => undefined],
  ['projected', checkProjected as SourceCheck],
  ['scaleIO', requires('gateway', 'system', 'volumeName')],
  ['csi', checkCsiDriver],
  ['ephemeral', checkEphemeral as SourceCheck],
  ['image', checkImage],
];

function checkImage(
  errors: Errors,
  { reference, pullPolicy }: ImageVolumeSource,
  path: string,
): void {
  if (!reference) {
    const error = required(child(path, 'reference'));
    errors.push(path.includes('template.') ? since('templateImageReference', error) : error);
  }
  checkAmong(errors, child(path, 'pullPolicy'), pullPolicy, ['Always', 'IfNotPresent', 'Never']);
}

function requires(...names: readonly string[]): SourceCheck {
  return (errors, source: Readonly<Record<string, unknown>>, path) => {
    for (const name of names) {
      const value = source[name];
      if (value === undefined || value === '' || (Array.isArray(value) && value.length === 0)) {
        errors.push(required(child(path, name)));
      }
    }
  };
}

function checkSource(errors: Errors, volume: Volume, path: string): void {
  let count = 0;
  for (const [name, check] of sources) {
    const source = volume[name];
    if (source === undefined || source === null) continue;
    if (count > 0) {
      errors.push(forbidden(child(path, name), 'may not specify more than 1 volume type'));
    } else {
      count++;
      checkShared(errors, source as object, child(path, name), check as never);
    }
  }
  if (count === 0) errors.push(required(path, 'must specify a volume type'));
}

const hostPathTypes = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

function checkEmptyDir(errors: Errors, { sizeLimit }: EmptyDirVolumeSource, path: string): void {
  if (!sizeLimit?.startsWith('-')) return;
  errors.push(
    forbidden(child(path, 'sizeLimit'), 'SizeLimit field must be a valid resource quantity'),
  );
}

/** Validates the CSI driver name of a Pod's volume or a PersistentVolume. */
export function checkCsiDriver(errors: Errors, { driver }: { driver: string }, path: string): void {
  checkRequired(errors, child(path, 'driver'), driver);
  checkRule(errors, child(path, 'driver'), driver, (name) => isDnsSubdomain(name.toLowerCase()));
}

/** Validates the host path of a Pod's volume or a PersistentVolume. */
export function checkHostPath(
  errors: Errors,
  { path: hostPath, type = '' }: NonNullable<Volume['hostPath']>,
  path: string,
): void {
  if (!checkRequired(errors, child(path, 'path'), hostPath)) return;
  checkNoBacksteps(errors, child(path, 'path'), hostPath);
  if (!hostPathTypes.includes(type)) {
    errors.push(notSupported(child(path, 'type'), type, hostPathTypes));
  }
}

function checkSecret(
  errors: Errors,
  { secretName, defaultMode, items }: NonNullable<Volume['secret']>,
  path: string,
): void {
  checkRequired(errors, child(path, 'secretName'), secretName);
  checkMode(errors, child(path, 'defaultMode'), defaultMode);
  checkItems(errors, items, child(path, 'items'));
}

function checkConfigMap(
  errors: Errors,
  { name, defaultMode, items }: NonNullable<Volume['configMap']>,
  path: string,
): void {
  checkRequired(errors, child(path, 'name'), name);
  checkMode(errors, child(path, 'defaultMode'), defaultMode);
  checkItems(errors, items, child(path, 'items'));
}

/** Validates the NFS source of a Pod's volume or a PersistentVolume. */
export function checkNfs(
  errors: Errors,
  { server, path: exported }: NonNullable<Volume['nfs']>,
  path: string,
): void {
  checkRequired(errors, child(path, 'server'), server);
  checkRequired(errors, child(path, 'path'), exported);
  if (!exported.startsWith('/')) {
    errors.push(invalid(child(path, 'path'), exported, 'must be an absolute path'));
  }
}

function checkDownward(
  errors: Errors,
  { defaultMode, items }: NonNullable<Volume['downwardAPI']>,
  path: string,
): void {
  checkMode(errors, child(path, 'defaultMode'), defaultMode);
  for (const file of items ?? []) checkDownwardFile(errors, file, path);
}

function checkEphemeral(
  errors: Errors,
  { volumeClaimTemplate }: NonNullable<Volume['ephemeral']>,
  path: string,
): void {
  if (volumeClaimTemplate === undefined) errors.push(required(child(path, 'volumeClaimTemplate')));
  else checkClaimSpec(errors, volumeClaimTemplate.spec, child(path, 'volumeClaimTemplate.spec'));
}
