import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LearnerWork } from './learner-work.ts';

const fileOf = (solved: number, keys = {}): Buffer =>
  Buffer.from(JSON.stringify({ result: { reached: 'abcdef'.split('', solved), ...keys } }));

test.each([
  [2, 2, [2, 4]],
  [2, 3, [3, 6]],
  [3, 4, [3, 4]],
  [4, 5, [4, 4]],
  [4, 6, [6, 6]],
])('after %i of 4 steps and then %i of 6, the mark is %j', async (before, after, mark) => {
  const folder = mkdtempSync(join(tmpdir(), 'learner-work-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const work = new LearnerWork(folder);
  const [older, newer] = [fileOf(before), fileOf(after, { edition: 2, stepCounts: [4, 6] })];
  await work.store('sessions', 'lesson', older);
  await work.store('sessions', 'lesson', newer);
  await work.store('best', 'lesson', newer);
  for (const each of [work, new LearnerWork(folder)]) {
    expect([each.solvedIn('lesson'), each.stepsIn('lesson')]).toEqual(mark);
    expect(await each.read('best', 'lesson')).toEqual(mark[1] === 4 ? older : newer);
  }
});

test('points without a solved step outlast a new, empty attempt', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'learner-work-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const work = new LearnerWork(folder);
  const [partial, empty] = [4, 0].map((points) =>
    fileOf(0, { grade: { points, maxPoints: 5, earned: [] } }),
  );
  await work.store('sessions', 'lesson', partial);
  await work.store('sessions', 'lesson', empty);
  expect(await work.read('best', 'lesson')).toEqual(partial);
  expect(work.inventory.lessons).toEqual({ lesson: 4 });
});
