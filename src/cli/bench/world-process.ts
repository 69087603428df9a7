/**
 * A process that boots a world, starts Pods or idles, and prints its figures as JSON.
 * Arguments: the world, the number of Pods, and the simulated seconds to idle.
 */
import { performance } from 'node:perf_hooks';
import type { Node } from '../../api/types.gen.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { type WorldFigures, cpuSeconds, heapBytes } from './process-figures.ts';
import { definitionOf, openWithDeployment } from './worlds.ts';

const [name = '', pods = '0', idleSeconds = '0'] = process.argv.slice(2);

const readyNodes = new Set<string>();
function trackNodes({ record }: TraceEntry): void {
  const node = record['object'] as Node | undefined;
  if (record.type !== 'write' || node?.kind !== 'Node') return;
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  readyNodes[ready?.status === 'True' ? 'add' : 'delete'](node.metadata.name);
}

// As in `kubarium run`, no page shows the statecharts.
const options = { sink: trackNodes, logsTransitions: false };
const { world, startPods } = openWithDeployment(definitionOf(name), options);
const heapAtBoot = heapBytes();
const start = { cpu: cpuSeconds(), real: performance.now() };
const readyPods = Number(pods) > 0 ? startPods(Number(pods)) : 0;
world.runUntil(world.now + Number(idleSeconds) * 1_000);
const figures: WorldFigures = {
  workCpuSeconds: cpuSeconds() - start.cpu,
  workRealSeconds: (performance.now() - start.real) / 1_000,
  readyPods,
  readyNodes: readyNodes.size,
  addedHeapBytes: heapBytes() - heapAtBoot,
  peakBytes: process.resourceUsage().maxRSS * 1_024,
};
console.log(JSON.stringify(figures));
