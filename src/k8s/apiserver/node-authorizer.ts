/**
 * The Node authorizer. Kubelets get the rules of `system:node`, but may read only their own Node,
 * the Pods on it, and the Secrets, ConfigMaps, volumes and ServiceAccounts of those Pods.
 * The rules are those of plugin/pkg/auth/authorizer/node/node_authorizer.go.
 *
 * Simplified (Authentication and authorization): The Node authorizer looks at a node's Pods on each
 * request. The real one keeps a graph of them.
 */
import { refersTo } from '../../api/kinds/pod/references.ts';
import type { PersistentVolume, Pod, PolicyRule, VolumeAttachment } from '../../api/types.gen.ts';
import type { AccessAttributes } from './authorization.ts';
import { isAllowedByRule } from './rbac.ts';
import { type Refusal, findRefusal } from './refusals.ts';
import type { User } from './request-context.ts';
import type { ResourceRegistry } from './resource.ts';
import bootstrapRoles from './bootstrap-roles.json' with { type: 'json' };

const nodesGroup = 'system:nodes';

const prefix = 'system:node:';

/** True if allowed, or else the reason (`''` for no opinion). */
export type AuthorizerDecision = true | string;

/** Returns the node name of a kubelet user, or undefined for other users. */
export const nodeOf = ({ name, groups }: User): string | undefined =>
  name.startsWith(prefix) && groups.includes(nodesGroup) ? name.slice(prefix.length) : undefined;

export function authorizeNode(
  registry: ResourceRegistry,
  user: User,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const node = nodeOf(user);
  if (node === '') return `unknown node for user "${user.name}"`;
  if (node === undefined || attempted.path !== undefined) return '';
  for (const { resource, group = '', when, refusals } of policies) {
    if (
      resource === attempted.resource &&
      group === attempted.group &&
      (when?.(attempted, node) ?? true)
    ) {
      return findRefusal(refusals, { registry, node, attempted }) ?? true;
    }
  }
  return isInRole(attempted) || '';
}

type Test = (attempted: AccessAttributes, node: string) => boolean;
type Row = Refusal<{ registry: ResourceRegistry; node: string; attempted: AccessAttributes }>;

const requires =
  (isMet: Test, text: string): Row =>
  ({ attempted, node }) =>
    !isMet(attempted, node) && text;

const verbs =
  (...allowed: string[]): Test =>
  ({ verb }) =>
    allowed.includes(verb);

/** Matches the verbs that are listed for each subresource. `''` is the object itself. */
function actions(bySubresource: Readonly<Record<string, readonly string[]>>): Test {
  const allowed = new Map(Object.entries(bySubresource));
  return ({ verb, subresource }) => allowed.get(subresource)?.includes(verb) === true;
}

const read = ['get', 'list', 'watch'];
const modify = ['update', 'patch'];
const hasName: Test = ({ name }) => name !== '';
const isWholeObject: Test = ({ subresource }) => subresource === '';
const isListing = actions({ '': ['list', 'watch'] });
const selectsOwnPods: Test = ({ fieldSelector = '' }, node) =>
  fieldSelector.replaceAll('==', '=').split(',').includes(`spec.nodeName=${node}`);

const usedByPod: readonly Row[] = [
  requires(hasName, 'No Object name found'),
  ({ registry, node, attempted }) => {
    if (isOwnAttachment(registry, node, attempted)) return false;
    for (const pod of registry.nodePods.on(node).values()) {
      if (isRelated(registry, pod, attempted)) return false;
    }
    return `no relationship found between node '${node}' and this object`;
  },
];

const readIfUsed = [
  requires(verbs(...read), 'can only read resources of this type'),
  requires(isWholeObject, 'cannot read subresource'),
  requires(({ namespace }) => namespace !== '', 'can only read namespaced object of this type'),
  ...usedByPod,
];

const getIfUsed = [
  requires(verbs('get'), 'can only get individual resources of this type'),
  requires(isWholeObject, 'cannot get subresource'),
  ...usedByPod,
];

const namedAfterNode = (noun: string, scope: Row): Row[] => [
  requires(
    verbs('get', 'create', ...modify, 'delete'),
    `can only get, create, update, patch, or delete a ${noun}`,
  ),
  scope,
  requires(
    ({ verb, name }, node) => verb === 'create' || name === node,
    `can only access ${noun} with the same name as the requesting node`,
  ),
];

/**
 * The first policy that matches a request decides it. Writes to any Node or Pod are allowed here,
 * because the NodeRestriction plugin limits them.
 */
const policies: readonly {
  readonly resource: string;
  readonly group?: string;
  readonly when?: Test;
  readonly refusals: readonly Row[];
}[] = [
  {
    resource: 'leases',
    group: 'coordination.k8s.io',
    refusals: namedAfterNode(
      'node lease',
      requires(
        ({ namespace }) => namespace === 'kube-node-lease',
        'can only access leases in the "kube-node-lease" system namespace',
      ),
    ),
  },
  {
    resource: 'nodes',
    when: actions({ '': read }),
    refusals: [
      ({ node, attempted: { name } }) =>
        name !== node &&
        `node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`,
    ],
  },
  {
    resource: 'nodes',
    refusals: [requires(actions({ '': ['create', ...modify], status: modify }), '')],
  },
  { resource: 'pods', when: actions({ '': ['get'] }), refusals: usedByPod },
  {
    resource: 'pods',
    when: (attempted, node) => isListing(attempted, node) && !selectsOwnPods(attempted, node),
    refusals: [
      requires(hasName, 'can only list/watch pods with spec.nodeName field selector'),
      ...usedByPod,
    ],
  },
  {
    resource: 'pods',
    refusals: [
      requires(
        actions({
          '': ['list', 'watch', 'create', 'delete'],
          status: modify,
          eviction: ['create'],
        }),
        '',
      ),
    ],
  },
  {
    resource: 'serviceaccounts',
    refusals: [
      requires(({ verb }) => verb !== 'get', 'not allowed to get service accounts'),
      requires(
        ({ verb, name }) => verb === 'create' && name !== '',
        'can only create tokens for individual service accounts',
      ),
      requires(
        ({ subresource }) => subresource === 'token',
        'can only create token subresource of serviceaccount',
      ),
      ...usedByPod,
    ],
  },
  { resource: 'secrets', refusals: readIfUsed },
  { resource: 'configmaps', refusals: readIfUsed },
  {
    resource: 'persistentvolumeclaims',
    when: ({ subresource }) => subresource === 'status',
    refusals: [requires(verbs(...modify), 'can only get/update/patch this type'), ...usedByPod],
  },
  { resource: 'persistentvolumeclaims', refusals: getIfUsed },
  { resource: 'persistentvolumes', refusals: getIfUsed },
  { resource: 'volumeattachments', group: 'storage.k8s.io', refusals: getIfUsed },
  { resource: 'resourceclaims', group: 'resource.k8s.io', refusals: getIfUsed },
  {
    resource: 'csinodes',
    group: 'storage.k8s.io',
    refusals: namedAfterNode(
      'CSINode',
      requires(isWholeObject, 'cannot authorize CSINode subresources'),
    ),
  },
];

function isOwnAttachment(
  registry: ResourceRegistry,
  node: string,
  { resource, name }: AccessAttributes,
): boolean {
  if (resource !== 'volumeattachments') return false;
  const stored = registry.named('volumeattachments.storage.k8s.io');
  const attachment = stored?.cache.get(stored.key('', name))?.object;
  return (attachment as VolumeAttachment | undefined)?.spec.nodeName === node;
}

function isRelated(registry: ResourceRegistry, pod: Pod, attempted: AccessAttributes): boolean {
  const { resource, namespace, name } = attempted;
  if (resource === 'persistentvolumes') {
    const volumes = registry.named(resource);
    const volume = volumes?.cache.get(volumes.key('', name))?.object as
      | PersistentVolume
      | undefined;
    const claim = volume?.spec?.claimRef;
    return (
      pod.metadata.namespace === claim?.namespace &&
      refersTo(pod, 'persistentvolumeclaims', claim?.name ?? '')
    );
  }
  if (pod.metadata.namespace !== namespace) return false;
  return resource === 'pods' ? pod.metadata.name === name : refersTo(pod, resource, name);
}

/** Whether `system:node` allows the action. The role names no objects, so the result is cached. */
function isInRole(attempted: AccessAttributes): boolean {
  const { verb, group, resource, subresource } = attempted;
  const key = `${verb} ${group} ${resource} ${subresource}`;
  let verdict = inRole.get(key);
  if (verdict === undefined) {
    verdict = nodeRules.some((rule) => isAllowedByRule(rule, attempted));
    if (inRole.size < inRoleMax) inRole.set(key, verdict);
  }
  return verdict;
}

const inRole = new Map<string, boolean>();

const inRoleMax = 1_000;

// The rules are fixed, as upstream's are, because kubelets connect before the roles exist.
const nodeRules: readonly PolicyRule[] = ((bootstrapRoles as readonly BootstrapRole[]).find(
  ({ metadata }) => metadata.name === 'system:node',
)?.rules ?? []) as readonly PolicyRule[];

interface BootstrapRole {
  readonly metadata: { readonly name: string };
  readonly rules?: unknown;
}
