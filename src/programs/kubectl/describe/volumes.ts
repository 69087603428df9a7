/** Volumes as describe shows them. The rules are those of kubectl pkg/describe/describe.go. */
import type { PersistentVolumeSpec, Volume, VolumeProjection } from '../../../api/types.gen.ts';
import { sortedEntries, truncate } from './metadata.ts';
import { type Rows, type Value, indented, nonEmpty, pairRows, stacked, writeRows } from './rows.ts';
import type { DescribeWriter } from './writer.ts';

type Lines = readonly (readonly [string, Value])[];

/** The fields of each source that an object can have. The first source that is set counts. */
type Sources<T> = {
  readonly [Key in keyof T]?: (source: NonNullable<T[Key]>) => Record<string, Value> | Lines;
};

const csiType = 'CSI (a Container Storage Interface (CSI) volume source)';

const volumeSources = {
  hostPath: ({ path, type }) => ({
    Type: 'HostPath (bare host directory volume)',
    Path: path,
    HostPathType: type ?? '<none>',
  }),
  emptyDir: ({ medium, sizeLimit }) => ({
    Type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    Medium: medium,
    SizeLimit: sizeLimit ?? '<unset>',
  }),
  secret: ({ secretName, optional }) => ({
    Type: 'Secret (a volume populated by a Secret)',
    SecretName: secretName,
    Optional: optional ?? false,
  }),
  configMap: ({ name, optional }) => ({
    Type: 'ConfigMap (a volume populated by a ConfigMap)',
    Name: name,
    Optional: optional ?? false,
  }),
  nfs: ({ server, path, readOnly }) => ({
    Type: 'NFS (an NFS mount that lasts the lifetime of a pod)',
    Server: server,
    Path: path,
    ReadOnly: readOnly ?? false,
  }),
  persistentVolumeClaim: ({ claimName, readOnly }) => ({
    Type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    ClaimName: claimName,
    ReadOnly: readOnly ?? false,
  }),
  downwardAPI: () => ({ Type: 'DownwardAPI (a volume populated by information about the pod)' }),
  projected: ({ sources }): Lines => [
    ['Type', 'Projected (a volume that contains injected data from multiple sources)'],
    ...(sources ?? []).flatMap((source) => sourceFields(projectedSources, source) ?? []),
  ],
  gitRepo: ({ repository, revision }) => ({
    Type: 'GitRepo (a volume that is pulled from git when the pod is created)',
    Repository: repository,
    Revision: revision,
  }),
  csi: ({ driver, fsType, readOnly }) => ({
    Type: csiType,
    Driver: driver,
    FSType: fsType,
    ReadOnly: readOnly ?? false,
  }),
  image: ({ reference, pullPolicy }) => ({
    Type: 'Image (a container image or OCI artifact)',
    Reference: reference,
    PullPolicy: pullPolicy,
  }),
  ephemeral: () => ({
    Type: 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
  }),
} satisfies Sources<Volume>;

const projectedSources: Sources<VolumeProjection> = {
  secret: ({ name, optional }) => ({ SecretName: name, Optional: optional ?? false }),
  downwardAPI: () => ({ DownwardAPI: true }),
  configMap: ({ name, optional }) => ({ ConfigMapName: name, Optional: optional ?? false }),
  serviceAccountToken: ({ expirationSeconds }) => ({ TokenExpirationSeconds: expirationSeconds }),
};

const persistentSources: Sources<PersistentVolumeSpec> = {
  hostPath: volumeSources.hostPath,
  nfs: volumeSources.nfs,
  local: ({ path }) => ({
    Type: 'LocalVolume (a persistent volume backed by local storage on a node)',
    Path: path,
  }),
  csi: ({ driver, fsType, volumeHandle, readOnly, volumeAttributes }) => ({
    Type: csiType,
    Driver: driver,
    FSType: fsType,
    VolumeHandle: volumeHandle,
    ReadOnly: readOnly ?? false,
    VolumeAttributes: stacked(
      sortedEntries(volumeAttributes).map((pair) => `    ${truncate(pair.join('='))}`),
      ' '.repeat(8),
    ),
  }),
};

function sourceFields<T>(sources: Sources<T>, object: T): Lines | undefined {
  for (const key in sources) {
    const source = object?.[key];
    const fields = source && sources[key]?.(source);
    if (fields) return Array.isArray(fields) ? fields : Object.entries(fields);
  }
  return undefined;
}

export function writeVolumes(w: DescribeWriter, volumes: readonly Volume[] = [], space = ''): void {
  const rows = volumes.map((volume): Rows => {
    const fields = volumeFields(volume);
    const items = volume.downwardAPI?.items?.map(({ fieldRef, resourceFieldRef, path }) => [
      fieldRef && `${fieldRef.fieldPath} -> ${path}`,
      resourceFieldRef && `${resourceFieldRef.resource} -> ${path}`,
    ]);
    return [
      `${space && ' '}${volume.name}:`,
      fields
        ? indented(2, [pairRows(fields), { Items: volume.downwardAPI && [items] }])
        : '<unknown>',
    ];
  });
  writeRows(w, { [`${space}Volumes`]: nonEmpty(rows) ?? '<none>' });
}

/** Returns the fields that describe a volume, or undefined for an unknown volume type. */
export function volumeFields(volume: Volume): Lines | undefined {
  return sourceFields<Volume>(volumeSources, volume);
}

export function persistentSourceRows(spec: PersistentVolumeSpec): Rows {
  const fields = sourceFields(persistentSources, spec);
  return fields ? indented(2, pairRows(fields)) : '<unknown>';
}
