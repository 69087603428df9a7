/**
 * The retention policy of a Pod's claims when the set is scaled down or deleted: an owner reference
 * makes the garbage collector delete them. Upstream:
 * pkg/controller/statefulset/stateful_set_utils.go (claimOwnerMatchesSetAndPod…).
 */
import { type ApiObject, keyOf, type OwnerReference } from '../../../api/object.ts';
import type { PersistentVolumeClaim, Pod, StatefulSet } from '../../../api/types.gen.ts';
import type { ReconcileView, ApiWrite } from '../../client/index.ts';
import { claimsOf } from './identity.ts';

/**
 * Updates the owners of a Pod's claims.
 * @param isCondemned whether the Pod is being scaled away.
 */
export function updateClaimOwners(
  view: ReconcileView,
  set: StatefulSet,
  pod: Pod,
  isCondemned: boolean,
): ApiWrite[] {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  const byPod = whenScaled === 'Delete' && isCondemned;
  const bySet = whenDeleted === 'Delete' && !byPod;
  return claimsOf(set, pod.metadata.name).flatMap(({ name }): ApiWrite[] => {
    const claim = view.get('PersistentVolumeClaim', `${set.metadata.namespace}/${name}`);
    if (claim === undefined) return [];
    const next = withOwner(withOwner(claim, set, bySet), pod, byPod);
    if (next === claim) return [];
    return [
      {
        verb: 'update',
        kind: 'PersistentVolumeClaim',
        key: keyOf(claim),
        body: next,
        because: ['{} says when {} may go', set.metadata.name, name],
      },
    ];
  });
}

/**
 * Whether a claim of an earlier Pod with this name is about to be deleted. The new Pod must wait.
 */
export function hasStaleClaim(view: ReconcileView, set: StatefulSet, podName: string): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false;
  return claimsOf(set, podName).some(({ name }) =>
    view
      .get('PersistentVolumeClaim', `${set.metadata.namespace}/${name}`)
      ?.metadata.ownerReferences?.some((owner) => owner.name === podName),
  );
}

function withOwner(
  claim: PersistentVolumeClaim,
  owner: ApiObject,
  shouldOwn: boolean,
): PersistentVolumeClaim {
  const references = claim.metadata.ownerReferences ?? [];
  const { uid, name } = owner.metadata;
  const isOwned = references.some((reference) => reference.uid === uid);
  if (isOwned === shouldOwn) return claim;
  const { apiVersion, kind } = owner;
  const ownerReferences: readonly OwnerReference[] = shouldOwn
    ? [...references, { apiVersion, kind, name, uid }]
    : references.filter((reference) => reference.uid !== uid);
  return { ...claim, metadata: { ...claim.metadata, ownerReferences } };
}
