/** Builds the common parts of a `ReconcileResult`: the status write and the requeue. */
import { isDeepEqual } from '../../api/equal.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { ApiWrite, KindName, Reason, ReconcileResult } from '../client/index.ts';

/** Returns the fields that are not undefined, in the same order. */
export function definedFields<T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T {
  const defined: Partial<T> = {};
  for (const key in fields) if (fields[key] !== undefined) defined[key] = fields[key];
  return defined as T;
}

/** Turns an empty list into undefined, so that `definedFields` leaves it out. */
export const unlessEmpty = <T>(list: readonly T[]): readonly T[] | undefined =>
  list.length > 0 ? list : undefined;

export const statusWrite = (
  kind: KindName,
  object: ApiObject,
  status: object,
  because: Reason,
): ApiWrite => ({
  verb: 'update',
  kind,
  key: keyOf(object),
  subresource: 'status',
  body: { ...object, status },
  because,
});

export const statusWriteIfChanged = (
  kind: KindName,
  object: ApiObject & { readonly status?: object },
  status: object,
  because: Reason,
): ApiWrite[] =>
  isDeepEqual(object.status, status) ? [] : [statusWrite(kind, object, status, because)];

/** Requeues after the shortest delay, if there is a finite one. */
export function requeueAfter(
  ...delaysMs: readonly number[]
): Pick<ReconcileResult, 'requeueAfterMs'> {
  const requeueAfterMs = Math.min(...delaysMs);
  return requeueAfterMs < Infinity ? { requeueAfterMs } : {};
}
