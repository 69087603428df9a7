/**
 * Converts resource lists to the canonical form that the server returns: `1000m` becomes `1`.
 * Follows apimachinery pkg/api/resource (Quantity) and SetDefaults_ResourceList.
 */
import { formatQuantity, parseQuantity, quantityProblem } from '../quantity.ts';
import { mapField } from './path-copy.ts';

export type ResourceList = Readonly<Record<string, string>>;

const canonicalTexts = new Map<string, string>();

/** Returns the canonical form. The function is pure, so its cache cannot affect determinism. */
export function canonicalQuantity(text: string): string {
  const known = canonicalTexts.get(text);
  if (known !== undefined) return known;
  const canonical = quantityProblem(String(text)) === undefined ? rewrite(String(text)) : text;
  if (canonicalTexts.size < 10_000) canonicalTexts.set(text, canonical);
  return canonical;
}

const milli = 1_000_000n;

/** Rounds up to thousandths, the finest precision that resources have. */
function rewrite(text: string): string {
  const quantity = parseQuantity(text);
  const rest = quantity.nanos % milli;
  if (rest === 0n) return formatQuantity(quantity);
  const nanos = quantity.nanos - rest + (rest > 0n ? milli : -milli);
  return formatQuantity({ ...quantity, nanos });
}

/** Returns the same list if every quantity is already canonical. */
export function canonicalResources<T extends ResourceList>(list: T): T {
  for (const name in list) {
    if (canonicalQuantity(list[name] ?? '0') !== list[name]) return rewritten(list);
  }
  return list;
}

function rewritten<T extends ResourceList>(list: T): T {
  const next: Record<string, string> = {};
  for (const name in list) next[name] = canonicalQuantity(list[name] ?? '0');
  return next as T;
}

interface Requirements {
  readonly limits?: ResourceList;
  readonly requests?: ResourceList;
}

/** Canonicalizes the limits and requests of a container or claim. */
export const canonicalRequirements = <T extends Requirements>(resources: T): T =>
  mapField(mapField(resources, 'limits', canonicalResources), 'requests', canonicalResources);
