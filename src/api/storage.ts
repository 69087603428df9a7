/**
 * Accessors for volumes and claims, shared by the API server, the controllers and kubectl. Follows
 * pkg/apis/core/v1/helper/helpers.go.
 */
import { bytesOf } from '../kernel/bytes.ts';
import { hexDigest } from '../lib/hashes/sha256.ts';
import type { PersistentVolume, PersistentVolumeClaim } from './types.gen.ts';

/** The legacy annotation for the storage class. It takes precedence over the field. */
export const storageClassAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** Returns the storage class, or `''` if there is none. */
export const storageClassOf = ({
  metadata,
  spec,
}: PersistentVolume | PersistentVolumeClaim): string =>
  metadata.annotations?.[storageClassAnnotation] ?? spec?.storageClassName ?? '';

const shortModes = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
] as const;

/** Formats access modes in a fixed order: `RWO,ROX`. */
export const accessModesText = (modes: readonly string[] = []): string =>
  shortModes
    .filter(([mode]) => modes.includes(mode))
    .map(([, short]) => short)
    .join(',');

const notSources = new Set([
  'accessModes',
  'capacity',
  'claimRef',
  'mountOptions',
  'nodeAffinity',
  'persistentVolumeReclaimPolicy',
  'storageClassName',
  'volumeAttributesClassName',
  'volumeMode',
]);

/** Returns the volume sources that are set, such as `nfs`. A valid volume has exactly one. */
export const volumeSourcesOf = (spec: PersistentVolume['spec']): readonly string[] =>
  Object.keys(spec).filter(
    (name) => !notSources.has(name) && spec[name as keyof typeof spec] !== undefined,
  );

/** Returns a CSI volume's name in a Node's status. */
export const uniqueVolumeName = (csi: { driver: string; volumeHandle: string }): string =>
  `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`;

/** Returns the name of the VolumeAttachment of a CSI volume on a node. */
export const attachmentName = ({ spec: { csi } }: PersistentVolume, node: string): string =>
  `csi-${hexDigest(bytesOf(`${csi?.volumeHandle}${csi?.driver}${node}`))}`;

/** The CSI driver for the disks of the world `cloud`. */
export const diskDriver = 'disk.csi.kubarium.dev';
