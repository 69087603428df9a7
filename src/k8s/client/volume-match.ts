/**
 * Matches PersistentVolumes to claims, for both the volume binder and the scheduler. The rules are
 * those of component-helpers storage/volume (pv_helpers.go, helpers.go).
 */
import { quantityValue } from '../../api/quantity.ts';
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../api/types.gen.ts';
import { selectorMatches } from './label-selector.ts';
import { matchesNodeSelector } from './placement.ts';
import { storageClassOf } from '../../api/storage.ts';

export const boundByController = 'pv.kubernetes.io/bound-by-controller';
export const bindCompleted = 'pv.kubernetes.io/bind-completed';

/** Whether binding waits until a Pod that uses the claim is scheduled. */
export const waitsForConsumer = (storageClass: StorageClass | undefined): boolean =>
  storageClass?.volumeBindingMode === 'WaitForFirstConsumer';

/** Whether a class may provision a volume for a node with these labels. */
export const allowsTopology = (
  { allowedTopologies = [] }: StorageClass,
  labels: Readonly<Record<string, string>> = {},
): boolean =>
  allowedTopologies.length === 0 ||
  allowedTopologies.some(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.every(({ key, values }) => values.includes(labels[key] ?? '')),
  );

const sizeOf = (list: Readonly<Record<string, string>> | undefined): number =>
  quantityValue(list?.['storage'] ?? '0');

/** Whether the volume is bound to this claim, or pre-bound to it by name. */
export function isVolumeBoundToClaim(
  { spec: { claimRef } }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  if (claimRef === undefined) return false;
  if (claimRef.name !== metadata.name || claimRef.namespace !== metadata.namespace) return false;
  return !claimRef.uid || claimRef.uid === metadata.uid;
}

/** Whether the claim names a volume and has the bind-completed annotation. */
export const isFullyBound = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  !!spec.volumeName && metadata.annotations?.[bindCompleted] !== undefined;

/** Returns why a volume does not satisfy a claim, or undefined if it does. */
export function volumeMismatch(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): string | undefined {
  if (volume.metadata.deletionTimestamp !== undefined) {
    return `the volume is marked for deletion "${volume.metadata.name}"`;
  }
  if (sizeOf(volume.spec.capacity) < sizeOf(claim.spec.resources?.requests)) {
    return 'requested PV is too small';
  }
  if (storageClassOf(volume) !== storageClassOf(claim)) return 'storageClassName does not match';
  if (modeOf(volume) !== modeOf(claim)) return 'incompatible volumeMode';
  return hasModes(volume, claim) ? undefined : 'incompatible accessMode';
}

const modeOf = ({ spec }: PersistentVolume | PersistentVolumeClaim): string =>
  spec.volumeMode ?? 'Filesystem';
const hasModes = (volume: PersistentVolume, claim: PersistentVolumeClaim): boolean =>
  (claim.spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode));

/** Whether a node may use the volume. */
export const matchesVolumeAffinity = (
  { spec: { nodeAffinity } }: PersistentVolume,
  node: Node,
): boolean =>
  nodeAffinity?.required === undefined || matchesNodeSelector(nodeAffinity.required, node);

export interface MatchOptions {
  /** If set, considers only the volumes that this node can use. */
  readonly node?: Node;
  readonly isDelayed?: boolean;
  /** The names of volumes already chosen for other claims. */
  readonly taken?: ReadonlySet<string>;
}

/**
 * Returns a volume that is pre-bound to the claim, or else the smallest available one that fits.
 * The binder, unlike the scheduler, first prefers the volumes with the fewest access modes.
 */
export function findMatchingVolume(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  { node, isDelayed, taken }: MatchOptions = {},
): PersistentVolume | undefined {
  const { resources, selector } = claim.spec;
  const isPossible = (volume: PersistentVolume): boolean =>
    volume.metadata.deletionTimestamp === undefined &&
    !taken?.has(volume.metadata.name) &&
    modeOf(volume) === modeOf(claim) &&
    (node === undefined || matchesVolumeAffinity(volume, node));
  const preBound = volumes.find(
    (volume) =>
      isVolumeBoundToClaim(volume, claim) &&
      isPossible(volume) &&
      sizeOf(volume.spec.capacity) >= sizeOf(resources?.requests),
  );
  if (preBound !== undefined || isDelayed) return preBound;
  const isSelected = selectorMatches(selector === undefined ? {} : selector);
  const fitting = volumes
    .filter(({ spec, status }) => spec.claimRef === undefined && status?.phase === 'Available')
    .filter(
      (volume) =>
        isPossible(volume) && isSelected(volume.metadata.labels) && !volumeMismatch(volume, claim),
    );
  const modesOf = ({ spec }: PersistentVolume): number =>
    node === undefined ? (spec.accessModes?.length ?? 0) : 0;
  return fitting.sort(
    (a, b) => modesOf(a) - modesOf(b) || sizeOf(a.spec.capacity) - sizeOf(b.spec.capacity),
  )[0];
}

/** Returns the volume with its claimRef set to the claim. */
export function bindVolumeToClaim(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): PersistentVolume {
  const { metadata, spec } = volume;
  const isOwn = isVolumeBoundToClaim(volume, claim);
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const annotations = { ...metadata.annotations, [boundByController]: 'yes' };
  return {
    ...volume,
    metadata: isOwn ? metadata : { ...metadata, annotations },
    spec: {
      ...spec,
      claimRef: {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        name,
        namespace: namespace ?? '',
        uid,
        resourceVersion,
      },
    },
  };
}
