/** Writes simple YAML for configuration files: maps, lists and single-line strings. */
import type { Json, JsonObject } from '../json.ts';
import { scalarOf } from './scalar.ts';

/** @param indentation the indentation of a list under its key. */
export const writeYaml = (value: object, indentation: '' | '  ' = '  '): string =>
  `${lines(value as Json, indentation).join('\n')}\n`;

/** Writes YAML as Go programs do: keys are sorted, and lists are not indented. */
export const writeSortedYaml = (value: object): string =>
  writeYaml(sorted(value as Json) as object, '');

function sorted(value: Json): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sorted((value as JsonObject)[key] as Json)]));
}

function lines(value: Json, indentation: string): readonly string[] {
  if (typeof value !== 'object' || value === null) return [formatScalar(value)];
  if (Array.isArray(value)) {
    if (value.length === 0) return ['[]'];
    return (value as readonly Json[]).flatMap((item) =>
      lines(item, indentation).map((line, i) => `${i === 0 ? '- ' : '  '}${line}`),
    );
  }
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  if (entries.length === 0) return ['{}'];
  return entries.flatMap(([key, inner]) => {
    const below = lines(inner as Json, indentation);
    const isEmpty = below[0] === '[]' || below[0] === '{}';
    if (typeof inner !== 'object' || inner === null || isEmpty)
      return [`${formatScalar(key)}: ${below[0]}`];
    const indent = Array.isArray(inner) ? indentation : '  ';
    return [`${formatScalar(key)}:`, ...below.map((line) => indent + line)];
  });
}

/** Matches what would start a list item, a document or the value of a key. */
const hasIndicator = /^-$|^(?:-|---|\.\.\.)\s|:\s/;

/** Formats a scalar. A string is quoted unless it is unambiguous without quotes. */
function formatScalar(value: Json): string {
  if (typeof value !== 'string') return String(value);
  const isPlain = /^[\w./-](?:[^#\n"]*[^\s:#"])?$/.test(value) && !hasIndicator.test(value);
  return isPlain && scalarOf(value).type === 'str' ? value : JSON.stringify(value);
}
