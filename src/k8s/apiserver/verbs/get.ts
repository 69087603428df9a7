/** The get verb. Follows apiserver pkg/endpoints/handlers/get.go. */
import { StatusError, notFound } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type RequestContext, jsonResponse, param } from '../request-context.ts';
import { checkReadable } from '../encryption.ts';
import { present } from '../present.ts';
import type { Resource } from '../resource.ts';
import type { StoredEntry } from '../stored.ts';
import { readEntry } from '../storage.ts';

export function* get(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const entry = yield* findEntry(context, resource);
  return jsonResponse(context, 200, present(context, resource, entry));
}

/** Reads the object that the path names, from etcd or, with resourceVersion=0, from the cache. */
export function* findEntry(context: RequestContext, resource: Resource): Coroutine<StoredEntry> {
  const { namespace, name } = context.route;
  const key = resource.key(namespace, name);
  const isCacheEnough = param(context, 'resourceVersion') === '0' && resource.cache.isReady;
  const entry = isCacheEnough ? resource.cache.get(key) : yield* readEntry(context, key);
  if (entry === undefined) throw new StatusError(notFound(resource.kind, name));
  checkReadable(context.server.options.encryption, resource, [entry], false);
  return entry;
}
