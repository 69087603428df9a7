import { describe, expect, it, vi } from 'vitest';
import type { Fault, Input, SessionFile } from './protocol.ts';
import { DirectorHarness } from './testing.ts';

const line = (text: string): Input => ({ type: 'line', terminal: 'console', text });
const fault = (what: Fault): Input => ({ type: 'fault', fault: what });

async function opened(pace: number, session?: SessionFile): Promise<DirectorHarness> {
  const harness = new DirectorHarness();
  await harness.director.open(session === undefined ? {} : { session });
  await harness.director.setPace(pace);
  await harness.pass(16);
  return harness;
}
const podsOf = ({ pods }: { pods: readonly { name: string }[] }) =>
  pods.map(({ name }) => name).filter((name) => name.startsWith('nginx'));

describe('the director', () => {
  it('runs a line that is typed while a lesson opens after its setup', async () => {
    const { director } = new DirectorHarness();
    const isCreated = '"shop" in cm';
    const lesson = {
      ...{ id: 'shop', minutes: 1, world: { name: 'three-nodes', seed: 1 }, names: {} },
      setup: { apply: [], run: [{ command: 'kubectl create configmap shop' }], until: isCreated },
      steps: [{ id: 'first', goals: [{ id: 'shop', cel: isCreated }], hints: [] }],
    };
    await Promise.all([director.open({ lesson }), director.act(line('echo hello'))]);
    const session = await director.export();
    expect(session.branches).toBeUndefined();
    expect(session.inputs.at(-1)?.input).toEqual(line('echo hello'));
    expect(session.inputs.at(-1)?.at).toBeGreaterThan(session.lesson?.moves[0]?.at);
  });

  it('leaves a newer session alone when it overtakes a lesson that is still opening', async () => {
    const first = await opened(10);
    await first.playTo(first.now + 5_000);
    const session = { ...(await first.director.export()), at: first.now - 2_000 };
    const lesson = {
      ...{ id: 'shop', minutes: 1, world: { name: 'three-nodes', seed: 2 }, names: {} },
      setup: { apply: [] },
      steps: [{ id: 'first', goals: [], hints: [] }],
    };
    const harness = new DirectorHarness();
    await Promise.all([
      harness.director.open({ lesson, requestId: 1 }),
      harness.director.open({ session, requestId: 2 }),
    ]);
    await harness.pass(500);
    expect(harness.playback).toMatchObject({ requestId: 2, isPlaying: false });
    expect(harness.now).toBe(session.at);
    expect((await harness.director.export()).lesson).toBeUndefined();
  });

  it('opens a world at its opening time, plays, pauses and acts', async () => {
    const harness = await opened(10);
    expect(harness.updates[0]).toMatchObject({ reset: true });
    expect(harness.now).toBeGreaterThanOrEqual(120_000);
    await harness.director.pause();
    await harness.pass(100);
    const { now } = harness;
    await harness.pass(1_000);
    expect(harness.now).toBe(now);
    await harness.director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(now + 10_000);
    expect(podsOf(await harness.snapshot())).toHaveLength(3);
    expect(harness.playback.canUndo).toBe(true);
  }, 60_000);

  it('plays only as much simulated time as is allowed, and counts prompts', async () => {
    const harness = await opened(100);
    const prompts = async () => (await harness.snapshot()).terminals[0]?.prompts ?? NaN;
    await harness.director.setPace(100, 0);
    const before = await prompts();
    const { now } = harness;
    await harness.director.act(line('sleep 5'));
    await harness.director.setPace(10);
    await harness.pass(200);
    expect([harness.now, harness.playback.factor]).toEqual([now, 0]);
    await harness.director.setPace(100, 4_000);
    await harness.pass(200);
    expect([harness.now, await prompts()]).toEqual([now + 4_000, before]);
    await harness.director.setPace(100, Infinity);
    await harness.pass(200);
    expect(await prompts()).toBe(before + 1);
  });

  it('accepts two simultaneous inputs without forking', async () => {
    const harness = await opened(1);
    const { director } = harness;
    for (let i = 0; i < 4; i += 1) {
      await harness.pass(17);
      await Promise.all([director.act(line(`echo a${i}`)), director.act(line(`echo b${i}`))]);
    }
    const { inputs, branches } = await director.export();
    expect(inputs).toHaveLength(8);
    expect(branches ?? []).toEqual([]);
  }, 60_000);

  it('rejects an invalid session and an unknown world', async () => {
    const { director } = new DirectorHarness();
    expect(await director.open({ world: 'none' })).toMatchObject({ error: 'unknown-world' });
    expect(await director.open({ world: 'ha@1.32.0' })).toMatchObject({
      detail: expect.stringContaining('does not simulate Kubernetes'),
    });
    expect(await director.open({ session: {} as SessionFile })).toMatchObject({ error: 'damaged' });
  });

  it('shows the same state after a seek as a fresh replay does', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('kubectl apply -f nginx-deployment.yaml -f nginx-service.yaml'));
    await harness.playTo(150_000);
    await director.act(fault({ do: 'power-off', machine: 'worker-2' }));
    await harness.playTo(190_000);
    await director.act(line('kubectl scale deployment nginx-deployment --replicas=5'));
    await harness.playTo(260_000);
    harness.enableCheckpoints();
    await harness.pass(32);
    // Without its record, the session is replayed only up to `until`.
    const { record: _, ...session } = await director.export();
    const fresh = new DirectorHarness();
    // Too slow to build checkpoints, so it replays each session from the start.
    fresh.costMs = 4;
    for (const at of [200_000, 130_000, 195_000.5, 260_000]) {
      await director.seek(at);
      await harness.pass(2_000);
      await fresh.director.open({ session: { ...session, until: at } });
      await fresh.director.pause();
      const picture = await fresh.snapshot();
      expect(picture.now).toBe(at);
      expect(await harness.snapshot()).toEqual(picture);
    }
    expect((await director.stats())['checkpoints']).toBeGreaterThan(2);
  }, 120_000);

  it('forks on an input in the past, and keeps the old branch', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(130_000);
    await director.act(line('kubectl delete deployment nginx-deployment'));
    await harness.playTo(180_000);
    expect(podsOf(await harness.snapshot())).toEqual([]);
    harness.enableCheckpoints();
    await harness.pass(32);
    await director.seek(129_000);
    await director.act(line('kubectl scale deployment nginx-deployment --replicas=2'));
    await harness.playTo(180_000);
    // The other branch's later input does not happen here.
    expect(podsOf(await harness.snapshot())).toHaveLength(2);
    expect(harness.playback.branches).toMatchObject([
      { id: 'b2', done: [{ what: 'kubectl scale deployment nginx-deployment --replicas=2' }] },
      { id: 'b1', done: [{ what: 'kubectl delete deployment nginx-deployment' }] },
    ]);
    const session = await director.export();
    const fresh = await opened(50, session);
    await fresh.director.seek(harness.now);
    await director.seek(harness.now);
    const { ticks: _, ...picture } = await fresh.snapshot();
    expect(await harness.snapshot()).toMatchObject(picture);
    await director.switchBranch('b1');
    await harness.pass(16);
    expect(podsOf(await harness.snapshot())).toEqual([]);
  }, 120_000);

  it('undoes the last input', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(140_000);
    const picture = await harness.snapshot();
    expect(podsOf(picture)).toHaveLength(3);
    const what = 'kubectl apply -f nginx-deployment.yaml';
    expect(await director.undo()).toMatchObject({ what, branch: 'b1' });
    await harness.pass(16);
    expect(podsOf(await harness.snapshot())).toEqual([]);
    expect(harness.playback).toMatchObject({ isPlaying: false, canUndo: false, branch: 'b2' });
  }, 60_000);

  it('undoes several inputs in turn, and keeps one branch for all of them', async () => {
    const harness = await opened(50);
    const { director } = harness;
    for (const word of ['one', 'two', 'three']) {
      await director.act(line(`echo ${word}`));
      await harness.playTo(harness.now + 5_000);
    }
    const taken = [await director.undo(), await director.undo(), await director.undo()];
    // All inputs are still on the longest branch.
    expect(taken).toMatchObject([
      { what: 'echo three', branch: 'b1' },
      { what: 'echo two', branch: 'b1' },
      { what: 'echo one', branch: 'b1' },
    ]);
    await harness.pass(16);
    expect(harness.playback.canUndo).toBe(false);
    expect(harness.playback.branches).toMatchObject([
      { id: 'b4', done: [] },
      { id: 'b1', done: [{ what: 'echo one' }, { what: 'echo two' }, { what: 'echo three' }] },
    ]);
  }, 60_000);

  it('reopens a session at the past time where it was left, with its future intact', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('echo early'));
    await harness.playTo(150_000);
    await director.act(line('echo late'));
    await harness.playTo(200_000);
    await director.seek(140_000);
    const session = await director.export();
    expect(session).toMatchObject({ at: 140_000 });

    const fresh = await opened(1, session);
    await fresh.pass(2_000);
    expect(fresh.now).toBe(140_000);
    expect(fresh.playback.until).toBe(session.until);
    // An input here happens at the shown time, and forks a branch.
    await fresh.director.act(line('echo other'));
    await fresh.pass(2_000);
    expect(fresh.playback.branches).toMatchObject([
      { done: [{ what: 'echo other' }] },
      { done: [{ what: 'echo late' }] },
    ]);
    const { inputs } = await fresh.director.export();
    expect(inputs.at(-1)?.at).toBeLessThan(142_000);
  }, 60_000);

  it('skips years of idle time at the end of a session', async () => {
    const harness = await opened(50);
    await harness.director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(150_000);
    const session = await harness.director.export();
    const fresh = new DirectorHarness();
    fresh.costMs = 20;
    await fresh.director.open({ session: { ...session, until: 1e11 } });
    fresh.costMs = 4;
    await fresh.pass(16);
    expect(podsOf(await fresh.snapshot())).toHaveLength(3);
    expect(fresh.now).toBeGreaterThan(700_000);
    expect(fresh.now).toBeLessThan(1e9);
    expect(fresh.playback.until).toBeLessThan(1e9);
  }, 60_000);

  it('undoes the last visible input, not a future one', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('echo early'));
    await harness.playTo(150_000);
    await director.act(line('echo late'));
    await harness.playTo(200_000);
    await director.seek(140_000);
    await director.undo();
    await harness.pass(16);
    expect((await director.export()).inputs).toEqual([]);
    expect(harness.now).toBeLessThan(130_000);
  }, 60_000);

  it('previews another time without moving', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(150_000);
    await director.act(fault({ do: 'power-off', machine: 'worker-2' }));
    await harness.playTo(155_000);
    await director.pause();
    const { now } = harness;
    const readyAt = async (at: number) => {
      const preview = await director.preview(at);
      const looks = preview?.machines.flatMap(({ pods }) => pods) ?? [];
      return looks.filter((look) => look === 'ready').length;
    };
    expect(await readyAt(121_000)).toBe(0);
    expect(await readyAt(149_000)).toBe(3);
    expect((await director.preview(149_000))?.owners).toEqual([
      { kind: 'Deployment', name: 'nginx-deployment', ready: 3, wanted: 3 },
    ]);
    const machines = (await director.preview(154_000))?.machines ?? [];
    expect(machines.filter(({ isOn }) => !isOn).map(({ name }) => name)).toEqual(['worker-2']);
    await harness.pass(100);
    expect(harness.now).toBe(now);
  }, 60_000);

  it('steps from one sentence to the next, and back', async () => {
    const harness = await opened(1);
    const { director } = harness;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    const sentences: string[] = [];
    const step = async (direction: 1 | -1): Promise<string> => {
      await director.step(direction);
      const newest = (await harness.snapshot()).story?.at(-1);
      return `${newest?.did} ${newest?.things[0]?.kind}`;
    };
    for (let i = 0; i < 4; i++) sentences.push(await step(1));
    expect(sentences).toEqual([
      'created Deployment',
      'created ReplicaSet',
      'created Pod',
      'placed Pod',
    ]);
    expect(harness.playback.isPlaying).toBe(false);
    expect([await step(-1), await step(-1)]).toEqual([sentences[2], sentences[1]]);
  }, 60_000);

  it('pauses exactly at a breakpoint', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await director.setBreakpoints(['pod-ready']);
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(200_000);
    expect(harness.playback).toMatchObject({ isPlaying: false });
    expect(harness.playback.stoppedBy).toMatch(/^Pod nginx-deployment-/);
    const ready = (await harness.snapshot()).pods.filter(
      ({ name, look }) => name.startsWith('nginx') && look === 'ready',
    );
    expect(ready).toHaveLength(1);
    await director.play();
    await harness.pass(16);
    expect(harness.playback.stoppedBy).not.toBe(ready[0]!.name);
  }, 60_000);

  it('slows down for interesting events, speeds through waits, then plays in real time', async () => {
    const harness = await opened(1);
    const { director } = harness;
    // Nothing here seeks, and each checkpoint would play the whole history again.
    vi.spyOn(director.replayer.checkpoints, 'workOn').mockReturnValue();
    await director.setPace('explain');
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.pass(4_000);
    const slow = harness.playback.factor;
    // There is time to read every sentence, but no long wait.
    await harness.pass(30_000);
    expect((await harness.snapshot()).story?.at(-1)).toMatchObject({ did: 'complete' });
    await harness.pass(10_000);
    expect(slow).toBeLessThan(0.2);
    expect(harness.playback.factor).toBe(1);
    await director.act(line('kubectl run never --image=nginx:1.161'));
    const { now } = harness;
    await harness.pass(20_000);
    expect(harness.now - now).toBeGreaterThan(2 * 20_000);
  }, 60_000);

  it('responds during a long seek', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await harness.playTo(200_000);
    harness.costMs = 2;
    const seeking = director.seek(130_000);
    expect((await director.stats())['now']).toBeGreaterThan(199_000);
    await harness.pass(0);
    const progress = await director.replayProgress();
    expect(progress).toMatchObject({ until: 130_000 });
    expect(progress!.now).toBeLessThan(130_000);
    const early = director.seek(140_000);
    await seeking;
    await early;
    expect(await director.replayProgress()).toBeUndefined();
    harness.costMs = 0;
    await harness.pass(16);
    expect(harness.now).toBe(140_000);
    expect(harness.playback.isSeeking).toBe(false);
  }, 60_000);

  it('reports a crash, and recovers from the last good time', async () => {
    const harness = await opened(50);
    const { director } = harness;
    await harness.playTo(125_000);
    const good = harness.now;
    const broken = { type: 'line', terminal: 'console', text: undefined } as unknown as Input;
    await director.act(broken);
    await harness.pass(100);
    expect(harness.crashes).toHaveLength(1);
    const { lastGood, message } = harness.crashes[0]!;
    const { at, ...session } = harness.crashes[0]!.session;
    expect(at).toBe(lastGood);
    expect(lastGood).toBe(good);
    expect(message).toMatch(/\n.*at /);
    const inputs = session.inputs.filter(({ at }) => at <= lastGood);
    expect(await director.open({ session: { ...session, inputs } })).toBeUndefined();
    await harness.playTo(140_000);
    expect(harness.now).toBeGreaterThan(139_000);
    expect(harness.crashes).toHaveLength(1);
  }, 60_000);
});
