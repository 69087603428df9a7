/**
 * Places a Pod where its volumes are. A bound volume may be limited to some nodes. A claim that
 * waits for its first consumer gets a volume that is usable on the node, or one provisioned for it.
 * Upstream: plugins/volumebinding (volume_binding.go, binder.go).
 *
 * Simplified (Volumes): The scheduler ignores CSI storage capacity.
 */
import { keyOf } from '../../../api/object.ts';
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/types.gen.ts';
import {
  allowsTopology,
  findMatchingVolume,
  isFullyBound,
  matchesVolumeAffinity,
  type ReconcileView,
  waitsForConsumer,
} from '../../client/index.ts';
import { type SchedulerPlugin, type NodeRejection, rejection } from '../plugin.ts';
import { storageClassOf } from '../../../api/storage.ts';

const conflict = rejection(true, "node(s) didn't match PersistentVolume's node affinity");
const noneThere = rejection(true, "node(s) didn't find available persistent volumes to bind");
const gone = rejection(
  true,
  'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)',
);
const immediate = rejection(true, 'pod has unbound immediate PersistentVolumeClaims');

/** Names the node on which a claim's volume must be provisioned. */
export const selectedNodeAnnotation = 'volume.kubernetes.io/selected-node';

/** The names of the claims that a Pod uses. */
const claimNames = ({ metadata, spec }: Pod): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) => {
    if (persistentVolumeClaim !== undefined) return [persistentVolumeClaim.claimName];
    return ephemeral === undefined ? [] : [`${metadata.name}-${name}`];
  });

interface Claims {
  readonly bound: readonly PersistentVolumeClaim[];
  readonly delayed: readonly PersistentVolumeClaim[];
}

/** Whether a claim is that of an ephemeral volume, which a controller creates for the Pod. */
const isEphemeral = ({ metadata, spec }: Pod, claim: string): boolean =>
  (spec.volumes ?? []).some(
    ({ name, ephemeral }) => ephemeral !== undefined && `${metadata.name}-${name}` === claim,
  );

const missingClaimMessage = (pod: Pod, claim: string): string =>
  isEphemeral(pod, claim)
    ? `waiting for ephemeral volume controller to create the persistentvolumeclaim "${claim}"`
    : `persistentvolumeclaim "${claim}" not found`;

/** Returns the Pod's claims, or the reason that rules out all nodes. */
function claimsOf(pod: Pod, names: readonly string[], view: ReconcileView): Claims | NodeRejection {
  const bound: PersistentVolumeClaim[] = [];
  const delayed: PersistentVolumeClaim[] = [];
  for (const name of names) {
    const claim = view.get('PersistentVolumeClaim', `${pod.metadata.namespace}/${name}`);
    if (claim === undefined) return rejection(true, missingClaimMessage(pod, name));
    if (claim.metadata.deletionTimestamp !== undefined) {
      return rejection(true, `persistentvolumeclaim "${name}" is being deleted`);
    }
    if (claim.status?.phase === 'Lost') {
      return rejection(
        true,
        `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec.volumeName}"`,
      );
    }
    const isOwned = claim.metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid);
    if (!isOwned && isEphemeral(pod, name)) {
      return rejection(
        true,
        `PVC ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`,
      );
    }
    if (isFullyBound(claim)) bound.push(claim);
    else if (waitsForConsumer(view.get('StorageClass', storageClassOf(claim)))) delayed.push(claim);
    else return immediate;
  }
  return { bound, delayed };
}

const isRejection = (found: Claims | NodeRejection): found is NodeRejection => 'reasons' in found;

export const volumeBinding: SchedulerPlugin = {
  name: 'VolumeBinding',
  requeueOn: ['node added', 'node updated', 'volume changed'],
  preFilter: ({ pod }, _, view) => {
    const names = claimNames(pod);
    if (names.length === 0) return undefined;
    const found = claimsOf(pod, names, view);
    return isRejection(found) ? found : undefined;
  },
  filter: ({ pod }, _, view) => {
    const names = claimNames(pod);
    if (names.length === 0) return undefined;
    const found = claimsOf(pod, names, view);
    if (isRejection(found)) return () => found;
    return ({ node }) => {
      for (const { spec } of found.bound) {
        const volume = view.get('PersistentVolume', spec.volumeName ?? '');
        if (volume === undefined) return gone;
        if (!matchesVolumeAffinity(volume, node)) return conflict;
      }
      return match(found.delayed, node, view) === undefined ? noneThere : undefined;
    };
  },
};

/** A claim and the volume to bind it to; undefined if a volume must be provisioned on the node. */
export interface VolumeMatch {
  readonly volume: PersistentVolume | undefined;
  readonly claim: PersistentVolumeClaim;
}

/** Whether the claim's StorageClass has a dynamic provisioner that may serve the node. */
function canProvision(claim: PersistentVolumeClaim, node: Node, view: ReconcileView): boolean {
  const storageClass = view.get('StorageClass', storageClassOf(claim));
  return (
    !!storageClass?.provisioner &&
    storageClass.provisioner !== 'kubernetes.io/no-provisioner' &&
    allowsTopology(storageClass, node.metadata.labels)
  );
}

/** Greedily picks one volume per claim. Returns undefined if a claim cannot be satisfied. */
function match(
  claims: readonly PersistentVolumeClaim[],
  node: Node,
  view: ReconcileView,
): readonly VolumeMatch[] | undefined {
  const matches: VolumeMatch[] = [];
  const taken = new Set<string>();
  const volumes = claims.length === 0 ? [] : view.of('PersistentVolume').list();
  for (const claim of claims) {
    // Another Pod's volume is already being provisioned for this claim.
    const selected = claim.metadata.annotations?.[selectedNodeAnnotation];
    if (selected !== undefined && selected !== node.metadata.name) return undefined;
    const volume = findMatchingVolume(claim, volumes, { node, taken });
    if (volume === undefined && !canProvision(claim, node, view)) return undefined;
    if (volume !== undefined) taken.add(volume.metadata.name);
    matches.push({ volume, claim });
  }
  return matches;
}

/** Returns the claims to bind before the Pod is bound to the chosen node. */
export function findVolumeMatches(
  pod: Pod,
  node: Node,
  view: ReconcileView,
): readonly VolumeMatch[] {
  const names = claimNames(pod);
  if (names.length === 0) return [];
  const found = claimsOf(pod, names, view);
  return isRejection(found) ? [] : (match(found.delayed, node, view) ?? []);
}

/**
 * Whether the node can use the volumes that the claims were bound to. Another Pod may have caused a
 * claim to be bound elsewhere. Upstream: binder.go (checkBindings).
 */
export const areVolumesUsable = (
  matches: readonly VolumeMatch[],
  node: Node,
  view: ReconcileView,
): boolean =>
  matches.every(({ claim }) => {
    const name = view.get('PersistentVolumeClaim', keyOf(claim))?.spec.volumeName ?? '';
    const volume = view.get('PersistentVolume', name);
    return volume !== undefined && matchesVolumeAffinity(volume, node);
  });
