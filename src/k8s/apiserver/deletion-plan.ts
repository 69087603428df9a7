/**
 * Computes the effect of a deletion on an object. The rules are those of apiserver
 * pkg/registry/rest/delete.go and pkg/registry/generic/registry/store.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { Kind } from '../../api/kind.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Namespace } from '../../api/types.gen.ts';
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import { asTerminating, withCleanup } from './crd/deleting.ts';
import { hasSpecFinalizers } from './updating.ts';

export interface DeletionTerms {
  readonly gracePeriodSeconds: number | undefined;
  readonly policy: 'Background' | 'Foreground' | 'Orphan' | undefined;
}

export interface DeletionPlan {
  /** The reason for the object to stay, if there is one. */
  readonly waitsFor: 'earlier deletion' | 'grace period' | 'finalizers' | 'nothing';
  /** The object to store. One that waits for nothing is stored only so that watchers see it. */
  readonly object: ApiObject;
}

export function planDeletion(
  kind: Kind,
  object: ApiObject,
  terms: DeletionTerms,
  now: number,
): DeletionPlan {
  const deadline = deadlineOf(kind, object, terms, now);
  if (deadline === 'unchanged') return { waitsFor: 'earlier deletion', object };
  const finalizers = withCleanup(object, finalizersOf(object, terms));
  const dated = deadline ? withDeadline(object, formatTime(deadline.at), deadline.seconds) : object;
  const marked = withFinalizers(dated, finalizers);
  if (deadline?.seconds) return { waitsFor: 'grace period', object: marked };
  return finalizers.length > 0 || hasSpecFinalizers(object)
    ? { waitsFor: 'finalizers', object: asExpired(marked, now) }
    : { waitsFor: 'nothing', object: marked };
}

/** Returns the new end of the grace period, or undefined if the object has no grace period. */
function deadlineOf(
  kind: Kind,
  object: ApiObject,
  { gracePeriodSeconds: given }: DeletionTerms,
  now: number,
): { readonly at: number; readonly seconds: number } | 'unchanged' | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds: granted = 0 } = object.metadata;
  const usual = kind.gracePeriodSeconds?.(object);
  const isFirst = deletionTimestamp === undefined;
  if (usual === undefined || (!isFirst && granted === 0)) return undefined;
  // Every period counts from the first deletion, and later ones can only shorten it.
  const start = isFirst ? now : (parseTime(deletionTimestamp) ?? 0) - granted * 1000;
  const asked = given !== undefined && given < 0 ? 1 : given;
  const firstPeriod = usual === 0 ? 0 : (asked ?? usual);
  const seconds = isFirst ? firstPeriod : Math.min(asked ?? granted, granted);
  if (!isFirst && seconds === granted) return 'unchanged';
  const at = start + seconds * 1000;
  // A period that is already over counts as one second, because 0 would force the deletion.
  return !isFirst && at < now ? { at: now, seconds: Math.sign(seconds) } : { at, seconds };
}

/** The finalizer that asks the garbage collector for each policy, by precedence. */
const policyFinalizers = new Map([
  ['Orphan', 'orphan'],
  ['Foreground', 'foregroundDeletion'],
]);
const collectorFinalizers = [...policyFinalizers.values()];
const uncollectedKinds = new Set(['Event', 'Namespace']);
/** The kinds that keep their dependents unless the request names a policy. kubectl always names one. */
const orphaningKinds = new Set(['batch/v1 Job', 'v1 ReplicationController']);

function finalizersOf(
  { apiVersion, kind, metadata: { finalizers = [] } }: ApiObject,
  { policy }: DeletionTerms,
): readonly string[] {
  if (uncollectedKinds.has(kind)) return finalizers;
  const usual = orphaningKinds.has(`${apiVersion} ${kind}`) ? 'orphan' : undefined;
  const chosen =
    policy === undefined
      ? (collectorFinalizers.find((name) => finalizers.includes(name)) ?? usual)
      : policyFinalizers.get(policy);
  return finalizers.filter((name) => !collectorFinalizers.includes(name)).concat(chosen ?? []);
}

function withFinalizers(object: ApiObject, finalizers: readonly string[]): ApiObject {
  if (isDeepEqual(finalizers, object.metadata.finalizers ?? [])) return object;
  const { finalizers: _, ...rest } = object.metadata;
  return { ...object, metadata: finalizers.length > 0 ? { ...rest, finalizers } : rest };
}

function withDeadline(object: ApiObject, time: string, seconds: number): ApiObject {
  const { deletionTimestamp, generation = 0 } = object.metadata;
  const metadata = {
    ...object.metadata,
    deletionTimestamp: time,
    deletionGracePeriodSeconds: seconds,
  };
  if (deletionTimestamp === undefined && generation > 0) metadata.generation = generation + 1;
  return { ...object, metadata };
}

/** Returns the object as terminating, with no grace period left. */
export function asExpired(object: ApiObject, now: number): ApiObject {
  const { deletionTimestamp } = object.metadata;
  const isPast = deletionTimestamp !== undefined && (parseTime(deletionTimestamp) ?? 0) <= now;
  const time = isPast ? deletionTimestamp : formatTime(now);
  const expired = {
    ...withDeadline(object, time, 0),
    ...(object.kind === 'Namespace' && {
      status: { ...(object as Namespace).status, phase: 'Terminating' },
    }),
  };
  return deletionTimestamp === undefined ? asTerminating(expired, time) : expired;
}
