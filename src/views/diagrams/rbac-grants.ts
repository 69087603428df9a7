/** Explains an authorization decision with the bindings, roles and rules of its time. */
import type { PolicyRule, Role, RoleBinding } from '../../api/types.gen.ts';
import type { AccessAttributes } from '../../k8s/apiserver/authorization.ts';
import { isAllowedByRule, isSubject, subjectsOf } from '../../k8s/apiserver/rbac.ts';
import type { User } from '../../k8s/apiserver/request-context.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { Authorization, Grant, RuleField } from './api-request-data.ts';

const max = { grants: 3, rules: 2 };

/** Returns the subject through which a binding applies to a user. */
export const subjectIn = (binding: RoleBinding, user: User) =>
  subjectsOf(binding).find((each) => isSubject(each, user, binding.metadata.namespace ?? ''));

/**
 * @param isAllowed the API server's decision.
 * @param allowedBy the uid of the binding that it found.
 */
export function explainAuthorization(
  rbac: ClusterState,
  user: User,
  attempted: AccessAttributes,
  isAllowed: boolean,
  allowedBy: string | undefined,
): Authorization {
  if (user.groups.includes('system:masters'))
    return { isAllowed, by: 'masters', grants: [], moreGrants: 0 };
  const bindings = ['ClusterRoleBinding', 'RoleBinding'].flatMap((kind) => [
    ...rbac.of<RoleBinding>(kind).values(),
  ]);
  if (isAllowed) {
    const binding = bindings.find(({ metadata }) => metadata.uid === allowedBy);
    const grant = binding && grantOf(rbac, binding, user, attempted);
    if (grant === undefined) return { isAllowed, by: 'other', grants: [], moreGrants: 0 };
    const grants = [{ ...grant, rules: grant.rules.slice(0, 1), moreRules: 0 }];
    return { isAllowed, by: 'rbac', grants, moreGrants: 0 };
  }
  const all = bindings.flatMap((binding) => grantOf(rbac, binding, user, attempted) ?? []);
  const grants = all
    .filter(({ binding }) => !/^(system|kubeadm):/.test(binding.name))
    .toSorted((a, b) => missesOf(a.rules[0]) - missesOf(b.rules[0]))
    .slice(0, max.grants);
  return { isAllowed, by: 'rbac', grants, moreGrants: all.length - grants.length };
}

function grantOf(
  rbac: ClusterState,
  binding: RoleBinding,
  user: User,
  attempted: AccessAttributes,
): Grant | undefined {
  const subject = subjectIn(binding, user);
  if (subject === undefined) return undefined;
  const { kind, name } = binding.roleRef;
  const { namespace } = binding.metadata;
  const role = rbac.find<Role>(kind, name, kind === 'Role' ? namespace : undefined);
  const rules = (role?.rules ?? [])
    .map((rule) => fieldsOf(rule, attempted))
    .toSorted((a, b) => missesOf(a) - missesOf(b));
  return {
    subject: { kind: subject.kind, name: subject.name },
    binding: { kind: binding.kind, name: binding.metadata.name },
    otherNamespace: namespace === attempted.namespace ? '' : (namespace ?? ''),
    role: { kind, name },
    isRoleMissing: role === undefined,
    rules: rules.slice(0, max.rules),
    moreRules: Math.max(0, rules.length - max.rules),
  };
}

/** Counts the fields of a rule that do not match. A rule for another resource counts as further off. */
const missesOf = (fields: readonly RuleField[] = []): number =>
  fields.reduce((sum, { name, matches }) => sum + (matches ? 0 : name === 'resources' ? 3 : 1), 0);

/** Tests each field of a rule on its own, in a rule whose other fields match everything. */
export function fieldsOf(rule: PolicyRule, attempted: AccessAttributes): RuleField[] {
  const any = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], nonResourceURLs: ['*'] };
  const isPath = attempted.path !== undefined;
  return (['apiGroups', 'resources', 'resourceNames', 'nonResourceURLs', 'verbs'] as const).flatMap(
    (name) => {
      const values = rule[name] ?? [];
      if (values.length === 0) return [];
      const applies = name === 'verbs' || isPath === (name === 'nonResourceURLs');
      const matches = applies && isAllowedByRule({ ...any, [name]: values }, attempted);
      return [{ name, values, matches }];
    },
  );
}
