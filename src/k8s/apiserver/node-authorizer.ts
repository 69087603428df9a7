/**
 * The Node authorizer. Kubelets get the rules of `system:node`, but may read only their own Node,
 * the Pods on it, and the Secrets, ConfigMaps, volumes and ServiceAccounts of those Pods. Follows
 * plugin/pkg/auth/authorizer/node/{node_authorizer,graph}.go.
 *
 * Simplified (Authentication and authorization): The Node authorizer looks at a node's Pods on each
 * request. The real one keeps a graph of them.
 */
import type { PersistentVolume, Pod, PolicyRule } from '../../api/types.gen.ts';
import type { AccessAttributes } from './authorization.ts';
import bootstrapRoles from './bootstrap-roles.json' with { type: 'json' };
import type { User } from './request-context.ts';
import { isAllowedByRule } from './rbac.ts';
import { refersTo } from '../../api/kinds/pod/references.ts';
import type { ResourceRegistry } from './resource.ts';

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
  if (node === undefined) return '';
  if (node === '') return `unknown node for user "${user.name}"`;
  if (attempted.path !== undefined) return '';
  switch (`${attempted.resource}.${attempted.group}`) {
    case 'secrets.':
    case 'configmaps.':
      return authorizeRead(registry, node, attempted);
    case 'nodes.':
      return authorizeNodeObject(node, attempted);
    case 'pods.':
      return authorizePod(registry, node, attempted);
    case 'persistentvolumeclaims.':
      if (attempted.subresource !== 'status') return authorizeGet(registry, node, attempted);
      return isUpdate(attempted)
        ? authorizeRelated(registry, node, attempted)
        : 'can only get/update/patch this type';
    case 'persistentvolumes.':
    case 'volumeattachments.storage.k8s.io':
    case 'resourceclaims.resource.k8s.io':
      return authorizeGet(registry, node, attempted);
    case 'serviceaccounts.':
      return authorizeServiceAccount(registry, node, attempted);
    case 'leases.coordination.k8s.io':
      return authorizeOwnObject(attempted, node, 'kube-node-lease');
    case 'csinodes.storage.k8s.io':
      return authorizeOwnObject(attempted, node, '');
    default:
      return isInRole(attempted) ? true : '';
  }
}

const isUpdate = ({ verb }: AccessAttributes): boolean => verb === 'update' || verb === 'patch';
const isRead = ({ verb }: AccessAttributes): boolean =>
  verb === 'get' || verb === 'list' || verb === 'watch';

/** Writes are allowed for any Node. The NodeRestriction plugin limits them to the node's own. */
function authorizeNodeObject(node: string, attempted: AccessAttributes): AuthorizerDecision {
  const { verb, name, subresource } = attempted;
  if (subresource !== '') return (subresource === 'status' && isUpdate(attempted)) || '';
  if (!isRead(attempted)) return verb === 'create' || isUpdate(attempted) || '';
  const what = name === '' ? 'all nodes' : `'${name}'`;
  return name === node || `node '${node}' cannot read ${what}, only its own Node object`;
}

/** Writes are allowed for any Pod. The NodeRestriction plugin limits them to the node's own. */
function authorizePod(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const { verb, name, subresource, fieldSelector = '' } = attempted;
  if (subresource === 'status') return isUpdate(attempted) || '';
  if (subresource !== '') return (subresource === 'eviction' && verb === 'create') || '';
  if (!isRead(attempted)) return verb === 'create' || verb === 'delete' || '';
  const terms = fieldSelector.replaceAll('==', '=').split(',');
  if (verb !== 'get' && terms.includes(`spec.nodeName=${node}`)) return true;
  return verb === 'get' || name !== ''
    ? authorizeRelated(registry, node, attempted)
    : 'can only list/watch pods with spec.nodeName field selector';
}

function authorizeServiceAccount(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const { verb, name, subresource } = attempted;
  if (verb === 'get') return 'not allowed to get service accounts';
  if (verb !== 'create' || name === '')
    return 'can only create tokens for individual service accounts';
  return subresource === 'token'
    ? authorizeRelated(registry, node, attempted)
    : 'can only create token subresource of serviceaccount';
}

function authorizeGet(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  if (attempted.verb !== 'get') return 'can only get individual resources of this type';
  if (attempted.subresource !== '') return 'cannot get subresource';
  return authorizeRelated(registry, node, attempted);
}

function authorizeRead(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const { subresource, namespace } = attempted;
  if (!isRead(attempted)) return 'can only read resources of this type';
  if (subresource !== '') return 'cannot read subresource';
  if (namespace === '') return 'can only read namespaced object of this type';
  return authorizeRelated(registry, node, attempted);
}

/** Authorizes access to Leases and CSINodes: a node may use only the one with its own name. */
function authorizeOwnObject(
  { verb, name, namespace, subresource }: AccessAttributes,
  node: string,
  own: string,
): AuthorizerDecision {
  const what = own === '' ? 'CSINode' : 'lease';
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb)) {
    return `can only get, create, update, patch, or delete a ${own === '' ? 'CSINode' : 'node lease'}`;
  }
  if (own === '' && subresource !== '') return 'cannot authorize CSINode subresources';
  if (own !== '' && namespace !== own)
    return `can only access leases in the "${own}" system namespace`;
  if (verb !== 'create' && name !== node) {
    return `can only access ${what === 'lease' ? 'node lease' : 'CSINode'} with the same name as the requesting node`;
  }
  return true;
}

/** Allows access to a Pod on the node, or to an object that such a Pod needs. */
function authorizeRelated(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  if (attempted.name === '') return 'No Object name found';
  for (const pod of registry.nodePods.on(node).values()) {
    if (isRelated(registry, pod, attempted)) return true;
  }
  return `no relationship found between node '${node}' and this object`;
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
