/**
 * Rejects new objects in a missing or terminating namespace, and protects the three initial
 * namespaces from deletion. Follows apiserver
 * pkg/admission/plugin/namespace/lifecycle/admission.go.
 */
import { StatusError, forbiddenAction, notFound } from '../../../api/status.ts';
import type { Namespace } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { readEntry } from '../storage.ts';

const immortal = new Set(['default', 'kube-system', 'kube-public']);

export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  handles: ({ operation, resource: { kind } }) =>
    operation === 'CREATE' ? kind.namespaced : operation === 'DELETE' && kind.kind === 'Namespace',
  *admit(attributes, object) {
    yield* checkNamespace(attributes);
    return object;
  },
  *validate({ operation, resource, context: { route } }) {
    if (operation !== 'DELETE' || !immortal.has(route.name)) return;
    throw new StatusError(
      forbiddenAction(resource.kind, route.name, 'this namespace may not be deleted'),
    );
  },
};

function* checkNamespace({
  context,
  resource,
  object,
  subresource = '',
}: AdmissionAttributes): Coroutine {
  // Access reviews may ask about namespaces that do not exist.
  if (resource.kind.group === 'authorization.k8s.io') return;
  const namespaces = context.server.registry.named('namespaces');
  const { namespace } = context.route;
  if (namespaces === undefined || subresource === 'eviction') return;
  const key = namespaces.key('', namespace);
  const entry = namespaces.cache.get(key) ?? (yield* readEntry(context, key));
  if (entry === undefined) throw new StatusError(notFound(namespaces.kind, namespace));
  const { metadata, status } = entry.object as Namespace;
  if (metadata.deletionTimestamp === undefined && status?.phase !== 'Terminating') return;
  const refusal = forbiddenAction(
    resource.kind,
    object?.metadata.name ?? '',
    `unable to create new content in namespace ${namespace} because it is being terminated`,
  );
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  throw new StatusError({ ...refusal, details: { ...refusal.details, causes: [cause] } });
}
