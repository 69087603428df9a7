/** Prints values as MongoDB's shells do. An ObjectId is `{ $oid }` and a date is `{ $date }`, as in Extended JSON. */
import { isList, isObject, type Json } from '../../lib/json.ts';

/** Returns the constructor and the text of an ObjectId or a date. */
function typedValue(value: unknown): readonly [type: string, text: string] | undefined {
  if (!isObject(value)) return undefined;
  if (typeof value['$oid'] === 'string') return ['ObjectId', value['$oid']];
  return typeof value['$date'] === 'string' ? ['ISODate', value['$date']] : undefined;
}

export const stringify = (value: Json, indent: number): string =>
  JSON.stringify(value, (_, one: unknown) => typedValue(one)?.[1] ?? one, indent);

function quote(text: string, isLegacy: boolean): string {
  const json = JSON.stringify(text);
  return isLegacy || text.includes("'") ? json : `'${json.slice(1, -1).replaceAll('\\"', '"')}'`;
}

/** @param width the longest object or array that stays on one line. */
export function formatValue(value: Json, isLegacy: boolean, width = 72): string {
  if (typeof value === 'string') return quote(value, isLegacy);
  if (typeof value !== 'object' || value === null) return String(value);
  const typed = typedValue(value);
  if (typed !== undefined) return `${typed[0]}(${quote(typed[1], isLegacy)})`;
  const label = (key: string): string =>
    isLegacy ? `${quote(key, true)} : ` : `${/^[a-z_]\w*$/i.test(key) ? key : quote(key, false)}: `;
  const parts = Object.entries(value).map(
    ([key, one]) => (isList(value) ? '' : label(key)) + formatValue(one ?? null, isLegacy, width),
  );
  const [open, close] = isList(value) ? '[]' : '{}';
  if (parts.length === 0) return `${open}${isLegacy ? ' ' : ''}${close}`;
  const line = `${open} ${parts.join(', ')} ${close}`;
  if (line.length <= width && !line.includes('\n')) return line;
  return `${open}\n${parts.join(',\n').replaceAll(/^/gm, isLegacy ? '\t' : '  ')}\n${close}`;
}
