/**
 * The NamespaceAutoProvision admission plugin, which creates a namespace for its first object.
 * Follows plugin/pkg/admission/namespace/autoprovision.
 */
import { StatusError } from '../../api/status.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Reason } from '../client/reason.ts';
import { autoProvision } from './admission/index.ts';
import { loopbackContext } from './crd/loopback-context.ts';
import { loopbackOptions } from './write-options.ts';
import { createObject } from './creation.ts';
import { decodeObject } from './read-body.ts';
import type { RequestContext } from './request-context.ts';
import type { Resource } from './resource.ts';

/** Creates the request's namespace if it is missing and the plugin is enabled. */
export function* provisionNamespace(
  { server, route }: RequestContext,
  { kind }: Resource,
): Coroutine {
  const { namespace } = route;
  const namespaces = server.registry.named('namespaces');
  if (!server.options.enabledPlugins.has(autoProvision) || !kind.namespaced) return;
  if (namespaces === undefined || namespaces.cache.get(namespaces.key('', namespace))) return;
  const because: Reason = ['{} is created in {}', kind.kind, namespace];
  const own = loopbackContext(server, namespaces, { name: namespace }, because);
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
  try {
    const body = decodeObject(own, namespaces, object, loopbackOptions);
    yield* createObject(own, namespaces, body, loopbackOptions);
  } catch (problem) {
    const isThere = problem instanceof StatusError && problem.status.reason === 'AlreadyExists';
    if (!isThere) throw problem;
  }
}
