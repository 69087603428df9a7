/** Lists objects together with their recent writes, in one pass over the changes. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import type { FormContext } from './form.ts';

export interface Write<T> {
  readonly at: Ms;
  readonly user: string;
  /** Undefined for a creation. */
  readonly before: T | undefined;
  /** Undefined for a completed deletion. */
  readonly after: T | undefined;
}

export interface History<T> {
  /** The last version. */
  readonly object: T;
  /** The version before the changes. Undefined if the object is newer. */
  readonly first: T | undefined;
  readonly writes: readonly Write<T>[];
}

/** Returns the objects of a kind in a namespace, including those that were deleted during the changes. */
export function historiesOf<T extends ApiObject>(
  kind: string,
  namespace: string | undefined,
  { observer, changes }: FormContext,
): History<T>[] {
  const histories = new Map<string, History<T>>();
  for (const { at, record, previous } of changes.ofType('write')) {
    const [object, before] = [record.object as T, previous as T | undefined];
    if (object.kind !== kind || object.metadata.namespace !== namespace) continue;
    const { first, writes } = histories.get(object.metadata.uid) ?? { first: before, writes: [] };
    const after = record.verb === 'delete' ? undefined : object;
    histories.set(object.metadata.uid, {
      object,
      first,
      writes: [...writes, { at, user: record.user, before, after }],
    });
  }
  for (const object of observer.cluster.of<T>(kind).values())
    if (object.metadata.namespace === namespace && !histories.has(object.metadata.uid))
      histories.set(object.metadata.uid, { object, first: object, writes: [] });
  return [...histories.values()];
}

/** Returns the write that deleted an object, or started its deletion. */
export const deletionOf = <T extends ApiObject>({ writes }: History<T>): Write<T> | undefined =>
  writes.find(
    ({ before, after }) =>
      !before?.metadata.deletionTimestamp &&
      (after === undefined || after.metadata.deletionTimestamp),
  );

/** Returns the last update that changed a value. */
export const lastChangeOf = <T>(
  { writes }: History<T>,
  valueOf: (object: T) => string | number | boolean | undefined,
): Write<T> | undefined =>
  writes.findLast(({ before, after }) => before && after && valueOf(before) !== valueOf(after));
