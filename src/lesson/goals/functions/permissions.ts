/** Answers `kubectl auth can-i` from the roles and bindings of a cluster's state, without a request. */
import { kinds } from '../../../api/kinds/index.ts';
import type { Role, RoleBinding } from '../../../api/types.gen.ts';
import { isAllowedByRule, isBound } from '../../../k8s/apiserver/rbac.ts';
import type { User } from '../../../k8s/apiserver/request-context.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { LessonFunction } from './lesson-function.ts';

export const rbacKinds = ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'] as const;

export const permissionFunctions: readonly LessonFunction[] = [
  {
    name: 'can',
    signatures: [
      '(string, string, string, string): bool',
      '(string, string, string, string, string): bool',
    ],
    kinds: rbacKinds,
    clusterArgument: 4,
    call: (
      context,
      subject: string,
      verb: string,
      resource: string,
      namespace: string,
      cluster?: string,
    ) => isPermitted(context.cluster(cluster), { subject, verb, resource, namespace }),
  },
];

interface PermissionQuery {
  /** `jane`, `system:serviceaccount:NAMESPACE:NAME` or `group:NAME`. */
  readonly subject: string;
  readonly verb: string;
  /** A plural: `deployments`, `pods/log`, `sites.example.com`; one object is `secrets:db`. */
  readonly resource: string;
  /** Empty for all namespaces, and for resources that have none. */
  readonly namespace: string;
}

/** Returns a permission in the form that RBAC rules are matched against. */
export function attributesOf(
  query: Omit<PermissionQuery, 'subject'>,
): Parameters<typeof isAllowedByRule>[1] {
  const { verb, namespace } = query;
  const [, resource = '', written, subresource = '', name = ''] =
    /^([^./:]*)(?:\.([^/:]+))?(?:\/([^:]+))?(?::(.+))?$/.exec(query.resource) ?? [];
  const group = written ?? kinds.find(({ plural }) => plural === resource)?.group ?? '';
  return { verb, group, resource, subresource, namespace, name, path: undefined };
}

export const bindingsOf = (cluster: ClusterState): RoleBinding[] => [
  ...cluster.of<RoleBinding>('ClusterRoleBinding').values(),
  ...cluster.of<RoleBinding>('RoleBinding').values(),
];

function isPermitted(cluster: ClusterState, query: PermissionQuery): boolean {
  const { subject, namespace } = query;
  const attempted = attributesOf(query);
  const user = userOf(subject);
  return bindingsOf(cluster).some((binding) => {
    const { namespace: own } = binding.metadata;
    if ((own ?? namespace) !== namespace || !isBound(binding, user, own ?? '')) return false;
    const { kind, name: role } = binding.roleRef;
    const rules = cluster.find<Role>(kind, role, kind === 'Role' ? own : undefined)?.rules ?? [];
    return rules.some((rule) => isAllowedByRule(rule, attempted));
  });
}

/** Returns a subject with the groups that authentication adds. */
export function userOf(subject: string): User {
  const groups = ['system:authenticated'];
  if (subject.startsWith('group:')) return { name: '', groups: [...groups, subject.slice(6)] };
  const namespace = /^system:serviceaccount:([^:]+):/.exec(subject)?.[1];
  if (namespace !== undefined) {
    groups.push('system:serviceaccounts', `system:serviceaccounts:${namespace}`);
  }
  return { name: subject, groups };
}
