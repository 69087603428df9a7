/**
 * Updates an object, and retries until etcd accepts the write.
 * The rules are those of apiserver pkg/registry/generic/registry/store.go and
 * pkg/storage/etcd3/store.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { freeze } from '../../api/freeze.ts';
import type { ApiObject } from '../../api/object.ts';
import { StatusError, notFound } from '../../api/status.ts';
import type { Namespace } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { FieldHistory, withHistory } from './field-history.ts';
import { type RequestContext, readRange } from './request-context.ts';
import type { Resource } from './resource.ts';
import { cipherOf, managedWrite, putEntry, readEntry, removeEntry } from './storage.ts';
import { type StoredEntry, atRevision, withoutRevision } from './stored.ts';
import type { WriteOptions } from './write-options.ts';

/** The result of an update function. */
export interface UpdateResult {
  /** The new object, or the previous object itself if nothing changes. */
  readonly object: ApiObject;
  /**
   * The source of managedFields: the object as the client sent it, or a known history. If absent,
   * the write claims no fields, like upstream's internal writes.
   */
  readonly tracked?: ApiObject | FieldHistory;
}

/** Computes the new object from the current one. Throws a StatusError to reject the update. */
export type UpdateFunction = (previous: StoredEntry) => Coroutine<UpdateResult>;

export interface UpdateRequest {
  readonly resource: Resource;
  readonly key: string;
  readonly name: string;
  readonly subresource: string;
  readonly options: WriteOptions;
  readonly change: UpdateFunction;
}

/**
 * Updates an object, starting from the cache and retrying from etcd if the cache was stale.
 * Removing the last finalizer of a terminating object deletes it.
 */
export function* updateObject(
  context: RequestContext,
  update: UpdateRequest,
): Coroutine<StoredEntry> {
  const { resource, key, name, options } = update;
  const { etcd, addresses } = context.server;
  // Each effect ends the loop, unless etcd shows that the base was stale.
  for (let cached = resource.cache.get(key); ; cached = undefined) {
    const base: StoredEntry | undefined = cached ?? (yield* readEntry(context, key));
    if (base === undefined) throw new StatusError(notFound(resource.kind, name));
    let proposal: UpdateResult;
    try {
      proposal = yield* update.change(base);
    } catch (error) {
      if (!(error instanceof StatusError) || !cached || (yield* isLatest(base))) throw error;
      continue;
    }
    switch (effectOf(context, update, base, proposal)) {
      case 'keep':
        // With peers, another server may have written since the cache was updated.
        if (!cached || !etcd.hasPeers || (yield* isLatest(base))) return base;
        break;
      case 'remove':
        if (options.isDryRun || (yield* removeEntry(context, resource, base))) {
          return { ...base, object: proposal.object };
        }
        break;
      case 'store': {
        const object = freeze(withoutRevision(proposal.object));
        const history = historyAfter(context, update, base, proposal);
        if (options.isDryRun)
          return { ...base, object: atRevision(object, base.modRevision), history };
        const entry = yield* putEntry(context, resource, base, { object, history });
        if (entry === undefined) break;
        if (resource.kind.kind === 'Service' && resource.kind.group === '') {
          yield* addresses.updated(context, base.object, object);
        }
        return entry;
      }
    }
  }
}

function effectOf(
  context: RequestContext,
  { resource, options }: UpdateRequest,
  base: StoredEntry,
  { object, tracked }: UpdateResult,
): 'keep' | 'remove' | 'store' {
  if (
    hasSameContent(base.object, object) &&
    keepsManagers(base, tracked) &&
    hasCurrentForm(context, resource, base)
  )
    return 'keep';
  const before = base.object.metadata;
  const after = object.metadata;
  const finishesDeletion =
    before.deletionTimestamp !== undefined &&
    !after.finalizers?.length &&
    !before.deletionGracePeriodSeconds &&
    !after.deletionGracePeriodSeconds;
  return finishesDeletion && (options.isDryRun || !hasSpecFinalizers(object)) ? 'remove' : 'store';
}

/** Whether the object is a Namespace whose contents must be deleted first. */
export const hasSpecFinalizers = (object: ApiObject): boolean =>
  object.kind === 'Namespace' && !!(object as Namespace).spec?.finalizers?.length;

const isMetadata = (key: string): boolean => key === 'metadata';
const isStoredApart = (key: string): boolean =>
  key === 'managedFields' || key === 'resourceVersion';

const hasSameContent = (a: ApiObject, b: ApiObject): boolean =>
  isEqualExcept(a, b, isMetadata) && isEqualExcept(a.metadata, b.metadata, isStoredApart);

function isEqualExcept<T extends object>(a: T, b: T, isIgnored: (key: string) => boolean): boolean {
  if (a === b) return true;
  for (const key in a) if (!isIgnored(key) && !isDeepEqual(a[key], b[key])) return false;
  for (const key in b)
    if (!isIgnored(key) && b[key] !== undefined && !Object.hasOwn(a, key)) return false;
  return true;
}

function keepsManagers(
  { object, history }: StoredEntry,
  tracked: UpdateResult['tracked'],
): boolean {
  if (tracked instanceof FieldHistory) return tracked === history;
  const sent = tracked?.metadata.managedFields;
  return (
    sent === undefined ||
    isDeepEqual(sent, withHistory(object, history).metadata.managedFields ?? [])
  );
}

/** Whether the entry has the encryption key and the storage version that a write would use. */
function hasCurrentForm(
  context: RequestContext,
  resource: Resource,
  { object, cipher, storedVersion = object.apiVersion }: StoredEntry,
): boolean {
  const wanted = resource.kind.custom?.storageVersion ?? storedVersion;
  return storedVersion === wanted && cipher === cipherOf(context, resource);
}

function historyAfter(
  context: RequestContext,
  { resource, options, subresource }: UpdateRequest,
  base: StoredEntry,
  { tracked = base.history }: UpdateResult,
): FieldHistory | undefined {
  if (tracked === undefined || tracked instanceof FieldHistory) return tracked;
  const sent = tracked.metadata.managedFields;
  const start = sent === undefined ? base.history : FieldHistory.of(sent);
  // An empty list resets the managers, so not even this write is recorded.
  if (sent?.length === 0) return start;
  return FieldHistory.after(
    start,
    base.object,
    freeze(tracked),
    managedWrite(context, resource, options, subresource),
  );
}

function* isLatest({ key, modRevision }: StoredEntry): Coroutine<boolean> {
  return (yield* readRange({ key })).kvs[0]?.modRevision === modRevision;
}
