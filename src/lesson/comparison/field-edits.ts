/** Lists the edits that turn a learner's object into a solution's. */
import type { ApiObject } from '../../api/object.ts';
import { isList, isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { fieldChanges } from '../goals/functions/changed-fields.ts';
import type { FieldDifference } from './comparison.ts';

type Key = string | number;

export interface FieldEdit {
  readonly keys: readonly Key[];
  readonly actual: Json | undefined;
  readonly wanted: Json | undefined;
}

const maxValueLength = 120;

/** Leaves out the fields that the cluster sets, and other spellings of the same value. */
export const fieldEdits = (own: ApiObject, solved: ApiObject): FieldEdit[] =>
  editsBelow([], asJson(own), asJson(solved)).filter(
    (edit) =>
      edit.keys.join() !== 'metadata,name' && fieldChanges(own, withEdit(own, edit)).length > 0,
  );

const asJson = (object: ApiObject): Json => object as unknown as Json;
const isSame = (a: Json | undefined, b: Json | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

function editsBelow(
  keys: readonly Key[],
  actual: Json | undefined,
  wanted: Json | undefined,
): FieldEdit[] {
  if (isSame(actual, wanted)) return [];
  // Each label is a difference of its own, also if it is the only one.
  const empty = /^metadata,(labels|annotations)$/.test(keys.join()) ? {} : undefined;
  const [one = empty, other = empty] = [actual, wanted];
  if (isObject(one) && isObject(other))
    return Object.keys({ ...one, ...other }).flatMap((key) =>
      editsBelow([...keys, key], one[key], other[key]),
    );
  const partners = isList(one) && isList(other) ? pairItems(one, other) : undefined;
  if (partners === undefined || !isList(one)) return [{ keys, actual, wanted }];
  return one.flatMap((item, index) => editsBelow([...keys, index], item, partners[index]));
}

/** Returns the most similar wanted item for each item, if both lists have the same number of maps. */
function pairItems(own: readonly Json[], wanted: readonly Json[]): Json[] | undefined {
  if (own.length !== wanted.length || ![...own, ...wanted].every(isObject)) return undefined;
  const pairs = own
    .flatMap((item, index) => wanted.map((partner) => ({ index, partner, item })))
    .map((pair) => ({ ...pair, distance: distanceOf(pair.item, pair.partner) }))
    .sort((a, b) => a.distance - b.distance);
  const partners: Json[] = [];
  for (const { index, partner } of pairs)
    if (partners[index] === undefined && !partners.includes(partner)) partners[index] = partner;
  return partners;
}

/** Counts the differences of two items. One near their top, such as a name, weighs more. */
const distanceOf = (item: Json, partner: Json): number =>
  editsBelow([], item, partner).reduce((sum, { keys }) => sum + 1 / keys.length, 0);

export const withEdit = (object: ApiObject, { keys, wanted }: FieldEdit): ApiObject =>
  withValue(asJson(object), keys, wanted) as unknown as ApiObject;

function withValue(
  within: Json | undefined,
  [key, ...rest]: readonly Key[],
  value: Json | undefined,
): Json | undefined {
  if (key === undefined) return value;
  if (isList(within) && typeof key === 'number')
    return within.with(key, withValue(within[key], rest, value) ?? null);
  const { [key]: old, ...others } = isObject(within) ? within : ({} as JsonObject);
  const inner = withValue(old, rest, value);
  return inner === undefined ? others : { ...others, [key]: inner };
}

/** Describes an edit. Two lists are reduced to the items that the other lacks. */
export function describeEdit({ keys, actual, wanted }: FieldEdit, kind: string): FieldDifference {
  const path = keys
    .map((key) => (typeof key === 'number' || /[./]/.test(key) ? `[${key}]` : `.${key}`))
    .join('')
    .slice(1);
  if (kind === 'Secret' && keys[0] === 'data')
    return { path, actual: undefined, wanted: undefined };
  const pointer = keys.map((key) => `/${String(key).replaceAll('/', '~1')}`).join('');
  const op = wanted === undefined ? 'remove' : actual === undefined ? 'add' : 'replace';
  const patch = { op, path: pointer, ...(wanted !== undefined && { value: wanted }) } as const;
  const whole = { path, actual: show(actual), wanted: show(wanted), patch };
  if (!isList(actual) || !isList(wanted)) return whole;
  const [own, other] = [without(actual, wanted), without(wanted, actual)];
  // The lists may differ only in their order.
  if (own.length + other.length === 0) return whole;
  const [mine, theirs] = [own, other].map((items) => (items.length > 0 ? show(items) : undefined));
  const surplus = other.length === 0 ? actual.findIndex((item) => own.includes(item)) : -1;
  return {
    ...{ path, actual: mine, wanted: theirs },
    patch: surplus < 0 ? patch : { op: 'remove', path: `${pointer}/${surplus}` },
  };
}

const without = (items: readonly Json[], others: readonly Json[]): Json[] =>
  items.filter((item) => !others.some((other) => isSame(item, other)));

function show(value: Json | undefined): string | undefined {
  const text = value === undefined ? undefined : flowYaml(value);
  return text && text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}

function flowYaml(value: Json): string {
  if (isList(value)) return `[${value.map(flowYaml).join(', ')}]`;
  if (!isObject(value)) return String(value) || '""';
  const fields = Object.entries(value).map(([key, each]) => `${key}: ${flowYaml(each ?? null)}`);
  return `{${fields.join(', ')}}`;
}
