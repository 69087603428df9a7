/** Kept views equal replayed ones, and a session continues from them. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { SeededRandom } from '../../src/kernel/random.ts';
import { type LessonSource, readLesson } from '../../src/lesson/read/read-lesson.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { followContext } from '../../src/views/queries/current-context.ts';
import { InlineEngine, unlimited } from '../../src/worker/engine.ts';
import { scrubRestMs } from '../../src/worker/playback/time-budgets.ts';
import type { Input, OpenRequest, ViewUpdate } from '../../src/worker/protocol.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const line = (text: string, terminal = 'console'): Input => ({ type: 'line', terminal, text });
const create = line(
  'kubectl create deploy web --image=nginx && kubectl expose deploy web --port=80',
);

/** Each is a few inputs that belong together. */
const actions: readonly (readonly Input[])[] = [
  [line('kubectl scale deploy web --replicas=3'), line('kubectl rollout restart deploy web')],
  [line('kubectl delete pod -l app=web --wait=false')],
  [line('kubectl create cm note; kubectl run bad --image=nginx:0'), line('kubectl delete cm note')],
  [line('kubectl get pods -w', 'console-2')],
  [line('ls | less', 'console-3'), line('exit', 'console-3'), line('pwd', 'console-3')],
  [line('vim a.txt', 'console-4'), { type: 'interrupt', terminal: 'console-4', hangsUp: true }],
  [line('for i in 1 2 3 4 5; do printf "%99999d\\n" $i; sleep 0.3; done')],
  [{ type: 'visit', url: 'http://worker-1:30000' }],
  (['power-off', 'power-on'] as const).map((what) => ({
    type: 'fault',
    fault: { do: what, machine: 'worker-2' },
  })),
];

async function open(request: OpenRequest, shards = 0): Promise<DirectorHarness> {
  const harness = new DirectorHarness(shards);
  await harness.director.open(request);
  await harness.director.setPace(30);
  await harness.pass(16);
  return harness;
}

async function play(harness: DirectorHarness, inputs: readonly Input[], ms = 4_000): Promise<void> {
  for (const input of inputs) {
    await harness.director.act(input);
    await harness.pass(16);
    await harness.playTo(harness.now + ms);
  }
}

const shuffledActions = (random: SeededRandom): Input[] =>
  actions
    .map((inputs) => ({ inputs, rank: random.fraction() }))
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ inputs }) => inputs);

/** Compares the current branch with a new engine. Returns by how much a frame was early at most. */
function expectKeptToEqualReplayed(harness: DirectorHarness, random: SeededRandom): number {
  const { replayer } = harness.director;
  const { inputs, until } = replayer.timeline.current;
  const options = replayer.timeline.engineOptions(inputs, () => ({}));
  const engine = new InlineEngine({ ...options, keptViews: undefined });
  const times = [
    ...Array.from({ length: 40 }, () => random.between(options.definition.openAt, until)),
    // Most changes closely follow an input.
    ...inputs.flatMap(({ at }) => [0, 100, 1_000].map((ms) => at + random.between(0, ms))),
  ].filter((at) => at <= until);
  const gaps = times
    .sort((a, b) => a - b)
    .map((at) => {
      const kept = replayer.keptViewsAt(at) as ViewUpdate;
      expect(kept?.now).toBeLessThanOrEqual(at);
      engine.advance(kept.now, unlimited);
      followContext(engine);
      const replayed = engine.observer.update(engine.now, true, Infinity);
      expect(kept).toEqual({ ...replayed, lesson: engine.lesson?.view, flights: [], ticks: [] });
      return at - kept.now;
    });
  expect(harness.crashes).toEqual([]);
  return Math.max(...gaps);
}

describe('kept views equal replayed ones', () => {
  it('in a lesson with visitors, on each branch, and after a reload', async () => {
    const read = (path: string): Uint8Array | undefined =>
      /\/(lesson\.yaml|en\.md)$/.test(path)
        ? bytesOf(readFileSync(`tests/fixtures/visitors/${path}`, 'utf8'))
        : undefined;
    const { lesson } = readLesson(read, 'steady-site').value as LessonSource;
    const random = new SeededRandom(1, 'kept');
    const harness = await open({ lesson });
    const { director } = harness;
    await play(harness, shuffledActions(random), 2_500);
    await director.scrub(harness.now - 20_000);
    await play(harness, shuffledActions(random).slice(0, 4));
    expect(expectKeptToEqualReplayed(harness, random)).toBeLessThan(1_000);
    await director.switchBranch('b1', 140_000);
    expect(expectKeptToEqualReplayed(harness, random)).toBeLessThan(1_000);

    const reloaded = await open({ lesson, session: await director.export() });
    reloaded.enableCheckpoints();
    // Leave idle time only until the end is recorded, since each checkpoint would cost a replay.
    reloaded.costMs = 0.05;
    for (let i = 0; i < 1_000 && !reloaded.director.replayer.keptViewsAt(Infinity); i++)
      await reloaded.pass(16);
    expect(reloaded.now).toBe(140_000);
    expect(expectKeptToEqualReplayed(reloaded, random)).toBeLessThan(1_000);
  });

  it('after playing in shards, and on the branch of a what-if', async () => {
    const random = new SeededRandom(2, 'kept');
    const harness = await open({ seed: 2 }, 2);
    const { director } = harness;
    await director.setPace(5);
    await harness.pass(2_500);
    await play(harness, [create, ...shuffledActions(random)], 2_000);
    expect((await director.stats())['shards']).toBe(3);
    expect(expectKeptToEqualReplayed(harness, random)).toBeLessThan(1_000);
    await director.startWhatIf(harness.now - 10_000);
    await play(harness, [line('kubectl delete svc web')], 500);
    expect(await director.completeWhatIf([])).toMatchObject({ is: 'done' });
    expect(expectKeptToEqualReplayed(harness, random)).toBeLessThan(1_000);
  });

  it('after a migration has given a Pod the name that was typed', async () => {
    const original = await open({});
    await play(original, [create]);
    const { pods, now } = await original.snapshot();
    const name = pods.at(-1)?.name.replace(/.{5}$/, 'bcdfg');
    await play(original, [line(`kubectl delete pod ${name}`)]);
    const { record: _, ...session } = await original.director.export();
    const migrated = await open({ session });
    expect(migrated.director.replayer.keptViewsAt(now)?.pods.at(-1)?.name).toBe(name);
    expect(expectKeptToEqualReplayed(migrated, new SeededRandom(6, 'kept'))).toBeLessThan(1_000);
  });

  it('after thinning', async () => {
    const random = new SeededRandom(3, 'kept');
    const harness = await open({ seed: 3 });
    const store = harness.director.replayer.timeline.keptViews!;
    store.maxBytes = 2_000_000;
    const to = { kind: 'Service', namespace: 'default', name: 'web' } as const;
    await play(harness, [create, { type: 'visitors', to, rate: 3 }]);
    await play(harness, shuffledActions(random), 28_000);
    expect(store.bytes).toBeLessThanOrEqual(store.maxBytes);
    expect(expectKeptToEqualReplayed(harness, random)).toBeGreaterThan(1_000);
  });

  it.each([
    ['fleet-10', 'kubectl scale deploy web --replicas=20'],
    ['two-clusters', 'kubectl config use-context member2'],
    ['ha', 'kubectl delete deploy web'],
    ['prepared', 'ssh control-plane sudo kubeadm init'],
  ])('in the world %s', async (world, command) => {
    const harness = await open({ world });
    await play(harness, [create, line(command)], 10_000);
    expect(expectKeptToEqualReplayed(harness, new SeededRandom(4, world))).toBeLessThan(1_000);
  });
});

describe('scrubbing', () => {
  let harness: DirectorHarness;
  beforeAll(async () => {
    harness = await open({});
    const inputs = [
      create,
      line('kubectl create cm a; touch b', 'console-2'),
      line('kubectl delete all --all'),
    ];
    await play(harness, inputs, 20_000);
  });

  const shownBy = (updates: readonly ViewUpdate[]) => {
    const { now, machines, pods, owners, services, cards, story } = updates.reduce(
      applyUpdate,
      emptyModel(),
    );
    return { now, story, views: [machines, pods, owners, services, cards].map((map) => [...map]) };
  };

  it('sends the differences at once, and does not move the world', async () => {
    const { director, updates, now: end } = harness;
    const random = new SeededRandom(5, 'scrub');
    for (let i = 0; i < 40; i++) {
      const at = random.between(120_000, end);
      await director.scrub(at);
      expect(updates.at(-1)).toMatchObject({ now: at, reset: false, isJump: true });
      expect(shownBy(updates)).toEqual(shownBy([director.replayer.keptViewsAt(at)!]));
      await harness.pass(16);
    }
    expect(harness.playback).toMatchObject({ isKept: true, isPlaying: false });
    expect((await director.stats())['now']).toBe(end);
  });

  it('answers for the shown time, and changes nothing when the world arrives', async () => {
    const { director, updates } = harness;
    await director.scrub(135_000);
    expect(await director.export()).toMatchObject({ at: 135_000 });
    const files = director.files();
    await harness.pass(scrubRestMs + 50);
    expect(await files).not.toContain('b');
    expect(harness.playback.isKept).toBeUndefined();
    const { ticks: _, flights: _flights, ...arrival } = updates.at(-1)!;
    expect(arrival).toEqual({
      ...{ now: 135_000, reset: false, isJump: true, hasOtherWrites: true },
      ...{ machines: [], pods: [], owners: [], services: [], removed: [], terminals: [] },
    });
  });

  it('continues the branch after a scrub to its end, and undoes the input that is shown', async () => {
    const { director } = harness;
    await director.scrub(harness.playback.until);
    await play(harness, [line('ls')]);
    expect(harness.playback.branches).toHaveLength(1);
    await director.scrub(150_000);
    await harness.pass(16);
    const undone = director.undo();
    expect(harness.updates.at(-1)?.terminals).toMatchObject([
      { terminal: 'console-2', isClosed: true },
    ]);
    expect(await undone).toMatchObject({ what: 'kubectl create cm a; touch b' });
  });
});
