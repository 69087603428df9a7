/** Compares all permissions of a subject with a list, or with those at an earlier time. */
import type { PolicyRule, Role, RoleBinding } from '../../../../api/types.gen.ts';
import { defaultRoles } from '../../../../k8s/apiserver/default-roles.ts';
import { latestRelease } from '../../../../lib/kubernetes/releases.ts';
import { isBound, subjectsOf } from '../../../../k8s/apiserver/rbac.ts';
import type { User } from '../../../../k8s/apiserver/request-context.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import { userOf } from '../permissions.ts';
import {
  covers,
  formatPermissions,
  intersect,
  isEffective,
  noResource,
  type Permission,
  resourceTypesOf,
} from './permission.ts';

/** Returns a subject as it is, if it is well formed. */
export function parseSubject(text: string): string {
  const isAccount = /^(system:)?serviceaccounts?\b/i.test(text);
  if ((isAccount ? /^system:serviceaccount(:[a-z\d.-]+){2}$/ : /^[^\s,]*[^\s,:]$/).test(text))
    return text;
  throw new ParseError('write a user, "group:NAME" or "system:serviceaccount:NAMESPACE:NAME"');
}

/** Parses a subject and the groups of its certificate: `jane,group:developers`. */
export function parseUser(text: string): User {
  const [first = '', ...more] = text.split(',').map(parseSubject);
  if (!more.every((one) => one.startsWith('group:')))
    throw new ParseError('only groups can follow a subject: "jane,group:developers"');
  return {
    name: userOf(first).name,
    groups: [first, ...more].flatMap((one) => userOf(one).groups),
  };
}

/** Returns what a user may do beyond `allowed`, and beyond what a new cluster gives everybody. */
export function extraPermissions(
  cluster: ClusterState,
  user: User,
  allowed: readonly Permission[],
): string[] {
  const accepted = [...allowed, ...defaultsOf(user)];
  return formatEffective(cluster, subtract(permissionsOf(cluster, user), accepted));
}

/** Returns the permissions of `wanted` that a user lacks, also for resources not yet installed. */
export function missingPermissions(
  cluster: ClusterState,
  user: User,
  wanted: readonly Permission[],
): string[] {
  return formatPermissions(subtract(wanted, permissionsOf(cluster, user)));
}

/** Returns every part of `forbidden` that a user has, even for one object or one namespace. */
export function forbiddenPermissions(
  cluster: ClusterState,
  user: User,
  forbidden: readonly Permission[],
): string[] {
  const held = subtract(permissionsOf(cluster, user), defaultsOf(user));
  return formatEffective(
    cluster,
    held.flatMap((one) => forbidden.flatMap((other) => intersect(one, other) ?? [])),
  );
}

/** Returns what the subjects other than `except` may do in `cluster`, but not in `base`. */
export function addedPermissions(
  cluster: ClusterState,
  base: ClusterState,
  except: readonly string[],
): string[] {
  const earlier = new Set(bindingsOf(base));
  const lines = bindingsOf(cluster)
    .filter((one) => !earlier.has(one) || roleOf(base, one) !== roleOf(cluster, one))
    .flatMap((binding) =>
      subjectNamesOf(binding)
        .filter((subject) => !except.includes(subject))
        .flatMap((subject) => {
          const added = subtract(grantsOf(cluster, binding), permissionsOf(base, userOf(subject)));
          const name = subject.replace(/^system:serviceaccount:(.*):/, '$1/');
          return formatEffective(cluster, added).map((line) => `${name}: ${line}`);
        }),
    );
  return [...new Set(lines)];
}

const subtract = (all: readonly Permission[], others: readonly Permission[]): Permission[] =>
  all.filter((one) => !others.some((other) => covers(other, one)));

function formatEffective(cluster: ClusterState, permissions: readonly Permission[]): string[] {
  const types = resourceTypesOf(cluster);
  return formatPermissions(permissions.filter((one) => isEffective(one, types)));
}

const bindingsOf = (cluster: ClusterState): RoleBinding[] =>
  ['ClusterRoleBinding', 'RoleBinding'].flatMap((kind) => [
    ...cluster.of<RoleBinding>(kind).values(),
  ]);

const subjectNamesOf = (binding: RoleBinding): string[] =>
  subjectsOf(binding).map(({ kind, name, namespace }) => {
    if (kind !== 'ServiceAccount') return kind === 'Group' ? `group:${name}` : name;
    return `system:serviceaccount:${namespace || binding.metadata.namespace}:${name}`;
  });

/** Returns a binding's role. A controller has already written the rules of an aggregated one. */
const roleOf = (cluster: ClusterState, { roleRef, metadata }: RoleBinding): Role | undefined =>
  cluster.find<Role>(
    roleRef.kind,
    roleRef.name,
    roleRef.kind === 'Role' ? metadata.namespace : undefined,
  );

const grantsOf = (cluster: ClusterState, binding: RoleBinding): Permission[] =>
  (roleOf(cluster, binding)?.rules ?? []).flatMap((rule) =>
    expand(rule, binding.metadata.namespace ?? ''),
  );

const permissionsOf = (cluster: ClusterState, user: User): Permission[] =>
  bindingsOf(cluster)
    .filter((binding) => isBound(binding, user, binding.metadata.namespace ?? ''))
    .flatMap((binding) => grantsOf(cluster, binding));

let newestRoles: readonly unknown[] | undefined;

/** Returns what a new cluster gives every user, or every ServiceAccount. */
function defaultsOf(user: User): Permission[] {
  const groups = user.groups.filter((one) => /^system:(authenticated|serviceaccounts)$/.test(one));
  newestRoles ??= defaultRoles(latestRelease);
  const objects = newestRoles as readonly (Role | RoleBinding)[];
  const names = objects.flatMap((one) =>
    'roleRef' in one && isBound(one, { name: '', groups }, '') ? one.roleRef.name : [],
  );
  return objects
    .flatMap((one) =>
      'rules' in one && names.includes(one.metadata.name) ? (one.rules ?? []) : [],
    )
    .flatMap((rule) => expand(rule, ''));
}

function expand(rule: PolicyRule, namespace: string): Permission[] {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const names = resourceNames.length > 0 ? resourceNames : [''];
  const objects = apiGroups.flatMap((group) =>
    resources.flatMap((whole) => {
      const [resource = '', subresource = ''] = whole.split(/\/(.+)/);
      return names.map((name) => ({ group, resource, subresource, name, path: undefined }));
    }),
  );
  const urls = nonResourceURLs.map((path) => ({ ...noResource, path: path === '*' ? '/*' : path }));
  return [...objects, ...urls].flatMap((target) =>
    verbs.map((verb) => ({ ...target, verb, namespace })),
  );
}
