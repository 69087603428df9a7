/**
 * Items that stand twice in a list whose items have keys. An applied configuration may have none: whose
 * would they be? Follows sigs.k8s.io/structured-merge-diff typed/validate.go.
 */
import { elementText } from './field-sets.ts';
import { itemElement } from './field-walk.ts';
import type { Json } from '../lib/json.ts';
import { childOf, type Schema } from './schema.ts';

/** A sentence for each, with its path: `.spec.ports: duplicate entries for key [port=80]`. */
export function repeatedItems(schema: Schema | undefined, value: Json, path = ''): string[] {
  if (schema === undefined || typeof value !== 'object' || value === null) return [];
  if (!Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, inner]) =>
      inner === undefined ? [] : repeatedItems(childOf(schema, key), inner, `${path}.${key}`),
    );
  }
  if (schema.listType !== 'map' && schema.listType !== 'set') return [];
  const seen = new Set<string>();
  return (value as readonly Json[]).flatMap((item) => {
    const element = itemElement(schema, item);
    const place = elementText(element);
    const inner = repeatedItems(schema.item, item, path + place);
    if (!seen.has(element)) {
      seen.add(element);
      return inner;
    }
    return [`${path}: duplicate entries for key ${place}`, ...inner];
  });
}
