/**
 * Adoption and release: a controller adopts orphans that match its selector, and releases objects
 * whose labels no longer match. So a relabelled Pod keeps running and is replaced.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { LabelSelector } from '../../api/types.gen.ts';
import {
  type ApiWrite,
  type KindName,
  type LabelPredicate,
  type ReconcileView,
  selectorMatches,
} from '../client/index.ts';
import type { ObjectsByKind } from '../client/resources.ts';
import { controllerReference, controllerRefOf, isTerminating } from './owner.ts';

/** The objects that a controller now owns, and the patches that adopt and release objects. */
export interface ClaimResult<T> {
  readonly owned: readonly T[];
  readonly writes: readonly ApiWrite[];
}

/** Returns the keys of the sets whose selectors match an object. Several may match an orphan. */
export function setsThatSelect<T extends ApiObject>(
  sets: readonly T[],
  { metadata: { labels } }: ApiObject,
  matcherOf: (set: T) => LabelPredicate,
): readonly string[] {
  return labels === undefined ? [] : sets.filter((set) => matcherOf(set)(labels)).map(keyOf);
}

/**
 * Adopts and releases objects.
 * @param candidates the owner's objects and its namespace's orphans.
 * @param finalizers are added to each adopted object.
 */
export function claimObjects<T extends ApiObject>(
  owner: ApiObject,
  kind: KindName,
  candidates: readonly T[],
  matches: LabelPredicate,
  finalizers?: readonly string[],
): ClaimResult<T> {
  const owned: T[] = [];
  const writes: ApiWrite[] = [];
  const mayChange = !isTerminating(owner);
  for (const object of candidates) {
    const controller = controllerRefOf(object);
    const wasOwned = controller?.uid === owner.metadata.uid;
    const isAdoptable = mayChange && controller === undefined && !isTerminating(object);
    const isOwned = (wasOwned || isAdoptable) && matches(object.metadata.labels);
    if (isOwned) owned.push(object);
    if (mayChange && isOwned !== wasOwned)
      writes.push(isOwned ? adopt(owner, kind, object, finalizers) : release(owner, kind, object));
  }
  return { owned, writes };
}

/** Claims an owner's objects and its namespace's orphans. The kind needs the `orphans` index. */
export function claimSelected<K extends KindName>(
  view: ReconcileView,
  owner: ApiObject,
  kind: K,
  selector: LabelSelector | undefined,
  finalizers?: readonly string[],
): ClaimResult<ObjectsByKind[K]> {
  const orphans = view.of(kind).byIndex('orphans', owner.metadata.namespace ?? '');
  return claimObjects(
    owner,
    kind,
    [...view.ownedBy(owner, kind), ...orphans],
    selectorMatches(selector),
    finalizers,
  );
}

const adopt = (
  owner: ApiObject,
  kind: KindName,
  object: ApiObject,
  finalizers?: readonly string[],
): ApiWrite => ({
  verb: 'patch',
  kind,
  key: keyOf(object),
  body: {
    metadata: {
      ownerReferences: [controllerReference(owner)],
      uid: object.metadata.uid,
      ...(finalizers && { finalizers }),
    },
  },
  because: ['{} adopts {}: its selector matches', owner.metadata.name, object.metadata.name],
});

/** 404 and 422 are fine: the object is gone or was replaced, so it is no longer owned. */
const release = (owner: ApiObject, kind: KindName, object: ApiObject): ApiWrite => ({
  verb: 'patch',
  kind,
  key: keyOf(object),
  body: {
    metadata: {
      ownerReferences: [{ $patch: 'delete', uid: owner.metadata.uid }],
      uid: object.metadata.uid,
    },
  },
  accepts: [404, 422],
  because: [
    '{} releases {}: its labels no longer match',
    owner.metadata.name,
    object.metadata.name,
  ],
});
