/** Follows pkg/apis/core/validation/validation.go. */
import type { FieldErrorValue, GoText } from '../../lib/go/text.ts';
import { at, child, type FieldError, invalid, until } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { parseQuantity, quantityProblem } from '../quantity.ts';
import type {
  ResourceQuota,
  ScopedResourceSelectorRequirement,
  ScopeSelector,
} from '../types.gen.ts';
import { type Errors, negativeMessage } from './checks.ts';
import { goQuantity } from './go-quantity.ts';
import { validateMetadata } from './metadata.ts';
import { checkQuotaName, isIntegerResource, isQuotaName } from './resource-names.ts';
import { byField, each, fields, plain, rule, unindexed, withContext } from './rule-table.ts';
import { invalidIf, nonEmpty, reject } from './value-rules.ts';

type Spec = NonNullable<ResourceQuota['spec']>;
type List = Readonly<Record<string, string>>;

const immutable = 'field is immutable';
export const validateQuota = validateMetadata<ResourceQuota>(
  { namespaced: true, name: nameIsDnsSubdomain },
  ({ spec = {}, status = {} }, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === '') {
      checkAmounts(errors, 'spec.hard', spec.hard);
      checkScopes(errors, spec, 'spec');
    }
    if (subresource === 'status' || previous === undefined) {
      checkAmounts(errors, 'status.hard', status.hard);
      checkAmounts(errors, 'status.used', status.used);
    } else if (setText(spec.scopes) !== setText(previous.spec?.scopes)) {
      errors.push(invalid('spec.scopes', goScopes(spec.scopes), immutable));
    }
    return errors;
  },
);

const setText = (values: readonly string[] = []): string => [...new Set(values)].sort().join(',');

const goScopes = (values: readonly string[] | undefined): GoText =>
  goValue('[]ResourceQuotaScope', values);

function checkAmounts(errors: Errors, path: string, list: List = {}): void {
  for (const name of Object.keys(list).sort()) {
    const fieldPath = at(path, name);
    checkQuotaName(errors, fieldPath, name);
    const text = list[name] ?? '0';
    if (quantityProblem(text) !== undefined) continue;
    const { nanos } = parseQuantity(text);
    if (nanos < 0n) errors.push(invalid(fieldPath, text, negativeMessage));
    if (isIntegerResource(name) && nanos % 1_000_000_000n !== 0n) {
      errors.push(invalid(fieldPath, goQuantity(text), 'must be an integer'));
    }
  }
}

const podResources = /^(pods|((limits|requests)\.)?(cpu|memory))$/;
/** The standard resources that each scope can limit. */
const scopeResources = Object.entries({
  Terminating: podResources,
  NotTerminating: podResources,
  BestEffort: /^pods$/,
  NotBestEffort: podResources,
  PriorityClass: podResources,
  CrossNamespacePodAffinity: podResources,
});

type Expression = ScopedResourceSelectorRequirement;
interface Context {
  readonly spec: Spec;
  readonly shownScopes: GoText;
  /** The resources in `spec.hard` that each known scope cannot limit. */
  readonly misfits: ReadonlyMap<string, readonly string[]>;
}

function contextOf(spec: Spec): Context {
  const names = Object.keys(spec.hard ?? {}).filter(isQuotaName);
  const misfits = new Map(
    scopeResources.map(([scope, allowed]) => [scope, names.filter((name) => !allowed.test(name))]),
  );
  return { spec, shownScopes: goScopes(spec.scopes), misfits };
}

function unknownScope(name: string, path: string, shown: FieldErrorValue): FieldError {
  const error = invalid(path, shown, 'unsupported scope');
  return name === 'VolumeAttributesClass'
    ? until('attributesClassScope', error, `the scope ${name}`)
    : error;
}

const misfitMessage = 'unsupported scope applied to resource';

const noOpposites = rule<readonly (string | Expression)[], unknown, Context>(
  (list, path, _, { context }) => {
    const names = list.map((item) => (typeof item === 'string' ? item : item.scopeName));
    return ['BestEffort', 'Terminating'].map(
      (name) =>
        names.includes(name) &&
        names.includes(`Not${name}`) &&
        invalid(path, context.shownScopes, 'conflicting scopes'),
    );
  },
);

const listedScope = rule<string, unknown, Context>(
  (name, path, _, { context: { misfits, shownScopes } }) =>
    misfits.get(name)?.map(() => invalid(path, shownScopes, misfitMessage)) ??
    unknownScope(name, path, shownScopes),
);

const someValues = fields<Expression>({
  values: nonEmpty(
    "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
  ),
});
const noValues = fields<Expression>({
  values: invalidIf(
    (values) => values?.length,
    "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
  ),
});

const expression = fields<Expression, Context>(
  rule(
    ({ scopeName }, path, _, { context: { misfits, spec } }) =>
      misfits
        .get(scopeName)
        ?.map(() => invalid(path, spec.scopeSelector as FieldErrorValue, misfitMessage)) ??
      unknownScope(scopeName, child(path, 'scopeName'), scopeName),
  ),
  {
    operator: invalidIf(
      (operator, { scopeName }, { context }) =>
        operator !== 'Exists' && scopeName !== 'PriorityClass' && context.misfits.has(scopeName),
      "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
    ),
  },
  byField<Expression>(
    'operator',
    { In: someValues, NotIn: someValues, Exists: noValues, DoesNotExist: noValues },
    fields<Expression>({ operator: reject('not a valid selector operator') }),
  ),
);

const checkScopes = plain<Spec>(
  withContext<Spec, unknown, Context>(
    contextOf,
    fields<Spec, Context>({
      'scopes?': [each(unindexed(listedScope)), noOpposites],
      scopeSelector: fields<ScopeSelector, Context>({
        'matchExpressions?': [each(unindexed(expression)), noOpposites],
      }),
    }),
  ),
);
