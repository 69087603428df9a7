/**
 * Decides which of a definition's names are accepted. The first definition to claim a name keeps
 * it. Follows apiextensions-apiserver pkg/controller/status/naming_controller.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { aggregateText } from '../../../api/field.ts';
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionCondition,
  CustomResourceDefinitionNames,
} from '../../../api/types.gen.ts';

export type Condition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>;

export interface Naming {
  readonly names: CustomResourceDefinitionNames;
  readonly accepted: Condition;
  readonly established: Condition;
}

const noNames: CustomResourceDefinitionNames = { plural: '', kind: '' };

/** @param others all other definitions. Those of other groups are ignored. */
export function nameDefinition(
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
): Naming {
  const requested = definition.spec.names;
  const current = definition.status?.acceptedNames ?? noNames;
  const taken = takenBy([definition, ...others], definition.spec.group);
  const draft: {
    -readonly [K in keyof CustomResourceDefinitionNames]: CustomResourceDefinitionNames[K];
  } = { ...current };
  let accepted: Condition | undefined;
  const refuse = (reason: string, message: string): void => {
    accepted = { type: 'NamesAccepted', status: 'False', reason, message };
  };
  for (const [field, reason, used] of [
    ['plural', 'PluralConflict', taken.resources],
    ['singular', 'SingularConflict', taken.resources],
    ['kind', 'KindConflict', taken.kinds],
    ['listKind', 'ListKindConflict', taken.kinds],
  ] as const) {
    const wanted = requested[field] ?? '';
    if (wanted !== (current[field] ?? '') && used.has(wanted)) refuse(reason, inUse(wanted));
    else draft[field] = wanted;
  }
  shortNames(requested, current, taken.resources, draft, refuse);
  if (requested.categories !== undefined) draft.categories = requested.categories;
  else delete draft.categories;
  const outcome = accepted ?? {
    type: 'NamesAccepted',
    status: 'True',
    reason: 'NoConflicts',
    message: 'no conflicts found',
  };
  return { names: draft, accepted: outcome, established: establishedOf(definition, outcome) };
}

const inUse = (name: string): string => `${JSON.stringify(name)} is already in use`;

function shortNames(
  requested: CustomResourceDefinitionNames,
  current: CustomResourceDefinitionNames,
  taken: ReadonlySet<string>,
  draft: { shortNames?: readonly string[] },
  refuse: (reason: string, message: string) => void,
): void {
  const wanted = requested.shortNames ?? [];
  if (isDeepEqual(wanted, current.shortNames ?? [])) return;
  const own = new Set(current.shortNames ?? []);
  const conflicts = wanted.filter((name) => !own.has(name) && taken.has(name));
  if (conflicts.length > 0) refuse('ShortNamesConflict', aggregateText(conflicts.map(inUse)));
  else if (wanted.length > 0) draft.shortNames = wanted;
  else delete draft.shortNames;
}

function takenBy(
  definitions: readonly CustomResourceDefinition[],
  group: string,
): { readonly resources: ReadonlySet<string>; readonly kinds: ReadonlySet<string> } {
  const resources = new Set<string>();
  const kinds = new Set<string>();
  for (const { spec, status } of definitions) {
    const names = status?.acceptedNames;
    if (spec.group !== group || names === undefined) continue;
    for (const name of [names.plural, names.singular, ...(names.shortNames ?? [])]) {
      if (name) resources.add(name);
    }
    for (const name of [names.kind, names.listKind]) if (name) kinds.add(name);
  }
  return { resources, kinds };
}

function establishedOf({ status }: CustomResourceDefinition, accepted: Condition): Condition {
  const old = status?.conditions?.find(({ type }) => type === 'Established');
  if (old?.status === 'True') return old;
  if (accepted.status === 'True') {
    return {
      type: 'Established',
      status: 'False',
      reason: 'Installing',
      message: 'the initial names have been accepted',
    };
  }
  return (
    old ?? {
      type: 'Established',
      status: 'False',
      reason: 'NotAccepted',
      message: 'not all names are accepted',
    }
  );
}

export const established: Condition = {
  type: 'Established',
  status: 'True',
  reason: 'InitialNamesAccepted',
  message: 'the initial names have been accepted',
};
