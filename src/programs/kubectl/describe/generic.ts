/** The generic describer, for kinds without their own: prints every field under its name. */
import type { ObjectMeta } from '../../../api/object.ts';
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { type Describer, eventsOf } from './describer.ts';
import { writeEvents } from './events.ts';
import { writeAnnotations, writeLabels } from './metadata.ts';
import type { DescribeWriter } from './writer.ts';
import { goPlain } from '../../../lib/go/text.ts';

const skipped = new Set([
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
]);

export const describeGeneric: Describer = function* (w, subject) {
  const { name, namespace, labels, annotations } = subject.object[
    'metadata'
  ] as unknown as ObjectMeta;
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', name);
  w.field(0, 'Namespace', namespace);
  writeLabels(w, 'Labels', labels);
  writeAnnotations(w, 'Annotations', annotations);
  writeContent(w, 0, subject.object, '');
  writeEvents(w, events);
};

// oxlint-disable-next-line max-params -- a walk down a tree
function writeContent(w: DescribeWriter, level: number, content: JsonObject, path: string): void {
  for (const field of Object.keys(content).sort()) {
    const value = content[field];
    const fieldPath = `${path}.${field}`;
    if (value === undefined || skipped.has(fieldPath)) continue;
    if (isList(value)) {
      w.write(level, `${titleOf(w, field)}:\n`);
      for (const item of value) writeItem(w, level + 1, item, fieldPath);
    } else if (value !== null && typeof value === 'object') {
      w.write(level, `${titleOf(w, field)}:\n`);
      writeContent(w, level + 1, value, fieldPath);
    } else w.field(level, titleOf(w, field), goPlain(value));
  }
}

// oxlint-disable-next-line max-params -- a walk down a tree
function writeItem(w: DescribeWriter, level: number, item: Json, path: string): void {
  if (item !== null && typeof item === 'object' && !isList(item))
    writeContent(w, level, item, path);
  else w.write(level, `${goPlain(item)}\n`);
}

const acronyms = ['API', 'URL', 'UID', 'OSB', 'GUID'];

/** `creationTimestamp` → `Creation Timestamp`. */
function titleOf(w: DescribeWriter, field: string): string {
  if (!/^[\p{L}-]+$/u.test(field)) return field;
  const keepsAcronyms = w.has('describeKeepsAcronyms');
  const isLowered = w.has('describeLowersAcronyms') && !keepsAcronyms;
  const word = keepsAcronyms
    ? /[A-Z]{3,}[a-z]+|[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-/g
    : /[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-/g;
  return (field.match(word) ?? [field])
    .map((part) => {
      const upper = part.toUpperCase();
      const rest = (isLowered ? part.toLowerCase() : part).slice(1);
      return acronyms.includes(upper) ? upper : part.charAt(0).toUpperCase() + rest;
    })
    .join(' ');
}
