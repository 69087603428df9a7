/** Finds the lesson packs among the files of `lesson results`. */
import { readFileSync, statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { LessonSource } from '../../lesson/read/index.ts';
import { readPack } from '../../lesson/pack.ts';
import { UsageError } from '../command.ts';
import { oneLine } from '../../lesson/results/result-row.ts';

const maxPackBytes = 16 * 2 ** 20;

/** Returns the lessons of the valid packs by id, and the other files. */
export function separatePacks(paths: readonly string[]) {
  const packed = new Map<string, { readonly file: string; readonly source: LessonSource }>();
  const files = paths.filter((file) => {
    const lessons = lessonsIn(file);
    for (const source of lessons) {
      const { lesson } = source;
      const other = packed.get(lesson.id);
      // One of them may be a learner's easier copy.
      if (other !== undefined && !isDeepStrictEqual(other.source.lesson, lesson)) {
        const both = oneLine(`${other.file} and ${file}`);
        throw new UsageError(`${both} have different versions of "${lesson.id}": give only one`, 1);
      }
      packed.set(lesson.id, { file, source });
    }
    return lessons.length === 0;
  });
  return { packed, files };
}

function lessonsIn(file: string): readonly LessonSource[] {
  try {
    const stats = statSync(file);
    const text = stats.isFile() && stats.size <= maxPackBytes ? readFileSync(file, 'utf8') : '';
    const contents = text.includes('"kubarium-lessons"') ? readPack(text) : { lessons: [] };
    return 'lessons' in contents ? contents.lessons : [];
  } catch {
    // The file gets a row with the reason.
    return [];
  }
}
