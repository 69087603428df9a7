/**
 * The list verb. It reads from the cache once that is known to be current (as since 1.31), from
 * etcd for pages or an exact revision, or directly from the cache with resourceVersion=0. Follows
 * apiserver pkg/storage/cacher/{cacher,delegator}.go and pkg/storage/etcd3/store.go.
 */
import { StatusError, badRequest, expired } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { encodeContinue, decodeContinue } from '../continue-token.ts';
import {
  EtcdError,
  type RequestContext,
  jsonResponse,
  param,
  readRange,
} from '../request-context.ts';
import { type ListMetadata, presentList } from '../present.ts';
import type { Resource } from '../resource.ts';
import { parseFilter, versionsOf } from '../list-options.ts';
import { checkReadable } from '../encryption.ts';
import type { StoredEntry, StoredValue } from '../stored.ts';
import { type WatchFilter, matchesFilter } from '../watchers.ts';
import { prefixEnd } from '../../etcd/index.ts';

export interface ListResult {
  readonly entries: readonly StoredEntry[];
  readonly metadata: ListMetadata;
}

export function* list(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { entries, metadata } = yield* listEntries(
    context,
    resource,
    parseFilter(context, resource),
  );
  checkReadable(context.server.options.encryption, resource, entries, true);
  return jsonResponse(context, 200, presentList(context, resource, entries, metadata));
}

/** Returns the entries that a list request selects. */
export function* listEntries(
  context: RequestContext,
  resource: Resource,
  filter: WatchFilter,
): Coroutine<ListResult> {
  const { resourceVersion, match } = versionsOf(context, false);
  const limit = Number(param(context, 'limit') || 0);
  const token = param(context, 'continue');
  if (token !== '' && resourceVersion !== '' && resourceVersion !== '0') {
    throw new StatusError(
      badRequest('specifying resource version is not allowed when using continue'),
    );
  }
  const { cache } = resource;
  const isPaged = token !== '' || (limit > 0 && resourceVersion !== '0');
  if (isPaged || match === 'Exact' || !cache.isReady) {
    return yield* listPage(context, resource, filter, { limit, token, match, resourceVersion });
  }
  if (resourceVersion === '') yield* currentRevision(context);
  else if (Number(resourceVersion) > cache.revision) {
    throw new StatusError(tooLarge(resourceVersion, cache.revision));
  }
  return listCached(resource, filter);
}

/** Reads etcd's revision. After the response, every cache is at least that fresh. */
export function* currentRevision(_x: RequestContext): Coroutine<number> {
  const { revision } = yield* readRange({ key: '/registry/health' });
  return revision;
}

const tooLarge = (asked: string, current: number) =>
  ({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    code: 504,
    reason: 'Timeout',
    message: `Timeout: Too large resource version: ${asked}, current: ${current}`,
    details: {
      causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
      retryAfterSeconds: 1,
    },
  }) as const;

/** Returns the matching entries from the cache, sorted by key. */
export function listCached(resource: Resource, filter: WatchFilter): ListResult {
  const { cache } = resource;
  const { kind } = resource.store;
  const scope = resource.scope(filter.namespace);
  const all = cache.range(scope, prefixEnd(scope));
  const isAll = filter.labels === undefined && filter.fields === undefined;
  const entries = isAll ? all : all.filter(({ object }) => matchesFilter(kind, filter, object));
  return { entries, metadata: { resourceVersion: String(cache.revision) } };
}

interface Page {
  readonly limit: number;
  readonly token: string;
  readonly match: string;
  readonly resourceVersion: string;
}

/** Reads one page from etcd. All pages of a list use the first page's revision. */
function* listPage(
  context: RequestContext,
  resource: Resource,
  filter: WatchFilter,
  page: Page,
): Coroutine<ListResult> {
  const scope = resource.scope(filter.namespace);
  const from = page.token === '' ? undefined : decodeContinue(page.token, scope);
  const asked = page.match === 'Exact' ? Number(page.resourceVersion) : 0;
  let revision = from?.revision ?? asked;
  let key = from?.key ?? scope;
  const end = prefixEnd(scope);
  const entries: StoredEntry[] = [];
  for (;;) {
    const found = yield* rangeAt(
      context,
      { key, end, limit: page.limit, revision },
      from !== undefined,
    );
    if (revision <= 0) revision = found.revision;
    let taken = 0;
    for (const kv of found.kvs) {
      taken += 1;
      // Only a custom resource's reader changes fields that a selector can see.
      const { object } = resource.reader?.read(kv) ?? (kv.value as StoredValue);
      if (!matchesFilter(resource.store.kind, filter, object)) continue;
      entries.push((resource.reader ?? context.server.reader).read(kv));
      if (page.limit > 0 && entries.length === page.limit) break;
    }
    const last = found.kvs[taken - 1]?.key;
    const left = found.count - taken;
    if (left === 0 || last === undefined)
      return { entries, metadata: { resourceVersion: String(revision) } };
    key = `${last}\0`;
    if (entries.length < page.limit) continue;
    const isPlain = filter.labels === undefined && filter.fields === undefined;
    const metadata: ListMetadata = {
      resourceVersion: String(revision),
      continue: encodeContinue(key, scope, revision),
      // With a selector, the number of remaining matches is unknown.
      ...(isPlain ? { remainingItemCount: left } : {}),
    };
    return { entries, metadata };
  }
}

function* rangeAt(
  context: RequestContext,
  query: { key: string; end: string; limit: number; revision: number },
  isContinued: boolean,
) {
  try {
    return yield* readRange({ ...query, revision: Math.max(0, query.revision) });
  } catch (problem) {
    if (!(problem instanceof EtcdError) || problem.compactRevision === undefined) throw problem;
    throw new StatusError(
      expired(
        isContinued
          ? 'The provided continue parameter is too old to display a consistent list result. ' +
              'List again from the start. If you continue with a newer token instead, ' +
              'the later pages show changes that the earlier ones do not.'
          : 'The resourceVersion for the provided list is too old.',
      ),
    );
  }
}
