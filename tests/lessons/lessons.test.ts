/** One test for each lesson, challenge, exam, task and drill: it passes `kubarium lesson check` (lessons/FORMAT.md). */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, it } from 'vitest';
import type { TimedVerdict } from '../../src/cli/lesson/timed-check.ts';
import { contentsOf } from '../../src/cli/lesson/folder.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';
import type { CheckTask } from '../../src/cli/lesson/thread.ts';
import { formatProblem } from '../../src/lesson/read/index.ts';
import { isRewriting } from '../rewriting.ts';
import { isUnchangedSinceFullCheck, recordFullCheck } from './checked-lessons.ts';

/**
 * Each thread of the checker compiles the whole simulation again, which is costly. The lessons are
 * less than half of Vitest's work, so they get half of the cores, and other files get the rest.
 */
const threadCount = Math.max(1, Math.floor(availableParallelism() / 2));

const { lessons, broken } = contentsOf('lessons');
const ids = [...lessons, ...broken, ...practiceIn('lessons')];

// This rebuilds dist-node if it is out of date.
beforeAll(async () => {
  await promisify(execFile)(process.execPath, ['bin/kubarium.js', 'lesson', 'check', '--help']);
});

for (let number = 0; number < threadCount; number++) {
  describe.concurrent('lesson check', () => {
    /** The thread of the built checker, which is faster than the source and caches its results. */
    let thread: Worker | undefined;
    afterAll(async () => void (await thread?.terminate()));

    it.for(ids.filter((_, index) => index % threadCount === number))(
      '%s has no problems',
      { timeout: 600_000, concurrent: false },
      async (id, { expect, onTestFinished }) => {
        const isRecorded = !broken.includes(id) && !id.startsWith('exams/');
        const hasMutants = !isRecorded || isRewriting() || !isUnchangedSinceFullCheck(id);
        // All plays together are a gigabyte of JSON. One challenge is enough to try writing them.
        const usesCache =
          id === broken[0] || existsSync(`node_modules/.kubarium/lessons/${id}.json.gz`);

        const worker = thread ?? new Worker('./dist-node/lesson-thread.js', { execArgv: [] });
        // A thread that has crashed or is still busy must not answer the next test.
        thread = undefined;
        onTestFinished(async () => void (thread === worker || (await worker.terminate())));
        const options = { seeds: 0, hasMutants, usesCache };
        worker.postMessage({ folder: 'lessons', id, options } satisfies CheckTask);
        const [{ problems }] = (await once(worker, 'message')) as [TimedVerdict];
        thread = worker;

        const lines = problems.map(
          (each) => `${each.gate ?? 'G1'} ${formatProblem(each, 'lessons/')}`,
        );
        expect(lines, `npx kubarium lesson check ${id}`).toEqual([]);
        if (isRecorded && isRewriting()) recordFullCheck(id);
      },
    );
  });
}
