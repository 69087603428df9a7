/**
 * The Node authorizer. Kubelets get the rules of `system:node`, but only for those Secrets,
 * ConfigMaps, claims and ServiceAccounts that Pods on their own node refer to. Follows
 * plugin/pkg/auth/authorizer/node/{node_authorizer,graph}.go.
 *
 * Simplified (Authentication and authorization): The Node authorizer looks at a node's Pods on each
 * request. The real one keeps a graph of them.
 */
import type { PolicyRule } from '../../api/types.gen.ts';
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
  if (attempted.path !== undefined) return '';
  switch (`${attempted.resource}.${attempted.group}`) {
    case 'secrets.':
    case 'configmaps.':
      return authorizeRead(registry, node, attempted);
    case 'persistentvolumeclaims.':
      return attempted.subresource === 'status'
        ? verbError(attempted, ['update', 'patch'], 'can only update PVC status') ||
            authorizeByPodReference(registry, node, attempted)
        : verbError(attempted, ['get'], 'can only get individual resources of this type') ||
            authorizeByPodReference(registry, node, attempted);
    case 'serviceaccounts.':
      if (attempted.verb !== 'create' || attempted.subresource !== 'token') {
        return 'can only create tokens for individual service accounts';
      }
      return authorizeByPodReference(registry, node, attempted);
    case 'leases.coordination.k8s.io':
      return authorizeOwnObject(attempted, node, 'kube-node-lease');
    case 'csinodes.storage.k8s.io':
      return authorizeOwnObject(attempted, node, '');
    default:
      return isInRole(attempted) ? true : '';
  }
}

const verbError = (
  { verb, name }: AccessAttributes,
  verbs: readonly string[],
  refusal: string,
): string => (verbs.includes(verb) && name !== '' ? '' : refusal);

function authorizeRead(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const { verb, subresource, namespace } = attempted;
  if (verb !== 'get' && verb !== 'list' && verb !== 'watch')
    return 'can only read resources of this type';
  if (subresource !== '') return 'cannot read subresource';
  if (namespace === '') return 'can only read namespaced object of this type';
  return authorizeByPodReference(registry, node, attempted);
}

/** Authorizes access to Leases and CSINodes: a node may use only the one with its own name. */
function authorizeOwnObject(
  { verb, name, namespace }: AccessAttributes,
  node: string,
  own: string,
): AuthorizerDecision {
  const what = own === '' ? 'CSINode' : 'lease';
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb)) {
    return `can only get, create, update, patch, or delete a ${own === '' ? 'CSINode' : 'node lease'}`;
  }
  if (namespace !== own) return `can only access leases in the "${own}" system namespace`;
  if (verb !== 'create' && name !== node) {
    return `can only access ${what === 'lease' ? 'node lease' : 'CSINode'} with the same name as the requesting node`;
  }
  return true;
}

function authorizeByPodReference(
  registry: ResourceRegistry,
  node: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  const { resource, namespace, name } = attempted;
  if (name === '') return 'No Object name found';
  for (const pod of registry.nodePods.on(node).values()) {
    if (pod.metadata.namespace === namespace && refersTo(pod, resource, name)) return true;
  }
  return `no relationship found between node '${node}' and this object`;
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
