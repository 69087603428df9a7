/** The generic describer, for kinds without their own: prints every field under its name. */
import type { ObjectMeta } from '../../../api/object.ts';
import { goPlain } from '../../../lib/go/text.ts';
import { type Json, isObject } from '../../../lib/json.ts';
import { type Describer, eventsOf } from './describer.ts';
import { writeEvents } from './events.ts';
import { labelsAndAnnotations, nameAndNamespace, sortedEntries } from './metadata.ts';
import { type Rows, writeRows } from './rows.ts';
import type { DescribeWriter } from './writer.ts';

const skipped = new Set([
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
]);

export const describeGeneric: Describer = function* (w, subject) {
  const metadata = subject.object['metadata'] as unknown as ObjectMeta;
  const events = yield* eventsOf(subject);
  writeRows(w, [
    nameAndNamespace(metadata),
    labelsAndAnnotations(metadata),
    jsonRows(w, subject.object, ''),
  ]);
  writeEvents(w, events);
};

/** Lays out a map as fields, and any other value as a line. */
function jsonRows(w: DescribeWriter, json: Json, path: string): Rows {
  if (!isObject(json)) return goPlain(json);
  return sortedEntries(json).map(([key, value]) => {
    const at = `${path}.${key}`;
    if (value === undefined || skipped.has(at)) return undefined;
    const items = isObject(value) ? [value] : value;
    return {
      [titleOf(w, key)]: Array.isArray(items)
        ? items.map((item) => jsonRows(w, item, at))
        : goPlain(value),
    };
  });
}

const acronyms = ['API', 'URL', 'UID', 'OSB', 'GUID'];
const words = /-|[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;
const wordsWithAcronyms = /[A-Z]{3,}[a-z]+|-|[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;

/** Turns a key such as `apiVersion` into `API Version`. */
function titleOf(w: DescribeWriter, key: string): string {
  if (/[^\p{L}-]/u.test(key)) return key;
  const keepsAcronyms = w.has('describeKeepsAcronyms');
  const lowers = !keepsAcronyms && w.has('describeLowersAcronyms');
  const capitalize = (word: string): string =>
    acronyms.includes(word.toUpperCase())
      ? word.toUpperCase()
      : word.charAt(0).toUpperCase() + (lowers ? word.slice(1).toLowerCase() : word.slice(1));
  return (key.match(keepsAcronyms ? wordsWithAcronyms : words) ?? [key]).map(capitalize).join(' ');
}
