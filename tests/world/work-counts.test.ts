/**
 * Counts the simulation's work with a fixed seed, so that added work shows without any timing.
 * After a deliberate change, review the new counts: `npx vitest run tests/world/work-counts --update`.
 */
import { expect, test } from 'vitest';
import { definitionOf, openWithDeployment } from '../../src/cli/bench/worlds.ts';
import type { TraceEntry } from '../../src/kernel/index.ts';

test('an idle hour and one Pod take the recorded numbers of events and requests', async () => {
  const counts = new Map<string, number>();
  const add = (name: string): void => void counts.set(name, (counts.get(name) ?? 0) + 1);
  function countRecord({ record }: TraceEntry): void {
    if (record.type === 'write') add('writes');
    if (record.type !== 'request') return;
    add('requests');
    add(`requests of ${String(record['user']).replace(/^system:node:.*/, 'system:nodes')}`);
  }
  const options = { sink: countRecord, logsTransitions: false };
  const { world, startPods } = openWithDeployment(definitionOf('three-nodes'), options);

  function report(title: string, work: () => void): string {
    counts.clear();
    const before = world.shard.steps;
    work();
    counts.set('events', world.shard.steps - before);
    const lines = [...counts.keys()]
      .toSorted()
      .map((name) => `${String(counts.get(name)).padStart(8)} ${name}\n`);
    return `${title}\n${lines.join('')}`;
  }

  const reports = [
    report('An idle hour', () => world.runUntil(world.now + 3_600_000)),
    report('A Deployment of one Pod, until it is Ready', () => void startPods(1)),
  ];
  await expect(reports.join('\n')).toMatchFileSnapshot('./work-counts.txt');
});
