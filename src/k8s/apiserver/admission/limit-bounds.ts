/** Compares a Pod or a claim with the bounds of a LimitRange. */
import { type Quantity, canonicalQuantity, parseQuantity } from '../../../api/quantity.ts';
import {
  type ResourceTexts,
  namesOf,
  readResources,
  writeResources,
} from '../../../api/quota/resource-lists.ts';
import type {
  LimitRangeItem,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
  ResourceRequirements,
} from '../../../api/types.gen.ts';
import { type Refusal, findRefusal } from '../refusals.ts';

/** One resource's bound, and the values that it applies to. */
interface Amounts {
  readonly bound: string;
  readonly request: string | undefined;
  readonly limit: string | undefined;
}
type Side = 'request' | 'limit';

/** A kind of bound. A message starts with its title, and ends with the first of its refusals. */
interface Bound {
  readonly field: 'min' | 'max' | 'maxLimitRequestRatio';
  readonly title: (resource: string) => string;
  readonly refusals: readonly Refusal<Amounts>[];
}

const nanosOf = (text = '0'): bigint => parseQuantity(text).nanos;

function thousandthsOf(text: string): bigint {
  const nanos = nanosOf(text);
  return nanos / 1_000_000n + (nanos % 1_000_000n === 0n ? 0n : 1n);
}

const absent =
  (side: Side): Refusal<Amounts> =>
  (amounts) =>
    amounts[side] === undefined && `.  No ${side} is specified`;
const zero =
  (side: Side): Refusal<Amounts> =>
  (amounts) =>
    nanosOf(amounts[side]) === 0n && `, but no ${side} is specified or ${side} is 0`;
const below =
  (side: Side): Refusal<Amounts> =>
  ({ bound, [side]: value = bound }) =>
    thousandthsOf(value) < thousandthsOf(bound) && `, but ${side} is ${value}`;
const above =
  (side: Side): Refusal<Amounts> =>
  ({ bound, [side]: value = bound }) =>
    thousandthsOf(value) > thousandthsOf(bound) && `, but ${side} is ${value}`;
const highRatio: Refusal<Amounts> = ({ bound, request, limit }) => {
  const ratio = Number(nanosOf(limit)) / Number(nanosOf(request));
  return ratio > Number(nanosOf(bound)) / 1e9 && `, but provided ratio is ${ratio.toFixed(6)}`;
};

const minimum = { field: 'min', title: (name: string) => `minimum ${name} usage` } as const;
const maximum = { field: 'max', title: (name: string) => `maximum ${name} usage` } as const;

const boundsByKind: Readonly<Record<'Pod' | 'PersistentVolumeClaim', readonly Bound[]>> = {
  Pod: [
    { ...minimum, refusals: [absent('request'), below('request'), below('limit')] },
    { ...maximum, refusals: [absent('limit'), above('limit'), above('request')] },
    {
      field: 'maxLimitRequestRatio',
      title: (name) => `${name} max limit to request ratio`,
      refusals: [zero('request'), zero('limit'), highRatio],
    },
  ],
  PersistentVolumeClaim: [
    { ...minimum, refusals: [absent('request'), below('request')] },
    { ...maximum, refusals: [absent('request'), above('request')] },
  ],
};

/** Returns a message for each bound of the item that the object violates. */
export const findBoundViolations = (
  object: Pod | PersistentVolumeClaim,
  item: LimitRangeItem,
): string[] =>
  subjectsOf(object, item.type).flatMap(({ requests, limits }) =>
    boundsByKind[object.kind].flatMap(({ field, title, refusals }) =>
      namesOf(item[field]).flatMap((name) => {
        const bound = item[field]?.[name] ?? '0';
        const ending = findRefusal(refusals, {
          bound,
          request: requests?.[name],
          limit: limits?.[name],
        });
        return ending === undefined
          ? []
          : `${title(name)} per ${item.type} is ${canonicalQuantity(bound)}${ending}`;
      }),
    ),
  );

/** Returns the requests and limits that an item of this type bounds. */
function subjectsOf(
  { kind, spec }: Pod | PersistentVolumeClaim,
  type: string,
): ResourceRequirements[] {
  if (kind !== 'Pod') return type === kind ? [spec?.resources ?? {}] : [];
  if (type === 'Pod')
    return [{ requests: totalOf(spec, 'requests'), limits: totalOf(spec, 'limits') }];
  if (type !== 'Container') return [];
  return [...(spec.containers ?? []), ...(spec.initContainers ?? [])].map(
    ({ resources = {} }) => resources,
  );
}

/** Returns a Pod's peak amounts. The containers have a sum only for a resource that all name. */
function totalOf(
  { containers = [], initContainers = [], resources }: PodSpec,
  side: 'requests' | 'limits',
): ResourceTexts {
  const lists = containers.map((one) => one.resources?.[side] ?? {});
  const sums = namesOf(lists[0])
    .filter((name) => lists.every((list) => list[name] !== undefined))
    .map((name): [string, Quantity] => [
      name,
      { nanos: lists.reduce((sum, list) => sum + nanosOf(list[name]), 0n), format: 'DecimalSI' },
    ]);
  const peak = Object.fromEntries(sums);
  for (const one of initContainers) {
    for (const [name, amount] of Object.entries(readResources(one.resources?.[side])))
      if (peak[name] === undefined || amount.nanos > peak[name].nanos) peak[name] = amount;
  }
  return { ...writeResources(peak), ...resources?.[side] };
}
