/** An incident as the page plays it, and the verification of its result. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import type { Lesson } from '../../src/lesson/lesson.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { goalEditionsOf } from '../../src/lesson/results/editions.ts';
import { isIncidentIntact } from '../../src/lesson/results/incident-session.ts';
import { parseSession, type SessionFile } from '../../src/session/session-file.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const read = readerOf('lessons');
const lessonOf = (id: string): Lesson => valueOf(readLesson(read, id)).lesson;
const id = 'incident-1-1-42';

test('an incident hides its setup and its report, and runs in real time', async () => {
  const page = new DirectorHarness();
  const { director } = page;
  await director.setPace(100);
  await director.open({ lesson: lessonOf(id) });
  await director.seek(0);
  const { now, ticks, lesson } = await page.snapshot();
  expect(now).toBe(lesson?.steps[0]?.begunAt);
  expect(ticks).toEqual([]);
  await director.play();
  await page.pass(5_000);
  expect((page.now - now) / 1000).toBeCloseTo(5, 0);
  expect(page.playback.canUndo).toBe(false);
  expect(await director.incidentReport()).toBeUndefined();

  const commands = [
    { text: 'kubectl get pods', isChange: false },
    { text: 'kubectl scale deployment web --replicas=3', isChange: true },
    { text: 'kubectl delete pod missing', isChange: false },
    { text: 'ssh worker-1 systemctl status kubelet', isChange: false },
    { text: 'ssh worker-1 sudo systemctl restart kubelet', isChange: true },
  ];
  for (const { text } of commands) {
    await director.act({ type: 'line', terminal: 'console', text });
    await page.pass(2_000);
  }
  const session = (await director.export()) as SessionFile;
  expect(goalEditionsOf(session)).toEqual({ repair: 2 });
  expect(isIncidentIntact(session, lessonOf(id))).toBe(true);
  await director.move({ do: 'give-up' });
  const report = await director.incidentReport();
  expect(report).toMatchObject({ isGivenUp: true, recoveredAt: undefined, actions: commands });
  expect(report?.failed).toBeGreaterThan(0);
  expect(report?.failures).toMatchObject([{ count: report?.failed, first: { path: '/checkout' } }]);

  await director.seek(now + 1_000);
  await director.act({ type: 'line', terminal: 'console', text: 'kubectl get nodes' });
  await page.pass(500);
  expect(await director.incidentReport()).toMatchObject({
    isGivenUp: true,
    actions: [{ text: 'kubectl get nodes' }],
  });
});

test('the chart, the narration and the report count one outage alike', async () => {
  const page = new DirectorHarness();
  const { director } = page;
  const saved = parseSession(
    readFileSync('tests/fixtures/incident-result.json', 'utf8'),
  ) as SessionFile;
  await director.open({ session: saved, lesson: lessonOf(id) });
  const { traffic, story = [] } = await page.snapshot();
  const { failed, begunAt, buckets } = (await director.incidentReport())!;
  expect(traffic?.count).toMatchObject({ scope: 'incident', since: begunAt, failed });
  expect(story.findLast(({ did }) => did === 'requests-recovered')?.facts).toMatchObject({
    failures: failed,
    total: failed,
  });
  expect(buckets[0]?.from).toBeLessThan(begunAt);
});

describe('a recorded result', () => {
  // This file is never recorded again: a change that fails here needs a new edition of the step.
  const saved = parseSession(
    readFileSync('tests/fixtures/incident-result.json', 'utf8'),
  ) as SessionFile;
  const { inputs } = saved;
  const moves = saved.lesson?.moves ?? [];
  const begunAt = moves.at(-1)?.at ?? 0;
  const setup = inputs.filter(({ at }) => at <= begunAt);
  const stops = setup.flatMap(({ input }) =>
    input.type === 'visitors' ? { at: saved.until, input: { ...input, rate: 0 } } : [],
  );
  const solvedBy = (session: SessionFile): readonly string[] =>
    verifySolvedSteps(session, lessonOf(session.lesson?.id ?? ''), () => ({}));

  test('verifies', () => {
    expect(solvedBy(saved)).toEqual(['repair']);
  });

  test.each([
    ['begun', moves, begunAt],
    ['saved during its setup', moves.slice(0, 1), begunAt - 1_000],
  ])('keeps the first step edition when it was %s', async (_name, kept, until) => {
    const { director } = new DirectorHarness();
    const session = { ...saved, until, inputs: setup, lesson: { id, moves: kept } };
    await director.open({ lesson: lessonOf(id), session });
    await director.restartStep();
    expect(goalEditionsOf((await director.export()) as SessionFile)).toEqual({ repair: 1 });
  });

  test.each<[string, Partial<SessionFile>]>([
    ['another seed', { lesson: { id: 'incident-1-1-43', moves } }],
    [
      'the setup of another step edition',
      {
        lesson: { id, moves: moves.map(({ at, move }) => ({ at, move: { ...move, edition: 2 } })) },
      },
    ],
    ['no repair', { inputs: inputs.filter(({ input }) => input.type !== 'line') }],
    [
      'no break',
      { inputs: inputs.filter(({ at, input }) => at !== moves[0]?.at || input.type !== 'script') },
    ],
    ['stopped visitors', { inputs: [...inputs, ...stops] }],
    [
      'a start before the break',
      { lesson: { id, moves: moves.map(({ move }) => ({ at: moves[0]?.at ?? 0, move })) } },
    ],
    [
      'a repair after giving up',
      { lesson: { id, moves: [...moves, { at: begunAt + 1, move: { do: 'give-up' } }] } },
    ],
  ])('does not verify with %s', (_name, change) => {
    expect(solvedBy({ ...saved, ...change })).toEqual([]);
  });
});
