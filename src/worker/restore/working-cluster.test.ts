import { beforeAll, describe, expect, it } from 'vitest';
import { isCopy, typedLinesOf } from '../../lesson/results/copied-sessions.ts';
import { markOf } from '../../lesson/results/marks.ts';
import { isRestore, restoreOf } from '../../session/own-work.ts';
import { readSession } from '../../session/session-file.ts';
import type { Lesson, SessionFile, Step } from '../protocol.ts';
import { replayResult } from '../sessions/verify-result.ts';
import { DirectorHarness } from '../testing.ts';

const step = (id: string, cel: string): Step => ({ id, goals: [{ id, cel }], hints: [] });
const options = ['yes', 'no'];
const lesson: Lesson = {
  id: 'maps',
  minutes: 1,
  world: { name: 'three-nodes', seed: 1 },
  setup: { apply: [] },
  names: {},
  steps: [
    {
      ...step('a', '"a" in cm'),
      quiz: { id: 'why', type: 'single', options, displayOrder: options, answer: ['yes'] },
    },
    step('b', '"a" in cm && "b" in cm'),
    step('c', '"b" in cm && "c" in cm'),
  ],
};
const create = (name: string): string => `kubectl create configmap ${name}`;
const looks = Array.from({ length: 20 }, () => ({ command: 'ls' }));
const request = {
  solutions: [{ a: [...looks, { command: create('a') }], b: [{ command: create('b') }] }],
  waits: {},
};
const replay = (session: SessionFile) => replayResult(session, lesson, () => ({}));

async function open(session?: SessionFile) {
  const harness = new DirectorHarness();
  const { director } = harness;
  await director.open({ lesson, ...(session && { session: structuredClone(session) }) });
  await director.setPace(10);
  const type = async (text: string): Promise<void> => {
    await director.act({ type: 'line', terminal: 'console', text });
    await harness.pass(200);
  };
  return { harness, director, type, reached: async () => (await director.exportCounted()).reached };
}

/** Solves the first step, and begins the second without its ConfigMap. */
async function stuck(pauseMs = 0) {
  const learner = await open();
  await learner.harness.pass(pauseMs);
  await learner.type(create('a'));
  await learner.director.move({ do: 'quiz', quiz: 'why', answer: ['no'] });
  await learner.type('kubectl delete cm a; echo mine > mine.txt');
  await learner.director.move({ do: 'begin', step: 'b' });
  return learner;
}

describe('a working cluster', { timeout: 120_000 }, () => {
  let restored: SessionFile;
  beforeAll(async () => {
    const { director } = await stuck();
    await Promise.all([director.restoreStep(request), director.restoreStep(request)]);
    restored = await director.export();
  }, 120_000);

  const withRestore = (fields: object): SessionFile => ({
    ...restored,
    lesson: {
      id: lesson.id,
      moves: restored.lesson!.moves.map((timed) =>
        isRestore(timed) ? { at: timed.at, move: { do: 'restore', ...fields } } : timed,
      ),
    },
  });

  it('keeps files, credit and answers through a reload and repeated use', async () => {
    expect(restored.branches).toHaveLength(1);
    const { director, type, reached } = await open(restored);
    expect(await reached()).toEqual(['a']);
    await type(create('b'));
    await director.restoreStep(request);
    expect(await reached()).toEqual(['a', 'b']);
    await type(create('b'));
    await director.move({ do: 'begin', step: 'c' });
    await director.restoreStep(request);
    expect(await reached()).toEqual(['a', 'b']);
    await type(create('c'));
    expect(await director.readFile('mine.txt')).toBe('mine\n');
    const { branches, ...handedIn } = await director.export();
    expect(branches).toHaveLength(3);
    expect(restoreOf(handedIn.lesson?.moves)?.move.attempts).toHaveLength(2);
    expect(markOf(handedIn, lesson, replay(handedIn))).toMatchObject({
      solved: 3,
      questions: { answered: 1, right: 0 },
      comparison: { isHistorySame: true },
    });
  });

  it('earns nothing without an attempt that solves the earlier step', async () => {
    const bare = withRestore({});
    expect(replay(bare).solved).toEqual([]);
    expect(await (await open(withRestore({ attempts: [bare] }))).reached()).toEqual([]);
  });

  it.each([true, false])('has the same credit in its kept views (earned: %s)', async (isEarned) => {
    const { harness, director, type } = await open(isEarned ? restored : withRestore({}));
    await type('ls');
    const { now, lesson: view } = await harness.snapshot();
    expect(director.replayer.keptViewsAt(now)?.lesson).toEqual(view);
    expect(director.replayer.keptViewsAt(0)?.now ?? now).toBeGreaterThanOrEqual(
      harness.playback.openAt,
    );
  });

  it.each([{ attempts: 1 }, { attempts: [null] }, { moves: [null] }])('refuses %j', (fields) => {
    expect(readSession(withRestore(fields))).toMatchObject({ error: 'damaged' });
  });

  it('cannot be undone or rewound into the solution', async () => {
    const { director } = await open(restored);
    expect(await director.undo()).toBeUndefined();
    await director.seek(0);
    expect((await director.stats())['now']).toBe(restoreOf(restored.lesson?.moves)?.at);
  });

  it("is no copy of a classmate's, but a copied attempt is", async () => {
    const { director } = await stuck(300);
    const before = typedLinesOf(await director.export());
    await director.restoreStep(request);
    const after = typedLinesOf(await director.export());
    expect(isCopy(after, typedLinesOf(restored))).toBe(false);
    expect(isCopy(after, before)).toBe(true);
  });

  it('changes nothing if a seek interrupts it, or if no solution works', async () => {
    const { director, harness } = await stuck();
    const { inputs, lesson: moves, until } = await director.export();
    expect(await director.restoreStep({ ...request, solutions: [{}] })).toEqual({ is: 'failed' });
    harness.costMs = 1;
    const outcome = director.restoreStep(request);
    while ((await director.replayProgress())?.steps === undefined);
    await director.seek(until);
    expect(await outcome).toEqual({ is: 'cancelled' });
    const after = await director.export();
    expect([after.inputs, after.lesson, after.branches]).toEqual([inputs, moves, undefined]);
  });

  it("gives Show me the lesson's files, and no credit", async () => {
    const { director, type, reached } = await open(restored);
    await director.restoreStep({ ...request, shown: 0 });
    await type(create('b'));
    await director.restoreStep({ ...request, shown: 0 });
    expect(await reached()).toEqual(['a']);
    expect(await director.readFile('mine.txt')).toBeUndefined();
    const { branches = [] } = await director.export();
    expect(branches).toHaveLength(2);
    await director.switchBranch(branches[1]!.id);
    expect((await director.export()).inputs).toEqual(restored.inputs);
  });
});

describe('a lesson that has moved to a later release', { timeout: 120_000 }, () => {
  const world = { name: 'three-nodes@1.37.0', seed: 1 };
  const moved = { ...lesson, world: { ...world, otherReleases: ['v1.33.1'] } };
  const { director } = new DirectorHarness();
  let stored: SessionFile;
  beforeAll(async () => {
    stored = await (await stuck()).director.export();
    await director.open({ session: stored, lesson: moved });
  }, 120_000);

  it('continues there in a new session, with the files and the credit', async () => {
    const outcome = await director.restoreStep(request);
    if (outcome.is !== 'moved') throw new Error(`the outcome is ${outcome.is}`);
    const { session } = outcome;
    expect((await director.export()).inputs).toEqual(stored.inputs);
    expect(session.world).toBe(world.name);
    expect(JSON.stringify(session.inputs)).toContain('mine.txt');
    expect(session.lesson?.moves.at(-1)?.move).toMatchObject({ do: 'begin', step: 'b' });
    expect(replayResult(session, moved, () => ({})).solved).toEqual(['a']);
    expect(replayResult(session, { ...lesson, world }, () => ({})).solved).toEqual([]);
  });

  it('shows a solution only if it works on the release of the session', async () => {
    const b = [{ command: `kubectl version | grep v1.37 && ${create('b')}` }];
    const solutions = [{ a: [{ command: create('a') }], b }];
    expect((await director.restoreStep({ ...request, solutions, shown: 0 })).is).toBe('failed');
    expect((await director.restoreStep({ ...request, shown: 0 })).is).toBe('ready');
    expect((await director.export()).world).toBe('three-nodes');
  });
});
