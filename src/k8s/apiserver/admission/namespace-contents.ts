/** Lets admission plugins list and look up the objects that their rules depend on. */
import type { ApiObject } from '../../../api/object.ts';
import type { Node } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { prefixEnd } from '../../etcd/index.ts';
import type { RequestContext, Server } from '../request-context.ts';
import { readEntry } from '../storage.ts';
import type { StoredEntry } from '../stored.ts';

const none: readonly StoredEntry[] = [];

/**
 * @param resource such as `limitranges` or `runtimeclasses.node.k8s.io`. Without a namespace, lists
 * all.
 */
export function entriesOf(
  server: Server,
  resource: string,
  namespace = '',
): readonly StoredEntry[] {
  const found = server.registry.named(resource);
  // A fast path: the cache is nearly always empty, and this runs for every Pod.
  if (found === undefined || found.cache.size === 0) return none;
  if (namespace === '') return found.cache.range(found.prefix, found.prefixEnd);
  const scope = found.scope(namespace);
  return found.cache.range(scope, prefixEnd(scope));
}

export function nodeNamed(server: Server, name = ''): Node | undefined {
  return cachedObject<Node>(server, 'nodes', name);
}

export const objectsOf = <T extends ApiObject>(
  server: Server,
  resource: string,
  namespace = '',
): readonly T[] => entriesOf(server, resource, namespace).map(({ object }) => object as T);

export function cachedObject<T extends ApiObject>(
  server: Server,
  resource: string,
  name: string,
  namespace = '',
): T | undefined {
  const found = server.registry.named(resource);
  return found?.cache.get(found.key(namespace, name))?.object as T | undefined;
}

/** Returns the cached object, or else reads etcd: the object may be too new for the cache. */
export function* lookUp<T extends ApiObject>(
  context: RequestContext,
  resource: string,
  name: string,
  namespace = '',
): Coroutine<T | undefined> {
  const found = context.server.registry.named(resource);
  if (found === undefined) return undefined;
  const key = found.key(namespace, name);
  return (found.cache.get(key) ?? (yield* readEntry(context, key)))?.object as T | undefined;
}
