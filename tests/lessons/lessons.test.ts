/** One test for each lesson, challenge, exam, task and drill: it passes `kubarium lesson check` (lessons/FORMAT.md). */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { afterAll, describe, it } from 'vitest';
import { contentsOf } from '../../src/cli/lesson/folder.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';
import { formatProblem } from '../../src/lesson/read/index.ts';
import { isRewriting } from '../rewriting.ts';
import { isUnchangedSinceFullCheck, recordFullCheck } from './checked-lessons.ts';
import { type Checker, startInChromium, startWithCache } from './checkers.ts';

/**
 * Each checker compiles the whole simulation again, which is costly. The lessons are less than half
 * of Vitest's work, so they get half of the cores, and other files get the rest.
 */
const groupCount = Math.max(1, Math.floor(availableParallelism() / 2));

const { lessons, broken } = contentsOf('lessons');
const ids = [...lessons, ...broken, ...practiceIn('lessons')];

for (let number = 0; number < groupCount; number++) {
  describe.concurrent('lesson check', () => {
    /** The checkers that are ready for the next test, by the function that started them. */
    const idle = new Map<() => Promise<Checker>, Checker>();
    afterAll(() => Promise.all([...idle.values()].map((checker) => checker.close())));

    it.for(ids.filter((_, index) => index % groupCount === number))(
      '%s has no problems',
      { timeout: 600_000, concurrent: false },
      async (id, { expect, onTestFinished }) => {
        const isRecorded = !broken.includes(id) && !id.startsWith('exams/');
        const hasMutants = !isRecorded || isRewriting() || !isUnchangedSinceFullCheck(id);
        // All plays together are a gigabyte of JSON. One challenge is enough to try writing them.
        const usesCache =
          id === broken[0] || existsSync(`node_modules/.kubarium/lessons/${id}.json.gz`);

        const start = usesCache ? startWithCache : startInChromium;
        const checker = idle.get(start) ?? (await start());
        // A checker that has crashed or is still busy must not answer the next test.
        idle.delete(start);
        onTestFinished(async () => void (idle.has(start) || (await checker.close())));
        const { problems } = await checker.check(id, hasMutants);
        idle.set(start, checker);

        const lines = problems.map(
          (each) => `${each.gate ?? 'G1'} ${formatProblem(each, 'lessons/')}`,
        );
        expect(lines, `npx kubarium lesson check ${id}`).toEqual([]);
        if (isRecorded && isRewriting()) recordFullCheck(id);
      },
    );
  });
}
