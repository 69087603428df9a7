/**
 * RBAC rules as sets of single permissions. The rules are those of component-helpers
 * auth/rbac/validation/policy_comparator.go.
 */

export interface Rule {
  readonly verbs?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

type Field = keyof Rule;

/** Returns a rule for each way to choose one entry of each field. The last field varies fastest. */
function combine(rule: Rule, fields: readonly Field[]): readonly Rule[] {
  return fields.reduce<readonly Rule[]>(
    (chosen, field) =>
      chosen.flatMap((one) => (rule[field] ?? []).map((entry) => ({ ...one, [field]: [entry] }))),
    // `verbs` is the first key of a serialized rule.
    [{ verbs: [] }],
  );
}

/** Returns the fields with which a rule grants resources, and those with which it grants URLs. */
function fieldSetsOf({ resourceNames }: Rule): readonly (readonly Field[])[] {
  const names: readonly Field[] = resourceNames?.length ? ['resourceNames'] : [];
  return [
    ['apiGroups', 'resources', 'verbs', ...names],
    ['nonResourceURLs', 'verbs'],
  ];
}

/** Splits a rule into permissions: rules with one entry in each of their fields. */
export const permissionsOf = (rule: Rule): readonly Rule[] =>
  fieldSetsOf(rule).flatMap((fields) => combine(rule, fields));

/** For each field, whether an entry is a wildcard that includes the wanted value. */
const wildcards: Readonly<Record<Field, (entry: string, wanted: string) => boolean>> = {
  verbs: (entry) => entry === '*',
  apiGroups: (entry) => entry === '*',
  resources: (entry, wanted) =>
    entry === '*' || (wanted.includes('/') && entry === `*/${wanted.split('/')[1]}`),
  resourceNames: () => false,
  nonResourceURLs: (entry, wanted) => entry.endsWith('*') && wanted.startsWith(entry.slice(0, -1)),
};

/** Whether a rule grants one of the permissions from `permissionsOf`. */
export function allows(rule: Rule, permission: Rule): boolean {
  const matches = (field: Field): boolean => {
    const wanted = permission[field]?.[0];
    return (
      wanted !== undefined &&
      (rule[field] ?? []).some((entry) => entry === wanted || wildcards[field](entry, wanted))
    );
  };
  return fieldSetsOf(rule).some((fields) => fields.every(matches));
}
