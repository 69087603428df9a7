/** Measures how fast lessons are checked, and how many words come before the first action. */
import { timedCheck } from '../lesson/timed-check.ts';
import { contentsOf, readerOf } from '../lesson/folder.ts';
import { textBeforeFirstAction } from '../../lesson/check/wording.ts';
import { readLesson } from '../../lesson/read/index.ts';
import { type Measurement, median } from './measure.ts';

const folder = 'lessons';
const options = { seeds: 0, hasMutants: true, usesCache: false };

/** Checks all lessons in sequence, on one core and without the cache. */
export async function measureLessonChecks(bareMs: number): Promise<readonly Measurement[]> {
  const read = readerOf(folder);
  const { lessons } = contentsOf(folder);
  const durations: number[] = [];
  for (const id of lessons) durations.push((await timedCheck(folder, id, options)).seconds);
  const seconds = median(durations);
  const words = lessons.flatMap((id) => {
    const { value } = readLesson(read, id);
    return value === undefined ? [] : [textBeforeFirstAction(value, 'en')];
  });
  return [
    {
      ...{ name: 'lessons checked', value: 1 / seconds, unit: '/s' },
      bareSteps: (seconds * 1_000) / bareMs,
    },
    {
      ...{ name: 'words before the first action', value: median(words), unit: 'words' },
      ...{ aim: '<= 120', bareSteps: 0 },
    },
  ];
}
