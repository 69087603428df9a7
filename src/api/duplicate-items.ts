/**
 * Finds duplicate items in keyed lists. Server-side apply rejects them, because field ownership
 * would be ambiguous. Follows sigs.k8s.io/structured-merge-diff typed/validate.go.
 */
import { elementText } from './field-sets.ts';
import { itemElement } from './field-walk.ts';
import type { Json } from '../lib/json.ts';
import { childOf, type Schema } from './schema.ts';

/** Returns a message for each duplicate: `.spec.ports: duplicate entries for key [port=80]`. */
export function duplicateItemErrors(schema: Schema | undefined, value: Json, path = ''): string[] {
  if (schema === undefined || typeof value !== 'object' || value === null) return [];
  if (!Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, inner]) =>
      inner === undefined ? [] : duplicateItemErrors(childOf(schema, key), inner, `${path}.${key}`),
    );
  }
  if (schema.listType !== 'map' && schema.listType !== 'set') return [];
  const seen = new Set<string>();
  return (value as readonly Json[]).flatMap((item) => {
    const element = itemElement(schema, item);
    const place = elementText(element);
    const inner = duplicateItemErrors(schema.item, item, path + place);
    if (!seen.has(element)) {
      seen.add(element);
      return inner;
    }
    return [`${path}: duplicate entries for key ${place}`, ...inner];
  });
}
