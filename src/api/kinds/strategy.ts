/**
 * The strategy that most kinds apply before a write. A new object gets an initial status and
 * generation 1, a spec update keeps the status and bumps the generation, and a status update keeps
 * the spec. Follows pkg/registry/<group>/<kind>/strategy.go.
 */
import { isDeepEqual } from '../equal.ts';
import type { ApiObject } from '../object.ts';
import { withField } from './path-copy.ts';

/** Verbs of an ordinary stored kind. */
export const storedVerbs = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
] as const;

interface ObjectWithSpec extends ApiObject {
  readonly spec?: unknown;
  readonly status?: unknown;
}

interface Rules<T extends ObjectWithSpec> {
  /** Returns the status of a new object. If absent, the client's status is kept. */
  readonly freshStatus?: (object: T) => T['status'];
  /** Whether an update bumps the generation. If absent, the kind has no generation. */
  readonly isChanged?: (next: T, previous: T) => boolean;
  /** Whether status writes also keep the previous labels. */
  readonly statusKeepsLabels?: boolean;
}

type Prepare<T> = (next: T, previous: T | undefined, subresource: '' | 'status') => T;

/** Strategy of a kind with spec and status. */
export function prepareSpecAndStatus<T extends ObjectWithSpec>(rules: Rules<T>): Prepare<T> {
  return (next, previous, subresource) => {
    if (previous === undefined) return prepareNew(next, rules);
    if (subresource === 'status') return prepareStatus(next, previous, rules);
    return prepareUpdate(next, previous, rules);
  };
}

/** Prepares a spec update: keeps the status, and bumps the generation if `isChanged` is true. */
const prepareUpdate = <T extends ObjectWithSpec>(next: T, previous: T, rules: Rules<T>): T => {
  const kept =
    previous.status === undefined || next.status === previous.status
      ? next
      : { ...next, status: previous.status };
  if (rules.isChanged === undefined) return kept;
  const generation = previous.metadata.generation ?? 0;
  return withGeneration(kept, rules.isChanged(kept, previous) ? generation + 1 : generation);
};

function prepareNew<T extends ObjectWithSpec>(next: T, { freshStatus, isChanged }: Rules<T>): T {
  const fresh = freshStatus === undefined ? next : { ...next, status: freshStatus(next) };
  return isChanged === undefined ? fresh : withGeneration(fresh, 1);
}

function prepareStatus<T extends ObjectWithSpec>(
  next: T,
  previous: T,
  { statusKeepsLabels }: Rules<T>,
): T {
  const spec = withField(next, 'spec', previous.spec as T['spec']);
  if (statusKeepsLabels !== true) return spec;
  return withField(spec, 'metadata', withField(spec.metadata, 'labels', previous.metadata.labels));
}

/** Sets `metadata.generation`, overwriting whatever the client sent. */
export function withGeneration<T extends ApiObject>(object: T, generation: number): T {
  if ((object.metadata.generation ?? 0) === generation) return object;
  return { ...object, metadata: { ...object.metadata, generation } };
}

/** Strategy of a kind without a status. Bumps the generation when `specOf` its object changes. */
export const prepareWithGeneration =
  <T extends ApiObject>(specOf: (object: T) => unknown): Prepare<T> =>
  (next, previous) => {
    if (previous === undefined) return withGeneration(next, 1);
    const generation = previous.metadata.generation ?? 0;
    const isSame = isDeepEqual(specOf(next), specOf(previous));
    return withGeneration(next, isSame ? generation : generation + 1);
  };

export const isSpecChanged = (next: ObjectWithSpec, previous: ObjectWithSpec): boolean =>
  !isDeepEqual(next.spec, previous.spec);

/** Annotations count too, because a Deployment copies them to its ReplicaSets. */
export const isSpecOrAnnotationsChanged = (
  next: ObjectWithSpec,
  previous: ObjectWithSpec,
): boolean =>
  isSpecChanged(next, previous) ||
  !isDeepEqual(next.metadata.annotations ?? {}, previous.metadata.annotations ?? {});
