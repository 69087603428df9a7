/**
 * Exact arithmetic on resource lists, for quotas and limits. Each amount keeps the suffix format
 * that it was written in. Follows apiserver pkg/quota/v1/resources.go.
 */
import {
  type Quantity,
  addQuantities,
  compareQuantities,
  formatQuantity,
  parseQuantity,
  subtractQuantities,
} from '../quantity.ts';

/** A resource list as stored in objects: name → quantity string. */
export type ResourceTexts = Readonly<Record<string, string>>;
/** Name → exact amount. */
export type Resources = Readonly<Record<string, Quantity>>;

export const noResources: Resources = Object.freeze({});

export function readResources(texts: ResourceTexts | undefined): Resources {
  const result: Record<string, Quantity> = {};
  for (const name in texts) result[name] = parseQuantity(texts[name] ?? '0');
  return result;
}

/** Formats each amount canonically, sorted by name. */
export function writeResources(list: Resources): Record<string, string> {
  const result: Record<string, string> = {};
  for (const name of Object.keys(list).sort()) {
    result[name] = formatQuantity(list[name] as Quantity);
  }
  return result;
}

/** Adds two lists. Resources that are in only one list are kept. */
export function addResources(a: Resources, b: Resources): Resources {
  const result: Record<string, Quantity> = { ...a };
  for (const name in b) {
    const before = a[name];
    result[name] =
      before === undefined ? (b[name] as Quantity) : addQuantities(before, b[name] as Quantity);
  }
  return result;
}

/** Subtracts `b` from `a`, clamping each amount at zero. */
export function subtractResources(a: Resources, b: Resources): Resources {
  const result: Record<string, Quantity> = {};
  for (const name in a) {
    const less = subtractQuantities(
      a[name] as Quantity,
      b[name] ?? { nanos: 0n, format: 'DecimalSI' },
    );
    result[name] = less.nanos < 0n ? { ...less, nanos: 0n } : less;
  }
  return result;
}

/** Keeps only the resources in `names`. */
export function maskResources(list: Resources, names: readonly string[]): Resources {
  const result: Record<string, Quantity> = {};
  for (const name of names) {
    const amount = list[name];
    if (amount !== undefined) result[name] = amount;
  }
  return result;
}

export function withoutZeros(list: Resources): Resources {
  return maskResources(
    list,
    Object.keys(list).filter((name) => list[name]?.nanos !== 0n),
  );
}

export const namesOf = (list: Resources | ResourceTexts | undefined): readonly string[] =>
  Object.keys(list ?? {}).sort();

/** Returns the resources in `list` that exceed `bounds`. Those without a bound never do. */
export const exceeding = (list: Resources, bounds: Resources): readonly string[] =>
  namesOf(list).filter((name) => {
    const bound = bounds[name];
    return bound !== undefined && compareQuantities(list[name] as Quantity, bound) > 0;
  });

/** Whether both lists have the same resources and amounts, ignoring format. */
export function areEqual(a: Resources, b: Resources): boolean {
  const names = Object.keys(a);
  if (names.length !== Object.keys(b).length) return false;
  return names.every((name) => b[name] !== undefined && b[name].nanos === a[name]?.nanos);
}

/** `limits.cpu=2,pods=1`. */
export const resourcesText = (list: Resources): string =>
  namesOf(list)
    .map((name) => `${name}=${formatQuantity(list[name] as Quantity)}`)
    .join(',');
