/**
 * Follows pkg/apis/rbac/validation/validation.go.
 */
import { isDeepEqual } from '../equal.ts';
import { invalid } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { nameIsPathSegment } from '../names.ts';
import type {
  AggregationRule,
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  RbacSubject,
  Role,
  RoleBinding,
  RoleRef,
} from '../types.gen.ts';
import { checkLabelSelector } from './label-selector.ts';
import { validateMetadata } from './metadata.ts';
import {
  all,
  byField,
  type Check,
  each,
  errorsOf,
  fields,
  orEmpty,
  rule,
  when,
} from './rule-table.ts';
import { among, dnsSubdomain, format, ifSet, invalidIf, nonEmpty, reject } from './value-rules.ts';

/** The API group of roles, and of User and Group subjects. */
export const rbacGroup = 'rbac.authorization.k8s.io';

export const validateRole = validateMetadata<Role>(
  { namespaced: true, name: nameIsPathSegment },
  (next) => errorsOf(role, next, undefined),
);

export const validateClusterRole = validateMetadata<ClusterRole>(
  { namespaced: false, name: nameIsPathSegment },
  (next) => errorsOf(clusterRole, next, undefined),
);

export const validateRoleBinding = validateMetadata<RoleBinding>(
  { namespaced: true, name: nameIsPathSegment },
  (next, previous) => errorsOf(roleBinding, next, previous?.roleRef),
);

export const validateClusterRoleBinding = validateMetadata<ClusterRoleBinding>(
  { namespaced: false, name: nameIsPathSegment },
  (next, previous) => errorsOf(clusterRoleBinding, next, previous?.roleRef),
);

const policyRule = (...urlChecks: Check<readonly string[]>[]): Check<PolicyRule> =>
  fields<PolicyRule>(
    {
      verbs: nonEmpty('verbs must contain at least one value'),
      'nonResourceURLs?': when(
        (urls) => urls.length,
        all(...urlChecks),
        invalidIf(
          (_, { apiGroups, resources, resourceNames }) =>
            apiGroups?.length || resources?.length || resourceNames?.length,
          'rules cannot apply to both regular resources and non-resource URLs',
        ),
      ),
    },
    when(
      ({ nonResourceURLs }) => !nonResourceURLs?.length,
      fields<PolicyRule>({
        apiGroups: nonEmpty('resource rules must supply at least one api group'),
        resources: nonEmpty('resource rules must supply at least one resource'),
      }),
    ),
  );

const role = fields<Role>({
  rules: each(policyRule(reject('namespaced rules cannot apply to non-resource URLs'))),
});

const clusterRole = fields<ClusterRole>({
  rules: each(policyRule()),
  aggregationRule: fields<AggregationRule>({
    clusterRoleSelectors: [
      nonEmpty('at least one clusterRoleSelector required if aggregationRule is non-nil'),
      each(checkLabelSelector),
    ],
  }),
});

type Binding = Pick<RoleBinding, 'roleRef' | 'subjects'>;

/** Returns the check of a binding. Its context is the stored `roleRef`. */
function bindingTo(
  roleKinds: readonly string[],
  ...accountNamespace: Check<string | undefined>[]
): Check<Binding, unknown, RoleRef | undefined> {
  const apiGroup = among(rbacGroup);
  const subjectKinds = {
    ServiceAccount: fields<RbacSubject>({
      name: ifSet(dnsSubdomain),
      apiGroup: among(''),
      namespace: accountNamespace,
    }),
    User: fields<RbacSubject>({ apiGroup }),
    Group: fields<RbacSubject>({ apiGroup }),
  };
  return fields<Binding, RoleRef | undefined>(
    {
      roleRef: orEmpty<RoleRef>(
        fields<RoleRef>({
          apiGroup,
          kind: among(...roleKinds),
          name: [nonEmpty(), format((name) => nameIsPathSegment(name, false))],
        }),
      ),
      subjects: each(
        fields<RbacSubject>({ name: nonEmpty(), kind: among(...Object.keys(subjectKinds)) }),
        byField<RbacSubject>('kind', subjectKinds),
      ),
    },
    {
      roleRef: rule(
        (ref, path, _, { context }) =>
          context &&
          !isDeepEqual(ref, context) &&
          invalid(path, goValue('rbac.RoleRef', ref), 'cannot change roleRef'),
      ),
    },
  );
}

const roleBinding = bindingTo(['Role', 'ClusterRole']);
const clusterRoleBinding = bindingTo(['ClusterRole'], nonEmpty());
