/** Validates the saved state in an untrusted session. */
import { isObject } from '../lib/json.ts';
import { revisionOf } from '../lib/corrections.ts';
import type { RecordedChoices } from '../kernel/index.ts';
import { areFileAttributes } from '../lib/file-attributes.ts';

const areTexts = (value: unknown): boolean =>
  isObject(value) && Object.values(value).every((text) => typeof text === 'string');

const isBook = (value: unknown): boolean =>
  areTexts(value) && Number.isInteger(revisionOf(value as RecordedChoices));

const areTimes = (value: unknown): boolean => Array.isArray(value) && value.every(Number.isFinite);

const areWorkloads = (value: unknown): boolean =>
  isObject(value) &&
  Object.values(value).every(
    (group) => isObject(group) && [group['ready'], group['restarts']].every(Number.isInteger),
  );

const arePairs = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every(
    (pair) => Array.isArray(pair) && typeof pair[0] === 'string' && typeof pair[1] === 'string',
  );

const areDigests = (value: unknown): boolean =>
  value === undefined || (isObject(value) && arePairs(value['edits']) && arePairs(value['files']));

const isObjectRecord = (value: unknown): boolean =>
  isObject(value) &&
  typeof value['kind'] === 'string' &&
  (value['cluster'] === undefined || typeof value['cluster'] === 'string') &&
  isObject(value['metadata']) &&
  typeof value['metadata']['name'] === 'string';

const hasFiles = ({ files, attributes = {}, leftOut }: Record<string, unknown>): boolean =>
  areTexts(files) &&
  isObject(attributes) &&
  Object.values(attributes).every(areFileAttributes) &&
  (leftOut === undefined ||
    (isObject(leftOut) &&
      Number.isInteger(leftOut['count']) &&
      typeof leftOut['largest'] === 'string'));

/** Returns an error message if the `record` or `book` of a session or branch is invalid. */
export function savedStateProblem({ record, book }: Record<string, unknown>): string | undefined {
  if (book !== undefined && !isBook(book)) return '"book" is invalid';
  if (record === undefined) return undefined;
  if (!isObject(record)) return '"record" is invalid';
  const { mark, failed, running = [], outputs = [], ready = {}, end, revision = 0 } = record;
  if (!Number.isInteger(revision)) return '"record" is invalid';
  const isMarked =
    isObject(mark) && Number.isFinite(mark['at']) && typeof mark['hash'] === 'string';
  const areOutputs = Array.isArray(outputs) && outputs.every((each) => typeof each === 'string');
  const isWhole =
    end === undefined ||
    (isObject(end) &&
      Array.isArray(end['objects']) &&
      end['objects'].every(isObjectRecord) &&
      areDigests(end['digests']) &&
      hasFiles(end));
  const isRight =
    isMarked &&
    isBook(record['book']) &&
    areTimes(failed) &&
    areTimes(running) &&
    areOutputs &&
    areWorkloads(ready) &&
    isWhole;
  return isRight ? undefined : '"record" is invalid';
}
