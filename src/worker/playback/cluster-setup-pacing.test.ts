/** Tests the pacing of cluster setup at explain speed, with a manual clock. */
import { expect, it, vi } from 'vitest';
import type { ActivityType, ViewUpdate } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';

async function opened(world: string) {
  const harness = new DirectorHarness();
  await harness.director.open({ world });
  // Nothing here seeks, and each checkpoint would play the whole history again.
  vi.spyOn(harness.director.replayer.checkpoints, 'workOn').mockReturnValue();
  const type = (text: string) => harness.director.act({ type: 'line', terminal: 'console', text });
  /** Plays until a sentence of this type is narrated. Returns the real seconds that it took. */
  const until = async (did: ActivityType) => {
    const from = harness.real;
    let news: readonly ViewUpdate[] = [];
    while (!news.some(({ story }) => story?.some((each) => each.did === did))) {
      const seen = harness.updates.length;
      await harness.pass(16);
      news = harness.updates.slice(seen);
    }
    return (harness.real - from) / 1000;
  };
  return { harness, type, until };
}

it(
  'speeds through the five minutes that `join` waits for an absent API server',
  { timeout: 60_000 },
  async () => {
    const { harness, type, until } = await opened('prepared');
    const flags = '--token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification';
    await type(`ssh worker-1 kubeadm join 192.168.56.10:6443 ${flags}`);
    await until('awaiting');
    const from = harness.now;
    expect(await until('kubeadm-failed')).toBeLessThan(16);
    expect(harness.now - from).toBeGreaterThan(299_000);
  },
);

it(
  'slows down for each phase, idles without a Pod network, and clears a reset cluster',
  { timeout: 60_000 },
  async () => {
    const { harness, type, until } = await opened('prepared');
    await type('ssh control-plane kubeadm init');
    await until('phase');
    for (let phase = 0; phase < 5; phase += 1) expect(await until('phase')).toBeGreaterThan(2);
    expect(await until('kubeadm-done')).toBeLessThan(60);
    await harness.pass(40_000);
    expect(harness.playback.factor).toBe(1);
    await type('ssh control-plane kubeadm reset phase preflight -f');
    await until('phase');
    await harness.pass(3_000);
    expect((await harness.snapshot()).pods).not.toEqual([]);
    await type('ssh control-plane kubeadm reset -f');
    await until('kubeadm-done');
    const { pods, machines } = await harness.snapshot();
    expect(pods).toEqual([]);
    expect(machines.filter(({ nodeStatus }) => nodeStatus)).toEqual([]);
  },
);

it(
  'does not slow down for heartbeats, and shows each vote in flight',
  { timeout: 60_000 },
  async () => {
    const { harness, until } = await opened('ha');
    await harness.pass(2_000);
    const from = harness.now;
    await harness.pass(5_000);
    expect(harness.now - from).toBeCloseTo(5_000, -3);
    const { machines } = await harness.snapshot();
    const machine = machines.find(({ raft }) => raft?.role === 'leader')?.name ?? '';
    await harness.director.act({ type: 'fault', fault: { do: 'power-off', machine } });
    expect(await until('elected')).toBeLessThan(20);
    const votes = harness.updates
      .flatMap(({ flights }) => flights)
      .filter(({ kind }) => kind === 'vote');
    const seen = votes.filter(
      ({ sentAt, dueAt }) =>
        harness.updates.filter(({ now }) => sentAt < now && now < dueAt).length > 20,
    );
    expect(new Set(seen.map(({ what }) => what))).toEqual(
      new Set(['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp']),
    );
  },
);
