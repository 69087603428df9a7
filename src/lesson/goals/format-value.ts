/** Formats the values of expressions as short strings that need no translation. */

/** The placeholder for a missing value. */
export const noValue = '–';
/** Longer lists are truncated. */
const maxItems = 3;

/** @param maxLength the length at which a string is truncated. */
export function formatValue(value: unknown, maxLength = 60): string {
  if (value === undefined || value === null || value === '') return noValue;
  if (typeof value !== 'object')
    return truncate(String(value as string | number | bigint | boolean), maxLength);
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) {
    const items = (value as readonly unknown[])
      .slice(0, maxItems)
      .map((item) => formatValue(item, maxLength));
    if (value.length > maxItems) items.push('…');
    return items.length === 0 ? noValue : items.join(', ');
  }
  return nameOf(value) ?? truncate(formatMap(value), maxLength);
}

/** Returns the name of an API object. */
const nameOf = (value: object): string | undefined =>
  (value as { readonly metadata?: { readonly name?: string } }).metadata?.name;

/** Formats a map as `app=web, tier=front`. Nested maps appear as `…`. */
const formatMap = (map: object): string =>
  Object.entries(map)
    .map(([key, value]) => `${key}=${typeof value === 'object' ? '…' : String(value)}`)
    .join(', ') || noValue;

const truncate = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
