/**
 * Adoption and release: a controller adopts orphans that match its selector, and releases objects
 * whose labels no longer match. So a relabelled Pod keeps running and is replaced. Upstream:
 * pkg/controller/controller_ref_manager.go.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { KindName, LabelPredicate, ApiWrite } from '../client/index.ts';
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
 */
export function claimObjects<T extends ApiObject>(
  owner: ApiObject,
  kind: KindName,
  candidates: readonly T[],
  matches: LabelPredicate,
): ClaimResult<T> {
  const owned: T[] = [];
  const writes: ApiWrite[] = [];
  const isOwnerTerminating = isTerminating(owner);
  for (const object of candidates) {
    const reference = controllerRefOf(object);
    const isMatch = matches(object.metadata.labels);
    if (reference !== undefined) {
      if (reference.uid !== owner.metadata.uid) continue;
      if (isMatch) owned.push(object);
      else if (!isOwnerTerminating) writes.push(release(owner, kind, object));
    } else if (isMatch && !isOwnerTerminating && !isTerminating(object)) {
      owned.push(object);
      writes.push(adopt(owner, kind, object));
    }
  }
  return { owned, writes };
}

const adopt = (owner: ApiObject, kind: KindName, object: ApiObject): ApiWrite => ({
  verb: 'patch',
  kind,
  key: keyOf(object),
  body: {
    metadata: { ownerReferences: [controllerReference(owner)], uid: object.metadata.uid },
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
