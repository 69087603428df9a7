/** Work that the director does in idle time changes no result. */
import { afterEach, expect, test, vi } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { HistoryRecorder } from '../../src/worker/engine.ts';
import type { LessonStart } from '../../src/worker/protocol.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const read = readerOf('lessons');
afterEach(() => void vi.restoreAllMocks());

function startOf(id: string): LessonStart {
  const { lesson } = valueOf(readLesson(read, id));
  return { lesson, world: lesson.world.name, seed: lesson.world.seed };
}

/** Returns a paused page that has worked on a lesson for some frames, or until it was prepared. */
async function preparing(start: LessonStart, frames = Infinity): Promise<DirectorHarness> {
  const page = new DirectorHarness();
  const { director } = page;
  await director.open({ world: 'bare' });
  await director.pause();
  await page.pass(32);
  const before = [await director.export(), page.updates.length];
  page.costMs = 0.05;
  await director.prepare(structuredClone(start));
  for (let i = 0; i < frames && !(await director.stats())['prepared']; i++) await page.pass(16);
  page.costMs = 0;
  expect([await director.export(), page.updates.length]).toEqual(before);
  return page;
}

/** Opens a lesson. Returns its session with its hash and its marks, and what the page shows. */
async function outcomeOf(page: DirectorHarness, start: LessonStart) {
  await page.director.setPace(10, 0);
  await page.director.open(start);
  const counted = await page.director.exportCounted();
  expect(counted.session.record?.mark?.hash).toBeDefined();
  return { counted, shown: await page.snapshot(), playback: page.playback };
}

test.each(['one-too-many', 'incident-1-1-42'])('%s opens the same when prepared', async (id) => {
  const start = startOf(id);
  const expected = await outcomeOf(new DirectorHarness(), start);
  const halfway = await preparing(start, 5);
  expect(await halfway.director.stats()).toMatchObject({ prepared: 0 });
  expect(await outcomeOf(halfway, start)).toEqual(expected);

  const page = await preparing(start);
  const played = vi.spyOn(HistoryRecorder.prototype, 'take');
  expect(await outcomeOf(page, start)).toEqual(expected);
  expect(played.mock.calls.length).toBe(0);
});

test('another seed or setup drops the prepared lesson', async () => {
  const start = startOf('only-a-computer');
  const setup = { apply: [], files: [{ path: 'notes.txt', text: 'changed' }] };
  for (const change of [{ seed: 2 }, { lesson: { ...start.lesson, setup } }]) {
    const page = await preparing(start);
    const other = { ...start, ...change };
    expect(await outcomeOf(page, other)).toEqual(await outcomeOf(new DirectorHarness(), other));
    expect(await page.director.stats()).toMatchObject({ prepared: 0 });
  }
});

test('a later opening replaces one that is still being prepared', async () => {
  const start = startOf('one-too-many');
  const { director } = await preparing(start, 1);
  await Promise.all([director.open(start), director.open({ world: 'bare' })]);
  const { inputs, lesson } = await director.export();
  expect({ inputs, lesson }).toEqual({ inputs: [], lesson: undefined });
});

test('a step restarts from a checkpoint at its start', async () => {
  const page = new DirectorHarness();
  const { director } = page;
  const start = startOf('one-too-many');
  await director.open(start);
  await director.setPace(100);
  await page.pass(400);
  await director.move({ do: 'begin', step: start.lesson.steps[1]?.id ?? '' });
  const begun = await director.export();
  await director.act({ type: 'line', terminal: 'console', text: 'kubectl delete pods --all' });
  page.enableCheckpoints();
  await page.pass(50);
  const played = vi.spyOn(HistoryRecorder.prototype, 'take');
  await director.restartStep();
  expect(played.mock.calls.length).toBe(0);
  expect((await director.export()).record?.mark).toEqual(begun.record?.mark);
});
