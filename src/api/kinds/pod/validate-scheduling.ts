/**
 * Validates affinity, tolerations and topology spread.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { child, duplicate, invalid } from '../../field.ts';
import { isLabelValue } from '../../names.ts';
import type {
  Affinity,
  LabelSelector,
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  PreferredSchedulingTerm,
  Toleration,
  TopologySpreadConstraint,
  WeightedPodAffinityTerm,
} from '../../types.gen.ts';
import { notPositiveMessage } from '../checks.ts';
import { checkLabelSelector } from '../label-selector.ts';
import {
  byField,
  type Check,
  each,
  fields,
  first,
  plain,
  rule,
  shared,
  when,
  withContext,
} from '../rule-table.ts';
import {
  among,
  dnsLabel,
  dnsSubdomain,
  forbid,
  format,
  ifSet,
  invalidIf,
  joinedLabelValue,
  nonEmpty,
  oneOf,
  qualifiedName,
  reject,
  requiredIf,
} from '../value-rules.ts';

type Requirement = NodeSelectorRequirement;

const someValues = fields<Requirement>({
  values: nonEmpty("must be specified when `operator` is 'In' or 'NotIn'"),
});
const noValues = fields<Requirement>({
  values: when(
    (values) => values?.length,
    forbid("may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
  ),
});
const oneValue = (detail: string): Check<Requirement> =>
  fields<Requirement>({ values: requiredIf((values) => values?.length !== 1, detail) });
const oneNumber = oneValue("must be specified single value when `operator` is 'Lt' or 'Gt'");
const oneName = oneValue(
  "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
);
const unknownOperator = fields<Requirement>({ operator: reject('not a valid selector operator') });

const nodeTerm = fields<NodeSelectorTerm>({
  matchExpressions: each(
    byField<Requirement>(
      'operator',
      {
        In: someValues,
        NotIn: someValues,
        Exists: noValues,
        DoesNotExist: noValues,
        Gt: oneNumber,
        Lt: oneNumber,
      },
      unknownOperator,
    ),
    fields<Requirement>({ key: qualifiedName }),
  ),
  matchFields: each(
    byField<Requirement>('operator', { In: oneName, NotIn: oneName }, unknownOperator),
    byField<Requirement>(
      'key',
      { 'metadata.name': fields<Requirement>({ values: each(dnsSubdomain) }) },
      fields<Requirement>({ key: reject('not a valid field selector key') }),
    ),
  ),
});

export const checkNodeSelector = fields<NodeSelector>({
  nodeSelectorTerms: [
    nonEmpty('must have at least one node selector term'),
    each(
      nodeTerm,
      fields<NodeSelectorTerm>({
        matchExpressions: each(fields<Requirement>({ values: each(format(isLabelValue)) })),
      }),
    ),
  ],
});

const podTerm = fields<PodAffinityTerm>(
  { labelSelector: checkLabelSelector, namespaceSelector: checkLabelSelector },
  (errors, { namespaces }, path) =>
    namespaces?.forEach((name) => dnsLabel(errors, name, child(path, 'namespace'))),
  {
    matchLabelKeys: each(qualifiedName),
    mismatchLabelKeys: each(qualifiedName),
    topologyKey: [nonEmpty('can not be empty'), qualifiedName],
  },
);

const weight = invalidIf<number>(
  (value) => !(value >= 1 && value <= 100),
  'must be in the range 1-100',
);

const podAffinity = fields<PodAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: each(podTerm),
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields<WeightedPodAffinityTerm>({ weight, podAffinityTerm: podTerm }),
  ),
});

export const affinityRules = fields<Affinity>({
  nodeAffinity: fields<NodeAffinity>({
    requiredDuringSchedulingIgnoredDuringExecution: checkNodeSelector,
    preferredDuringSchedulingIgnoredDuringExecution: each(
      fields<PreferredSchedulingTerm>({ weight, preference: nodeTerm }),
    ),
  }),
  podAffinity,
  podAntiAffinity: podAffinity,
});

export const taintEffect = oneOf('NoSchedule', 'PreferNoSchedule', 'NoExecute');

const toleration = fields<Toleration>(
  {
    key: ifSet(qualifiedName),
    operator: rule(
      (operator = '', path, { key }) =>
        !key &&
        operator !== 'Exists' &&
        invalid(
          path,
          operator,
          'operator must be Exists when `key` is empty, which means "match all values and all keys"',
        ),
    ),
    effect: rule(
      (effect = '', path, { tolerationSeconds }) =>
        tolerationSeconds !== undefined &&
        effect !== 'NoExecute' &&
        invalid(path, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"),
    ),
  },
  {
    // The API server reports the errors of the value at the operator.
    operator: first(ifSet(among('Equal', 'Exists')), (errors, operator, path, { value }) => {
      if (operator !== 'Exists') joinedLabelValue(errors, value, path);
      else if (value)
        errors.push(invalid(path, value, "value must be empty when `operator` is 'Exists'"));
    }),
    effect: ifSet(taintEffect),
  },
);

export const checkTolerations = plain<readonly Toleration[] | undefined>(each(toleration));

type Constraint = TopologySpreadConstraint;
/** The index of the last constraint with each `pairOf`. */
type LastIndexes = ReadonlyMap<string, number>;

const pairOf = ({ topologyKey, whenUnsatisfiable }: Constraint): string =>
  `{${topologyKey}, ${whenUnsatisfiable}}`;
const keysOf = ({ matchLabels, matchExpressions }: LabelSelector): Set<string> =>
  new Set(Object.keys(matchLabels ?? {}).concat(matchExpressions?.map(({ key }) => key) ?? []));
const positive = invalidIf<number>((value) => value <= 0, notPositiveMessage);

const constraint = fields<Constraint, LastIndexes>(
  {
    maxSkew: positive,
    topologyKey: nonEmpty('can not be empty'),
    whenUnsatisfiable: among('DoNotSchedule', 'ScheduleAnyway'),
  },
  rule(
    (item, path, _, { context, index }) =>
      context.get(pairOf(item)) !== index &&
      duplicate(child(path, '{topologyKey, whenUnsatisfiable}'), pairOf(item)),
  ),
  {
    'minDomains?': [
      positive,
      rule(
        (count, path, { whenUnsatisfiable: action }) =>
          action !== 'DoNotSchedule' &&
          invalid(
            path,
            count,
            `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`,
          ),
      ),
    ],
    'nodeAffinityPolicy?': among('Honor', 'Ignore'),
    'nodeTaintsPolicy?': among('Honor', 'Ignore'),
    'matchLabelKeys?': withContext<readonly string[], Constraint, Set<string>>(
      (_, { labelSelector }) => keysOf(labelSelector ?? {}),
      each(
        qualifiedName,
        invalidIf(
          (key, _, { context }) => context.has(key),
          'exists in both matchLabelKeys and labelSelector',
        ),
      ),
    ),
    labelSelector: checkLabelSelector,
  },
);

export const spreadConstraints = shared(
  withContext<readonly Constraint[], unknown, LastIndexes>(
    (list) => new Map(list.map((item, index) => [pairOf(item), index])),
    each(constraint),
  ),
);
