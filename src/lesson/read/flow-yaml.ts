/** Writes YAML on one line, in a form that does not depend on its comments, quotes or layout. */
import { type Document, isAlias, isMap, isScalar, isSeq, type Scalar } from 'yaml';

export function flowText(text: string): string {
  if (/^(?!(true|false|null)$)[a-z][a-z\d./-]*$/i.test(text)) return text;
  return /[\0-\x1f]/.test(text) ? JSON.stringify(text) : `'${text.replaceAll("'", "''")}'`;
}

/** @param entries each key with the YAML of its value. */
export const flowMap = (entries: readonly (readonly [string, string])[]): string =>
  `{${entries.map(([key, value]) => `${flowText(key)}: ${value}`).join(', ')}}`;

/** @param parents the nodes around it. An alias of one of those is written as null. */
export function flowNode(
  given: unknown,
  document: Document,
  parents: readonly unknown[] = [],
): string {
  const node = isAlias(given) ? given.resolve(document) : given;
  if (parents.includes(node)) return 'null';
  const inner = (child: unknown): string => flowNode(child, document, [...parents, node]);
  if (isSeq(node)) return `[${node.items.map(inner).join(', ')}]`;
  if (isMap(node))
    return `{${node.items.map(({ key, value }) => `${inner(key)}: ${inner(value)}`).join(', ')}}`;
  return isScalar(node) ? flowScalar(node) : 'null';
}

function flowScalar({ value, source, type }: Scalar): string {
  // `1.30` may be read as a text, so it keeps its spelling.
  if (typeof value !== 'string') return source || String(value);
  // A task's `__count__` becomes a number only without quotes.
  const isPlaceholder = type === 'PLAIN' && value.includes('__') && /^[\w.+-]+$/.test(value);
  return isPlaceholder ? value : flowText(value);
}
