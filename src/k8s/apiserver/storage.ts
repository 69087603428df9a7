/**
 * The last step of every write and of many a read: etcd, with a note for history.
 * Follows apiserver pkg/storage/etcd3/store.go.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine, TraceRecord } from '../../kernel/index.ts';
import { type Reason, formatReason } from '../client/reason.ts';
import type { Operation } from '../etcd/index.ts';
import { nodePortGuard } from './node-port-guard.ts';
import { type RequestContext, readRange, transact } from './request-context.ts';
import type { Resource } from './resource.ts';
import { type Entry, type EntryReader, type Stored, asStored, atRevision } from './stored.ts';
import type { WriteOptions } from './write-options.ts';

/** Takes an object out of etcd, if it is still the one that we know. */
export function* removeEntry(
  context: RequestContext,
  resource: Resource,
  entry: Entry,
): Coroutine<boolean> {
  const { key, modRevision } = entry;
  const note = noteOf(context, 'delete', key, entry.object);
  const { succeeded } = yield* transact({
    compare: [{ key, target: 'modRevision', equals: modRevision }],
    success: [{ op: 'delete', key }],
    failure: [],
    note,
  });
  if (!succeeded) return false;
  if (resource.kind.kind === 'Service' && resource.kind.group === '') {
    yield* context.server.addresses.release(context, entry.object);
  }
  return true;
}

/** Custom resources have readers of their own. */
export function readerOf(context: RequestContext, key: string): EntryReader {
  const { resource } = context.route;
  if (resource?.reader === undefined || !key.startsWith(resource.prefix))
    return context.server.reader;
  return resource.reader;
}

/** An object as etcd has it now. */
export function* readEntry(context: RequestContext, key: string): Coroutine<Entry | undefined> {
  const { kvs } = yield* readRange({ key });
  return kvs[0] === undefined ? undefined : readerOf(context, key).read(kvs[0]);
}

/** With what a resource is encrypted from now on; undefined for plain values. */
export const cipherOf = ({ server }: RequestContext, { kind }: Resource): string | undefined =>
  server.options.encryption?.(kind.plural, kind.group);

/** Events are put with a lease, all else for good. */
function* putOperation(
  context: RequestContext,
  resource: Resource,
  key: string,
  plain: Stored,
): Coroutine<Operation> {
  const { custom } = resource.kind;
  const cipher = cipherOf(context, resource);
  const value = cipher === undefined ? plain : { ...plain, cipher };
  if (custom !== undefined) {
    return { op: 'put', key, value: asStored(value, custom.storageVersion) };
  }
  if (resource.kind.kind !== 'Event') return { op: 'put', key, value };
  return { op: 'put', key, value, lease: yield* context.server.eventLeases.take() };
}

/**
 * Puts an object into etcd; undefined when somebody else was faster.
 * @param known the key, and the revision of what is there: 0 for nothing.
 */
export function* putEntry(
  context: RequestContext,
  resource: Resource,
  { key, modRevision }: Pick<Entry, 'key' | 'modRevision'>,
  value: Stored,
): Coroutine<Entry | undefined> {
  const note = noteOf(context, modRevision === 0 ? 'create' : 'update', key, value.object);
  const { kind, cache } = resource;
  const isContested = context.server.etcd.hasPeers && kind.kind === 'Service' && kind.group === '';
  const guard = isContested ? nodePortGuard(resource, key, value.object as Service) : [];
  const { succeeded, results } = yield* transact({
    compare: [{ key, target: 'modRevision', equals: modRevision }, ...guard],
    success: [yield* putOperation(context, resource, key, value)],
    failure: [],
    note,
  });
  // It was another Service that came between, and the cache has it now.
  if (!succeeded && guard.length > 0 && (cache.get(key)?.modRevision ?? 0) === modRevision) {
    return yield* putEntry(context, resource, { key, modRevision }, value);
  }
  if (!succeeded || results[0]?.op !== 'put') return undefined;
  return readerOf(context, key).read(results[0].kv);
}

/** All that is known of a write before it has happened. */
export interface WriteNote {
  /** The API server's. */
  readonly site: number;
  readonly key: string;
  readonly verb: string;
  readonly user: string;
  readonly because: Reason | undefined;
  readonly request: number;
  readonly object: ApiObject;
}

function noteOf(context: RequestContext, verb: string, key: string, object: ApiObject): WriteNote {
  const { server, user, request, id } = context;
  const { because } = request;
  return { site: server.site.index, key, verb, user: user.name, because, request: id, object };
}

/** History's record of a change: what the stage shows, and the answer to "why?". */
export function writeRecord(note: WriteNote, revision: number): TraceRecord {
  const { key, verb, user, because, request } = note;
  const object = verb === 'delete' ? note.object : atRevision(note.object, revision);
  // Only scalar fields are hashed, so the reason is also there as text.
  const text = formatReason(because);
  return { type: 'write', key, verb, revision, user, text, because, request, object };
}

/** A write, as far as managedFields care. */
export function managedWrite(
  context: RequestContext,
  resource: Resource,
  options: WriteOptions,
  subresource = '',
) {
  return {
    schema: resource.schema,
    manager: options.manager,
    apiVersion: resource.apiVersion,
    subresource,
    time: formatTime(context.server.site.clock),
    ignored: subresource === 'status' ? notOfStatus : hasStatus(resource) ? notOfSpec : nothing,
  };
}

/** What a write through one door leaves as it is (the strategies' GetResetFields). */
const notOfStatus = ['spec'];
const notOfSpec = ['status'];
const nothing: readonly string[] = [];
const hasStatus = ({ kind }: Resource): boolean => kind.subresources.includes('status');
