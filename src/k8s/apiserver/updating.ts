/**
 * Changing an object, again and again until etcd takes it. Follows apiserver
 * pkg/registry/generic/registry/store.go (Update) and pkg/storage/etcd3/store.go (GuaranteedUpdate).
 */
import { isDeepEqual } from '../../api/equal.ts';
import { freeze } from '../../api/freeze.ts';
import type { ApiObject, ObjectMeta } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import { StatusError, notFound } from '../../api/status.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type RequestContext, readRange } from './request-context.ts';
import { FieldHistory, withHistory } from './field-history.ts';
import type { Resource } from './resource.ts';
import { cipherOf, managedWrite, putEntry, readEntry, removeEntry } from './storage.ts';
import { type Entry, atRevision, withoutRevision } from './stored.ts';
import type { WriteOptions } from './write-options.ts';

/** What is to become of an object. */
export interface Changed {
  /** The previous object itself where nothing is to change. */
  readonly object: ApiObject;
  /**
   * Whose fields they are: as the client sent the object (for managedFields), or known already;
   * absent: a write that nobody's fields come of, as upstream's own ones.
   */
  readonly tracked?: ApiObject | FieldHistory;
}

/** Given what is there, what a client wants. Throws a StatusError to refuse. */
export type Change = (previous: Entry) => Coroutine<Changed>;

export interface Update {
  readonly resource: Resource;
  readonly key: string;
  readonly name: string;
  readonly subresource: string;
  readonly options: WriteOptions;
  readonly change: Change;
}

/**
 * Changes an object: from the cache first, and again from what etcd holds when the cache was
 * behind (upstream's GuaranteedUpdate). The object goes for good when its last finalizer does.
 */
export function* updateObject(context: RequestContext, update: Update): Coroutine<Entry> {
  const { resource, key } = update;
  let current = resource.cache.get(key);
  let isCached = current !== undefined;
  for (;;) {
    if (current === undefined) {
      current = yield* readEntry(context, key);
      isCached = false;
      if (current === undefined) throw new StatusError(notFound(resource.kind, update.name));
    }
    const outcome = yield* tryUpdate(context, update, current, isCached);
    if (outcome === 'stale') current = undefined;
    else return outcome;
  }
}

function* tryUpdate(
  context: RequestContext,
  update: Update,
  current: Entry,
  isCached: boolean,
): Coroutine<Entry | 'stale'> {
  let changed: Changed;
  try {
    changed = yield* update.change(current);
  } catch (problem) {
    // A refusal that rests on a cache behind its time would be unjust: look again.
    if (isCached && problem instanceof StatusError && (yield* isBehind(context, current)))
      return 'stale';
    throw problem;
  }
  const isClaim = changed.tracked instanceof FieldHistory && changed.tracked !== current.history;
  // What was encrypted otherwise is written again, though nothing in it has changed.
  const isStale = cipherOf(context, update.resource) !== current.cipher;
  const isKept = isSame(changed.object, current.object) && !disowns(changed, current);
  if (!isClaim && !isStale && isKept) {
    // Another server may have changed it since.
    const isDoubtful = isCached && context.server.etcd.hasPeers;
    return isDoubtful && (yield* isBehind(context, current)) ? 'stale' : current;
  }
  if (isEmptied(changed.object, current.object)) {
    return yield* dropFinalized(context, update, changed, current);
  }
  return yield* replace(context, update, changed, current);
}

function* isBehind(context: RequestContext, { key, modRevision }: Entry): Coroutine<boolean> {
  const { kvs } = yield* readRange({ key });
  return kvs[0]?.modRevision !== modRevision;
}

/** Whether the client sent other managedFields than there are: a change, though of nothing else. */
function disowns({ tracked }: Changed, { object, history }: Entry): boolean {
  if (tracked === undefined || tracked instanceof FieldHistory) return false;
  const given = tracked.metadata.managedFields;
  if (given === undefined) return false;
  return !isDeepEqual(given, withHistory(object, history).metadata.managedFields ?? []);
}

function isSame(next: ApiObject, previous: ApiObject): boolean {
  if (next === previous) return true;
  if (!isSameBesides(next, previous)) return false;
  return (
    next.metadata === previous.metadata ||
    isDeepEqual(withoutManaged(next.metadata), withoutManaged(previous.metadata))
  );
}

/** Whether all but the metadata is the same. */
function isSameBesides(next: ApiObject, previous: ApiObject): boolean {
  const a = next as unknown as JsonObject;
  const b = previous as unknown as JsonObject;
  for (const key in a) if (key !== 'metadata' && !isDeepEqual(a[key], b[key])) return false;
  for (const key in b) if (b[key] !== undefined && a[key] === undefined) return false;
  return true;
}

function withoutManaged(metadata: ObjectMeta): object {
  const { managedFields: _, resourceVersion: __, ...rest } = metadata;
  return rest;
}

/** Being deleted, nobody to wait for any more, and no time to wait. */
export const isEmptied = (
  { metadata: next }: ApiObject,
  { metadata: previous }: ApiObject,
): boolean =>
  (next.finalizers?.length ?? 0) === 0 &&
  previous.deletionTimestamp !== undefined &&
  (previous.deletionGracePeriodSeconds ?? 0) === 0 &&
  (next.deletionGracePeriodSeconds ?? 0) === 0;

function* dropFinalized(
  context: RequestContext,
  update: Update,
  changed: Changed,
  current: Entry,
): Coroutine<Entry | 'stale'> {
  const { resource, options, key } = update;
  const next = changed.object;
  if (options.isDryRun) return { ...current, object: next };
  if (resource.kind.kind === 'Namespace' && hasNamespaceFinalizers(next)) {
    return yield* replace(context, update, changed, current);
  }
  const isGone = yield* removeEntry(context, resource, current);
  return isGone ? { ...current, key, object: next } : 'stale';
}

const hasNamespaceFinalizers = (object: ApiObject): boolean =>
  ((object as { spec?: { finalizers?: readonly string[] } }).spec?.finalizers?.length ?? 0) > 0;

function* replace(
  context: RequestContext,
  update: Update,
  changed: Changed,
  current: Entry,
): Coroutine<Entry | 'stale'> {
  const { resource, options } = update;
  const object = freeze(withoutRevision(changed.object));
  const history = nextHistory(context, update, changed, current);
  if (options.isDryRun) {
    return { ...current, object: atRevision(object, current.modRevision), history };
  }
  const entry = yield* putEntry(context, resource, current, { object, history });
  if (entry === undefined) return 'stale';
  if (resource.kind.kind === 'Service' && resource.kind.group === '') {
    yield* context.server.addresses.updated(context, current.object, object);
  }
  return entry;
}

/** A client may send managedFields of its own: then those are the base. */
function nextHistory(
  context: RequestContext,
  { resource, options, subresource }: Update,
  { tracked }: Changed,
  current: Entry,
): FieldHistory | undefined {
  if (tracked === undefined) return current.history;
  if (tracked instanceof FieldHistory) return tracked;
  const given = tracked.metadata.managedFields;
  if (given?.length === 0) return FieldHistory.of([]);
  const base = given === undefined ? current.history : FieldHistory.of(given);
  const write = managedWrite(context, resource, options, subresource);
  return FieldHistory.after(base, current.object, freeze(tracked), write);
}
