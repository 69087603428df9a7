/** Handing nodes over to shards in mid-session must not change the history. */
import { describe, expect, it } from 'vitest';
import { worldByName } from '../../world/index.ts';
import { replay } from '../../session/replay.ts';
import { session } from '../../../tests/workers/session.ts';
import { ShardWorkers } from './shard-workers.ts';
import { InlineEngine } from '../engine.ts';
import type { ParallelEngine } from './parallel-engine.ts';
import type { Input, SessionFile } from '../protocol.ts';
import { DirectorHarness, inlineShard } from '../testing.ts';

const unlimited = { stopsAtInterest: false, isOver: () => false };
const explained = { stopsAtInterest: true, isOver: () => false };
const { seed, epoch, inputs } = session;
const definition = worldByName(session.world)!;

async function handedOver(at: number, shards: number): Promise<ParallelEngine> {
  const engine = new InlineEngine({ definition, seed, epoch, inputs });
  engine.advance(at, unlimited);
  const shardWorkers = new ShardWorkers(shards, async () => inlineShard());
  const parallel = await shardWorkers.takeOver(engine, {
    isWanted: () => true,
    hold: () => undefined,
    now: () => 0,
    inputs: () => inputs,
  });
  return parallel!;
}

describe('a handover', () => {
  const hashes = new Map<number, string>();
  const hashAt = (at: number) => {
    const hash = hashes.get(at) ?? replay(session, at)!.hash;
    hashes.set(at, hash);
    return hash;
  };

  it.each([
    [1, 121_000],
    [2, 120_800],
    [2, 136_000],
    [2, 160_000],
  ])(
    'to %i shards at %i keeps the history',
    async (shards, at) => {
      const engine = await handedOver(at, shards);
      expect(await engine.hash()).toBe(hashAt(at));
      expect(await engine.advance(session.until, unlimited)).toBe(true);
      expect(engine.now).toBe(session.until);
      expect(await engine.hash()).toBe(hashAt(session.until));
    },
    60_000,
  );

  it('stops at interesting events and shows no entry before its time', async () => {
    const until = 131_000;
    const engine = await handedOver(120_100, 2);
    const shown: number[] = [];
    engine.onEntry = ({ at }) => {
      expect(engine.now).toBeGreaterThanOrEqual(at);
      shown.push(at);
    };
    let stops = 0;
    let ahead = 0;
    while (!(await engine.advance(until, explained))) {
      stops += 1;
      expect(engine.now).toBe(shown.at(-1));
      ahead = Math.max(ahead, engine.reached - engine.now);
    }
    expect(ahead).toBeLessThanOrEqual(2 * definition.latencyMs);
    expect(shown).toEqual(shown.toSorted((a, b) => a - b));
    const alone = new InlineEngine({ definition, seed, epoch, inputs });
    alone.advance(120_100, unlimited);
    const met: number[] = [];
    alone.onEntry = ({ at }) => met.push(at);
    alone.advance(until, unlimited);
    expect(shown.length).toBe(met.length);
    expect(shown).toEqual(met);
    expect(stops).toBeGreaterThan(20);
    expect(await engine.hash()).toBe(hashAt(until));
  }, 60_000);

  it('can query machines in other shards', async () => {
    const engine = await handedOver(150_000, 2);
    const alone = new InlineEngine({ definition, seed, epoch, inputs });
    alone.advance(150_000, unlimited);
    for (const { name } of definition.machines) {
      const details = await engine.queryMachine(name, { type: 'machine' });
      expect(details).toEqual(await alone.queryMachine(name, { type: 'machine' }));
    }
    engine.close();
    expect(await engine.queryMachine('worker-1', { type: 'machine' })).toBeUndefined();
  }, 60_000);
});

describe('the director with shards', () => {
  const line = (text: string, terminal = 'console'): Input => ({ type: 'line', terminal, text });

  it('keeps the same history through handover, inputs, queries and undo', async () => {
    const harness = new DirectorHarness(2);
    const { director } = harness;
    await director.open({});
    await director.setPace(5);
    await harness.pass(2_500);
    expect((await director.stats())['shards']).toBe(3);
    await director.act(line('kubectl apply -f nginx-deployment.yaml'));
    await harness.playTo(harness.now + 5_000);
    await director.act(line('cd /var/lib && ls', 'worker-1/1'));
    await harness.playTo(harness.now + 2_000);
    await director.act({ type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } });
    await director.setPace('explain');
    await harness.pass(4_000);
    await director.setPace(5);
    await harness.playTo(harness.now + 10_000);
    expect((await director.stats())['shards']).toBe(3);
    await director.pause();
    await harness.pass(100);
    const offered = await director.complete('worker-1/1', 'cd kube', 7);
    expect(offered.candidates).toContain('kubelet/');
    const machine = await director.inspect({ type: 'machine', name: 'worker-1' });
    expect(machine!.tables.map(({ title }) => title)).toContain('Processes');
    expect(await director.files()).toContain('nginx-deployment.yaml');

    const picture = await harness.snapshot();
    const terminal = picture.terminals.find((each) => each.terminal === 'worker-1/1')!;
    expect(terminal.text).toContain('kubelet');
    const session = await director.export();
    expect(pictureOf(picture)).toEqual(pictureOf(await pictureAlone(session, harness.now)));

    await director.undo();
    await harness.pass(16);
    expect((await director.stats())['shards']).toBe(1);
    await director.play();
    await harness.pass(1_500);
    expect((await director.stats())['shards']).toBe(3);
    await director.setPace(1_000);
    expect((await director.stats())['shards']).toBe(1);
    expect(harness.crashes).toEqual([]);
  }, 120_000);

  it("reports a shard's crash and continues without the input that caused it", async () => {
    const harness = new DirectorHarness(1);
    const { director } = harness;
    await director.open({});
    await director.setPace(5);
    await harness.pass(2_500);
    expect((await director.stats())['shards']).toBe(2);
    await director.act(line('', 'worker-1/1'));
    await harness.pass(200);
    await director.act(line(undefined as unknown as string, 'worker-1/1'));
    await harness.pass(200);
    expect(harness.crashes).toHaveLength(1);
    const { lastGood } = harness.crashes[0]!;
    const { at: _, ...session } = harness.crashes[0]!.session;
    const inputs = session.inputs.filter(({ at }) => at <= lastGood);
    await director.open({ session: { ...session, inputs } });
    await harness.pass(3_000);
    expect((await director.stats())['shards']).toBe(2);
    expect(harness.now).toBeGreaterThan(lastGood);
    expect(harness.crashes).toHaveLength(1);
  }, 60_000);
});

async function pictureAlone(session: SessionFile, at: number) {
  const harness = new DirectorHarness();
  await harness.director.open({ session: { ...session, until: at } });
  await harness.director.pause();
  return harness.snapshot();
}

/** Sorts an update for comparison, since events on different machines have no fixed order. */
function pictureOf({
  pods,
  owners,
  services,
  terminals,
  machines,
}: Awaited<ReturnType<DirectorHarness['snapshot']>>) {
  const byName = (a: { name: string }, b: { name: string }) => (a.name < b.name ? -1 : 1);
  return {
    pods: pods.toSorted(byName),
    owners: owners.toSorted(byName),
    services: services.toSorted(byName),
    terminals: terminals.toSorted((a, b) => (a.terminal < b.terminal ? -1 : 1)),
    machines: machines.toSorted(byName),
  };
}
