/**
 * Discovery data that no kind defines: the order of the groups
 * (pkg/controlplane/apiserver/aggregator.go), the kinds and verbs of subresources, and resources
 * that are never stored. Compared with golden/raw_api*.json.
 */
import type { Kind } from '../../../api/kind.ts';
import type { DiscoveredResource } from './discovery.ts';

export const groupOrder: readonly string[] = [
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'storagemigration.k8s.io',
];

type SubresourceInfo = Partial<Pick<DiscoveredResource, 'kind' | 'group' | 'version' | 'verbs'>>;

const stored = { verbs: ['get', 'patch', 'update'] };
const streamed = { verbs: ['create', 'get'] };

const subresourceInfos: Readonly<Record<string, (kind: Kind) => SubresourceInfo>> = {
  scale: () => ({ ...stored, group: 'autoscaling', version: 'v1', kind: 'Scale' }),
  binding: () => ({ verbs: ['create'], kind: 'Binding' }),
  eviction: () => ({ verbs: ['create'], group: 'policy', version: 'v1', kind: 'Eviction' }),
  finalize: () => ({ verbs: ['update'] }),
  token: () => ({
    verbs: ['create'],
    group: 'authentication.k8s.io',
    version: 'v1',
    kind: 'TokenRequest',
  }),
  log: () => ({ verbs: ['get'] }),
  exec: () => ({ ...streamed, kind: 'PodExecOptions' }),
  attach: () => ({ ...streamed, kind: 'PodAttachOptions' }),
  portforward: () => ({ ...streamed, kind: 'PodPortForwardOptions' }),
  proxy: (kind) => ({
    verbs: ['create', 'delete', 'get', 'patch', 'update'],
    kind: `${kind.kind}ProxyOptions`,
  }),
};

/** Returns a subresource's verbs, and its kind if that differs from its resource's. */
export const subresourceInfo = (name: string, kind: Kind): SubresourceInfo =>
  subresourceInfos[name]?.(kind) ?? stored;

const virtualResource = (
  group: string,
  name: string,
  kind: string,
  namespaced = false,
): DiscoveredResource => ({
  name,
  singular: kind.toLowerCase(),
  namespaced,
  kind,
  group,
  version: 'v1',
  verbs: ['create'],
  shortNames: [],
  categories: [],
});

/** Resources that are computed for each request and never stored. */
export const virtualResources: readonly DiscoveredResource[] = [
  virtualResource('', 'bindings', 'Binding', true),
  virtualResource('authentication.k8s.io', 'selfsubjectreviews', 'SelfSubjectReview'),
  virtualResource('authentication.k8s.io', 'tokenreviews', 'TokenReview'),
  virtualResource(
    'authorization.k8s.io',
    'localsubjectaccessreviews',
    'LocalSubjectAccessReview',
    true,
  ),
  virtualResource('authorization.k8s.io', 'selfsubjectaccessreviews', 'SelfSubjectAccessReview'),
  virtualResource('authorization.k8s.io', 'subjectaccessreviews', 'SubjectAccessReview'),
];
