/** Finds RoleBindings and ClusterRoleBindings that refer to nothing. */
import type { ApiObject } from '../../../api/object.ts';
import type { Role, RoleBinding } from '../../../api/types.gen.ts';
import { subjectsOf } from '../../../k8s/apiserver/rbac.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination, type Findings, namespaceFlag } from '../examination.ts';

export const isRbac = ({ apiVersion }: ApiObject): boolean =>
  apiVersion === 'rbac.authorization.k8s.io/v1';

/** Whether the API server or kubeadm created a role or binding. */
export const isDefaultRbac = ({ metadata }: ApiObject): boolean =>
  /^(system|kubeadm):/.test(metadata.name);

export function roleOf(
  { roleRef, metadata }: RoleBinding,
  cluster: ClusterState,
  kind = roleRef.kind,
): Role | undefined {
  const role = cluster.find<Role>(
    kind,
    roleRef.name,
    kind === 'Role' ? metadata.namespace : undefined,
  );
  return role && isRbac(role) ? role : undefined;
}

export function missingRole(binding: RoleBinding, cluster: ClusterState): RuleFinding {
  const { kind, name } = binding.roleRef;
  const otherKind = roleOf(binding, cluster, kind === 'Role' ? 'ClusterRole' : 'Role')?.kind ?? '';
  return {
    cause: { is: 'boundRoleMissing', binding: binding.metadata.name, kind, name, otherKind },
    command: describeCommand(binding),
  };
}

export function examineBinding(binding: RoleBinding, { cluster }: Examination): Findings {
  if (!isRbac(binding) || isDefaultRbac(binding)) return [];
  const { namespace: own = '' } = binding.metadata;
  if (cluster.find('Namespace', own)?.metadata.deletionTimestamp) return [];
  if (roleOf(binding, cluster) === undefined) return [missingRole(binding, cluster)];
  // Add-ons also list the ServiceAccounts of their optional parts, so one real subject is enough.
  const subjects = subjectsOf(binding).map((one) => ({ ...one, namespace: one.namespace || own }));
  const hasEffect = subjects.some(
    ({ kind, name, namespace }) => kind !== 'ServiceAccount' || cluster.find(kind, name, namespace),
  );
  if (hasEffect) return [];
  return subjects.slice(0, 1).map(({ name, namespace }) => ({
    cause: { is: 'boundAccountMissing', name, namespace },
    command: `kubectl get serviceaccounts${namespaceFlag(namespace)}`,
    mayBeIntended: true,
  }));
}

/** The group of the user in admin.conf. kubeadm gives its binding the same name. */
export const adminGroup = 'kubeadm:cluster-admins';

export const hasAdminBinding = (cluster: ClusterState): boolean =>
  cluster.find('ClusterRoleBinding', adminGroup) !== undefined;
