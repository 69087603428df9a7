import { expect, test } from 'vitest';
import { standaloneMachine } from '../../testing.ts';
import { SharedCpu } from './shared-cpu.ts';

function startCpu(machine, config) {
  const image = { cpu: { startMs: 0, idleMillis: 0, requestMs: 0 } };
  const cpu = new SharedCpu({ image, config, sandbox: {} }, machine);
  cpu.start(0);
  return cpu;
}

test.each([
  [undefined, 50, 50, 0],
  [0, 50, 50, 0],
  [100, 10, 10, 0],
  [100, 1_010, 10_000, 100],
  [1, 11, 1_000, 10],
  [1_500, 1_000, 1_000, 0],
])(
  'under a limit of %s, %i ms of work take %i ms, with %i throttled periods',
  (limit, work, ms, periods) => {
    const { shard, machine } = standaloneMachine();
    const cpu = startCpu(machine, { cpuLimitMillis: limit });
    let doneAt;
    cpu.run({}, work, () => (doneAt = machine.site.now));
    shard.runUntil(60_000);
    expect(doneAt / ms).toBeCloseTo(1, 2);
    expect(Math.abs(cpu.statistics.throttledPeriods - periods)).toBeLessThanOrEqual(
      Math.sign(periods),
    );
  },
);

test.each([1, 2, 3, 4, 5])(
  'random work is all done, within the limits and the CPUs (seed %i)',
  (seed) => {
    const { shard, machine } = standaloneMachine({}, seed);
    const random = machine.site.randomFor('test');
    const containers = [50, 300, 1_200, Infinity, Infinity].map((limit) => ({
      limit,
      cpu: startCpu(machine, { cpuLimitMillis: limit, podCpuRequestMillis: random.below(500) }),
      workMs: 0,
    }));
    let open = 0;
    for (let now = 10; now < 5_000; now += 10) {
      shard.runUntil(now);
      const used = containers.map(({ cpu }) => cpu.statistics.usedMs);
      expect(used.reduce((a, b) => a + b)).toBeLessThanOrEqual(2 * now);
      expect(containers.every(({ limit }, i) => used[i] <= (limit * (now + 101)) / 1000)).toBe(
        true,
      );
      const [container, ms] = [containers[random.below(5)], random.below(80)];
      container.workMs += ms;
      open += 1;
      container.cpu.run({}, ms, () => (open -= 1));
    }
    shard.runUntil(1e6);
    expect(open).toBe(0);
    for (const { cpu, workMs } of containers)
      expect(cpu.statistics.usedMs / workMs).toBeCloseTo(1, 2);
  },
);
