/** Compares and prints the values in a finding. */
import { Quantity } from '../../../api/cel/library-quantity.ts';
import type { ApiObject } from '../../../api/object.ts';
import { formatQuantity } from '../../../api/quantity.ts';

const maxLength = 400;
/** The characters that two long texts keep before their first difference. */
const shownBefore = 30;

type Fields = Readonly<Record<string, unknown>>;

export const isMap = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date);

/** Returns a text as it is, and anything else as YAML on one line, without empty fields. */
export function printValue(value: unknown): string {
  const text = (Array.isArray(value) ? printItems(value) : print(value)).trim();
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

const printItems = (items: readonly unknown[]): string =>
  items.length === 1 && Array.isArray(items[0])
    ? printItems(items[0])
    : items.map(print).join(', ');

function print(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (value instanceof Quantity) return formatQuantity(value.amount);
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.length === 0 ? '' : `[${value.map(print).join(', ')}]`;
  if (!isMap(value)) return String(value as string | number | bigint | boolean);
  const { name } = (value['metadata'] ?? {}) as { readonly name?: string };
  const fields = Object.entries(value).flatMap(([key, each]) => {
    const text = print(each);
    return text === '' ? [] : `${key}: ${text}`;
  });
  return name || (fields.length === 0 ? '' : `{${fields.join(', ')}}`);
}

/** Returns two unequal values, as JSON if they would be printed alike: as with a null, a blank or `"1"`. */
export function distinguish(actual: unknown, want: unknown): readonly [unknown, unknown] {
  if (printValue(actual) !== printValue(want)) return [actual, want];
  const [one = '', other = ''] = [actual, want].map((value) =>
    JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? Number(each) : each)),
  );
  if (one === other) return [actual, want];
  const differsAt = one.split('').findIndex((sign, index) => sign !== other[index]);
  const from = (differsAt < 0 ? one.length : differsAt) - shownBefore;
  return from > 0 ? [`…${one.slice(from)}`, `…${other.slice(from)}`] : [one, other];
}

export interface Difference {
  /** The keys that lead to it. */
  readonly path: readonly string[];
  readonly actual: unknown;
  readonly want: unknown;
}

/** Descends into two maps, or equally long lists of maps, to their first difference. */
export function firstDifference(actual: unknown, want: unknown): Difference {
  const areAlike = Array.isArray(actual)
    ? Array.isArray(want) && actual.length === want.length && actual.every(isMap)
    : isMap(actual) && isMap(want);
  const [one, other] = [actual, want] as [Fields, Fields];
  const keys = areAlike ? Object.keys({ ...other, ...one }) : [];
  const key = keys.find((each) => print(one[each]) !== print(other[each]));
  if (key === undefined) return { path: [], actual, want };
  const inner = firstDifference(one[key], other[key]);
  return Array.isArray(actual) ? inner : { ...inner, path: [key, ...inner.path] };
}

/** Returns a value if it is an API object or a manifest. */
export const objectIn = (value: unknown): ApiObject | undefined =>
  isMap(value) && isMap(value['metadata']) ? (value as unknown as ApiObject) : undefined;
