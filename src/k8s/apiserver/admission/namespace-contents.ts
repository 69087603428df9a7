/** Lets admission plugins list the cached objects of a kind in one namespace. */
import type { ApiObject } from '../../../api/object.ts';
import type { Node } from '../../../api/types.gen.ts';
import { prefixEnd } from '../../etcd/index.ts';
import type { Server } from '../request-context.ts';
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
  const nodes = server.registry.named('nodes');
  return nodes?.cache.get(nodes.key('', name))?.object as Node | undefined;
}

export const objectsOf = <T extends ApiObject>(
  server: Server,
  resource: string,
  namespace = '',
): readonly T[] => entriesOf(server, resource, namespace).map(({ object }) => object as T);
