/**
 * Decides which of a definition's names are accepted. The first definition to claim a name keeps
 * it.
 * The rules are those of apiextensions-apiserver pkg/controller/status/naming_controller.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { aggregateText } from '../../../api/field.ts';
import { without } from '../../../api/kinds/path-copy.ts';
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

/** @param others all other definitions. Those of other groups are ignored. */
export function nameDefinition(
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
): Naming {
  const { spec, status } = definition;
  const held = status?.acceptedNames ?? { plural: '', kind: '' };
  const group = [definition, ...others].filter((one) => one.spec.group === spec.group);
  const results = fields.map(({ field, pool, reason }) => {
    const own = new Set(namesIn(held, field));
    const taken = new Set(
      group.flatMap((one) => pool.flatMap((other) => namesIn(one.status?.acceptedNames, other))),
    );
    const clashes = namesIn(spec.names, field).filter((name) => taken.has(name) && !own.has(name));
    return {
      field,
      reason,
      errors: clashes.map((name) => `${JSON.stringify(name)} is already in use`),
    };
  });
  const names = results
    .filter(({ errors }) => errors.length === 0)
    .reduce((result, { field }) => accept(result, spec.names, field), held);
  const clash = results.findLast(({ errors }) => errors.length > 0);
  const existing = status?.conditions?.find(({ type }) => type === 'Established');
  if (clash === undefined) {
    return {
      names,
      accepted: noConflicts,
      established: existing?.status === 'True' ? existing : installing,
    };
  }
  return {
    names,
    accepted: {
      ...noConflicts,
      status: 'False',
      reason: clash.reason,
      message: aggregateText(clash.errors),
    },
    established: existing ?? notAccepted,
  };
}

export const established: Condition = {
  type: 'Established',
  status: 'True',
  reason: 'InitialNamesAccepted',
  message: 'the initial names have been accepted',
};

const installing: Condition = { ...established, status: 'False', reason: 'Installing' };
const notAccepted: Condition = {
  ...installing,
  reason: 'NotAccepted',
  message: 'not all names are accepted',
};
const noConflicts: Condition = {
  type: 'NamesAccepted',
  status: 'True',
  reason: 'NoConflicts',
  message: 'no conflicts found',
};

type Names = CustomResourceDefinitionNames;

const resourcePool = ['plural', 'singular', 'shortNames'] as const;
const kindPool = ['kind', 'listKind'] as const;

/** Each field, and the fields of the group's definitions that it must not share a name with. */
const fields: readonly { field: keyof Names; pool: readonly (keyof Names)[]; reason: string }[] = [
  { field: 'plural', pool: resourcePool, reason: 'PluralConflict' },
  { field: 'singular', pool: resourcePool, reason: 'SingularConflict' },
  { field: 'kind', pool: kindPool, reason: 'KindConflict' },
  { field: 'listKind', pool: kindPool, reason: 'ListKindConflict' },
  { field: 'shortNames', pool: resourcePool, reason: 'ShortNamesConflict' },
  { field: 'categories', pool: [], reason: '' },
];

const namesIn = (names: Names | undefined, field: keyof Names): string[] =>
  [names?.[field] ?? []].flat().filter(Boolean);

/** Copies one field of the request into the accepted names. */
function accept(names: Names, asked: Names, field: keyof Names): Names {
  const value = asked[field];
  if (field === 'shortNames' && isDeepEqual(value ?? [], names[field] ?? [])) return names;
  const isRemoved = field === 'shortNames' ? !value?.length : field === 'categories' && !value;
  return isRemoved ? without(names, field) : { ...names, [field]: value ?? '' };
}
