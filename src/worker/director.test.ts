import { describe, expect, it } from 'vitest';
import type { Fault, Input, SessionFile } from './protocol.ts';
import { DirectorHarness } from './testing.ts';

const line = (text: string): Input => ({ type: 'line', terminal: 'console', text });
const fault = (what: Fault): Input => ({ type: 'fault', fault: what });

async function opened(pace: number, session?: SessionFile): Promise<DirectorHarness> {
  const bench = new DirectorHarness();
  await bench.director.open(session === undefined ? {} : { session });
  await bench.director.setPace(pace);
  await bench.pass(16);
  return bench;
}
const podsOf = ({ pods }: { pods: readonly { name: string }[] }) =>
  pods.map(({ name }) => name).filter((name) => name.startsWith('nginx'));

describe('the director', () => {
  it('opens a world at its moment, plays, pauses and acts', async () => {
    const bench = await opened(10);
    expect(bench.updates[0]).toMatchObject({ reset: true });
    expect(bench.now).toBeGreaterThanOrEqual(120_000);
    await bench.director.pause();
    await bench.pass(100);
    const { now } = bench;
    await bench.pass(1_000);
    expect(bench.now).toBe(now);
    await bench.director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(now + 10_000);
    expect(podsOf(await bench.snapshot())).toHaveLength(3);
    expect(bench.playback.canUndo).toBe(true);
  }, 60_000);

  it('plays only as much simulated time as is allowed, and counts prompts', async () => {
    const bench = await opened(100);
    const prompts = async () => (await bench.snapshot()).terminals[0]?.prompts ?? NaN;
    await bench.director.setPace(100, 0);
    const before = await prompts();
    const { now } = bench;
    await bench.director.act(line('sleep 5'));
    await bench.director.setPace(10);
    await bench.pass(200);
    expect([bench.now, bench.playback.factor]).toEqual([now, 0]);
    await bench.director.setPace(100, 4_000);
    await bench.pass(200);
    expect([bench.now, await prompts()]).toEqual([now + 4_000, before]);
    await bench.director.setPace(100, Infinity);
    await bench.pass(200);
    expect(await prompts()).toBe(before + 1);
  });

  it('takes two inputs at once, wherever the clock stands', async () => {
    const bench = await opened(1);
    const { director } = bench;
    for (let i = 0; i < 4; i += 1) {
      await bench.pass(17);
      await Promise.all([director.act(line(`echo a${i}`)), director.act(line(`echo b${i}`))]);
    }
    const { inputs, branches } = await director.export();
    expect(inputs).toHaveLength(8);
    expect(branches ?? []).toEqual([]);
  }, 60_000);

  it('refuses what is no session, and a world that is not there', async () => {
    const { director } = new DirectorHarness();
    expect(await director.open({ world: 'none' })).toMatchObject({ error: 'unknown-world' });
    expect(await director.open({ world: 'ha@1.32.0' })).toMatchObject({
      available: ['ha@1.33.0', 'ha@1.33.1'],
    });
    expect(await director.open({ session: {} as SessionFile })).toMatchObject({ error: 'damaged' });
  });

  it('seeks there and back without changing what is seen', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('kubectl apply -f nginx-deployment.yaml -f nginx-service.yaml'));
    await bench.playTo(150_000);
    await director.act(fault({ do: 'power-off', machine: 'worker-2' }));
    await bench.playTo(190_000);
    await director.act(line('kubectl scale deployment nginx-deployment --replicas=5'));
    await bench.playTo(260_000);
    // Without its record it is played no further than it is to be seen.
    const { record: _, ...session } = await director.export();
    const fresh = new DirectorHarness();
    // Too busy to keep checkpoints: it plays each history from its start.
    fresh.costMs = 4;
    for (const at of [200_000, 130_000, 195_000.5, 260_000]) {
      await director.seek(at);
      await bench.pass(2_000);
      await fresh.director.open({ session: { ...session, until: at } });
      await fresh.director.pause();
      const picture = await fresh.snapshot();
      expect(picture.now).toBe(at);
      expect(await bench.snapshot()).toEqual(picture);
    }
    expect((await director.figures())['checkpoints']).toBeGreaterThan(2);
  }, 120_000);

  it('forks when one acts in the past, and forgets nothing', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(130_000);
    await director.act(line('kubectl delete deployment nginx-deployment'));
    await bench.playTo(180_000);
    expect(podsOf(await bench.snapshot())).toEqual([]);
    await director.seek(129_000);
    await director.act(line('kubectl scale deployment nginx-deployment --replicas=2'));
    await bench.playTo(180_000);
    // What was done later on the other branch does not happen here.
    expect(podsOf(await bench.snapshot())).toHaveLength(2);
    expect(bench.playback.branches).toMatchObject([
      { id: 'b2', done: [{ what: 'kubectl scale deployment nginx-deployment --replicas=2' }] },
      { id: 'b1', done: [{ what: 'kubectl delete deployment nginx-deployment' }] },
    ]);
    const session = await director.export();
    const fresh = await opened(50, session);
    await fresh.director.seek(bench.now);
    await director.seek(bench.now);
    const { ticks: _, ...picture } = await fresh.snapshot();
    expect(await bench.snapshot()).toMatchObject(picture);
    await director.switchBranch('b1');
    await bench.pass(16);
    expect(podsOf(await bench.snapshot())).toEqual([]);
  }, 120_000);

  it('takes back the last input', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(140_000);
    const picture = await bench.snapshot();
    expect(podsOf(picture)).toHaveLength(3);
    const what = 'kubectl apply -f nginx-deployment.yaml';
    expect(await director.undo()).toMatchObject({ what, branch: 'b1' });
    await bench.pass(16);
    expect(podsOf(await bench.snapshot())).toEqual([]);
    expect(bench.playback).toMatchObject({ isPlaying: false, canUndo: false, branch: 'b2' });
  }, 60_000);

  it('takes back several, one after the other, and keeps one branch of them', async () => {
    const bench = await opened(50);
    const { director } = bench;
    for (const word of ['one', 'two', 'three']) {
      await director.act(line(`echo ${word}`));
      await bench.playTo(bench.now + 5_000);
    }
    const taken = [await director.undo(), await director.undo(), await director.undo()];
    // All of it is still to be had, on the branch that holds the most.
    expect(taken).toMatchObject([
      { what: 'echo three', branch: 'b1' },
      { what: 'echo two', branch: 'b1' },
      { what: 'echo one', branch: 'b1' },
    ]);
    await bench.pass(16);
    expect(bench.playback.canUndo).toBe(false);
    expect(bench.playback.branches).toMatchObject([
      { id: 'b4', done: [] },
      { id: 'b1', done: [{ what: 'echo one' }, { what: 'echo two' }, { what: 'echo three' }] },
    ]);
  }, 60_000);

  it('opens a session in the past in which it was left, with what lies ahead', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('echo early'));
    await bench.playTo(150_000);
    await director.act(line('echo late'));
    await bench.playTo(200_000);
    await director.seek(140_000);
    const session = await director.export();
    expect(session).toMatchObject({ at: 140_000 });

    const fresh = await opened(1, session);
    await fresh.pass(2_000);
    expect(fresh.now).toBe(140_000);
    expect(fresh.playback.until).toBe(session.until);
    // What is done here is done now, and leaves that future.
    await fresh.director.act(line('echo other'));
    await fresh.pass(2_000);
    expect(fresh.playback.branches).toMatchObject([
      { done: [{ what: 'echo other' }] },
      { done: [{ what: 'echo late' }] },
    ]);
    const { inputs } = await fresh.director.export();
    expect(inputs.at(-1)?.at).toBeLessThan(142_000);
  }, 60_000);

  it('does not wait for years in which nobody did anything', async () => {
    const bench = await opened(50);
    await bench.director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(150_000);
    const session = await bench.director.export();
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

  it('takes back what is seen, not what lies ahead', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('echo early'));
    await bench.playTo(150_000);
    await director.act(line('echo late'));
    await bench.playTo(200_000);
    await director.seek(140_000);
    await director.undo();
    await bench.pass(16);
    expect((await director.export()).inputs).toEqual([]);
    expect(bench.now).toBeLessThan(130_000);
  }, 60_000);

  it('tells what was at another moment, and stays where it is', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(150_000);
    await director.act(fault({ do: 'power-off', machine: 'worker-2' }));
    await bench.playTo(155_000);
    await director.pause();
    const { now } = bench;
    const readyAt = async (at: number) => {
      const glimpse = await director.glimpse(at);
      const looks = glimpse?.machines.flatMap(({ pods }) => pods) ?? [];
      return looks.filter((look) => look === 'ready').length;
    };
    expect(await readyAt(121_000)).toBe(0);
    expect(await readyAt(149_000)).toBe(3);
    expect((await director.glimpse(149_000))?.owners).toEqual([
      { kind: 'Deployment', name: 'nginx-deployment', ready: 3, wanted: 3 },
    ]);
    const machines = (await director.glimpse(154_000))?.machines ?? [];
    expect(machines.filter(({ isOn }) => !isOn).map(({ name }) => name)).toEqual(['worker-2']);
    await bench.pass(100);
    expect(bench.now).toBe(now);
  }, 60_000);

  it('steps from one sentence to the next, and back', async () => {
    const bench = await opened(1);
    const { director } = bench;
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    const told: string[] = [];
    const step = async (direction: 1 | -1): Promise<string> => {
      await director.step(direction);
      const newest = (await bench.snapshot()).story?.at(-1);
      return `${newest?.did} ${newest?.things[0]?.kind}`;
    };
    for (let i = 0; i < 4; i++) told.push(await step(1));
    expect(told).toEqual(['created Deployment', 'created ReplicaSet', 'created Pod', 'placed Pod']);
    expect(bench.playback.isPlaying).toBe(false);
    expect([await step(-1), await step(-1)]).toEqual([told[2], told[1]]);
  }, 60_000);

  it('stops at a breakpoint, at the very moment', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await director.setBreakpoints(['pod-ready']);
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.playTo(200_000);
    expect(bench.playback).toMatchObject({ isPlaying: false });
    expect(bench.playback.stoppedBy).toMatch(/^Pod nginx-deployment-/);
    const ready = (await bench.snapshot()).pods.filter(
      ({ name, look }) => name.startsWith('nginx') && look === 'ready',
    );
    expect(ready).toHaveLength(1);
    await director.play();
    await bench.pass(16);
    expect(bench.playback.stoppedBy).not.toBe(ready[0]!.name);
  }, 60_000);

  it('slows down for what is worth seeing, hurries while something is awaited, then rests', async () => {
    const bench = await opened(1);
    const { director } = bench;
    await director.setPace('explain');
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await bench.pass(4_000);
    const slow = bench.playback.factor;
    // All of it can be read, and still nobody waits for long.
    await bench.pass(30_000);
    expect((await bench.snapshot()).story?.at(-1)).toMatchObject({ did: 'complete' });
    await bench.pass(10_000);
    expect(slow).toBeLessThan(0.2);
    expect(bench.playback.factor).toBe(1);
    await director.act(line('kubectl run never --image=nginx:1.161'));
    const { now } = bench;
    await bench.pass(20_000);
    expect(bench.now - now).toBeGreaterThan(2 * 20_000);
  }, 60_000);

  it('answers while a long seek goes on', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await bench.playTo(200_000);
    bench.costMs = 2;
    const seeking = director.seek(130_000);
    expect((await director.figures())['now']).toBeGreaterThan(199_000);
    await bench.pass(0);
    const way = await director.replayProgress();
    expect(way).toMatchObject({ until: 130_000 });
    expect(way!.now).toBeLessThan(130_000);
    const early = director.seek(140_000);
    await seeking;
    await early;
    expect(await director.replayProgress()).toBeUndefined();
    bench.costMs = 0;
    await bench.pass(16);
    expect(bench.now).toBe(140_000);
    expect(bench.playback.isSeeking).toBe(false);
  }, 60_000);

  it('says when the world breaks, and goes on from before', async () => {
    const bench = await opened(50);
    const { director } = bench;
    await bench.playTo(125_000);
    const good = bench.now;
    const broken = { type: 'line', terminal: 'console', text: undefined } as unknown as Input;
    await director.act(broken);
    await bench.pass(100);
    expect(bench.crashes).toHaveLength(1);
    const { lastGood, message } = bench.crashes[0]!;
    const { at, ...session } = bench.crashes[0]!.session;
    expect(at).toBe(lastGood);
    expect(lastGood).toBe(good);
    expect(message).toMatch(/\n.*at /);
    const inputs = session.inputs.filter(({ at }) => at <= lastGood);
    expect(await director.open({ session: { ...session, inputs } })).toBeUndefined();
    await bench.playTo(140_000);
    expect(bench.now).toBeGreaterThan(139_000);
    expect(bench.crashes).toHaveLength(1);
  }, 60_000);
});
