/**
 * The id of an assignment from the page is a digest of the files that learners get. So a result can
 * carry those files, and a teacher who lacks them can trust that nobody has changed them.
 */
import { parse } from 'yaml';
import { bytesOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';
import { isObject } from '../../lib/json.ts';
import type { LessonPack } from '../pack.ts';
import { wordsFiles } from '../read/languages.ts';

/** @param yaml the text of `lesson.yaml`, whose own `id` does not matter. */
export function assignmentIdOf(yaml: string, words: string): string {
  const { format: _format, id: _id, ...lesson } = parse(yaml) as Record<string, unknown>;
  return `assignment-${hexDigest(bytesOf(JSON.stringify([lesson, words]))).slice(0, 12)}`;
}

/** Far more than the page writes. A longer text could take hours to parse. */
const maxCarriedLength = 2 ** 20;

/** Returns the text of a pack with the assignment that a result carries, unless its files have another id. */
export function carriedPack(resultText: string, id: string): string | undefined {
  try {
    const { assignment } = JSON.parse(resultText) as { assignment?: unknown };
    const given = isObject(assignment) ? assignment : {};
    const yamlPath = `${id}/lesson.yaml`;
    const paths = Object.values(wordsFiles).map((file) => `${id}/${file}`);
    const wordsPath = paths.find((path) => path in given) ?? '';
    const [yaml, words] = [given[yamlPath], given[wordsPath]];
    if (typeof yaml !== 'string' || typeof words !== 'string') return undefined;
    if (yaml.length > maxCarriedLength || assignmentIdOf(yaml, words) !== id) return undefined;
    const files = { [yamlPath]: yaml, [wordsPath]: words };
    const pack: LessonPack = { format: 'kubarium-lessons', version: 1, lessons: [id], files };
    return JSON.stringify(pack);
  } catch {
    // It is not JSON, or not YAML.
    return undefined;
  }
}
