/** Measures CPU time and memory in clusters of hollow nodes, each run in a new process. */
import path from 'node:path';
import { UsageError } from '../command.ts';
import { builtFolder, runJob } from './child-process.ts';
import { type Measurement, measurement, median, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { type WorldFigures, allPodsReady } from './process-figures.ts';

export const worldProcess = path.join(builtFolder, 'bench-world.js');
export const fleetOf = (nodes: number): string => `fleet-${nodes}`;

const maxNodes = 5_000;
/** A multiple of the periods of the nodes' Leases. */
const idleSeconds = 300;

async function runFleet(nodes: number, pods: number, seconds: number): Promise<WorldFigures> {
  const args = ['--expose-gc', worldProcess, fleetOf(nodes), String(pods), String(seconds)];
  const { stdout } = await runJob({ args, expected: allPodsReady(pods) });
  const figures = JSON.parse(stdout) as WorldFigures;
  // The control plane is a node too.
  if (figures.readyNodes === nodes + 1) return figures;
  throw new UsageError(`only ${figures.readyNodes} nodes of ${fleetOf(nodes)} are Ready`, 1);
}

/** Measures one Deployment on 1, 10 and 50 times `nodes`. The boot does not count. */
export async function measureCostPerPod({
  runs,
  pods = 1_000,
  nodes,
}: BenchOptions): Promise<readonly Measurement[]> {
  const rows: Measurement[] = [];
  for (const size of new Set([1, 10, 50].map((factor) => Math.min(nodes * factor, maxNodes)))) {
    const samples = await repeat(runs, () => runFleet(size, pods, 0));
    const name = `${pods} Pods on ${fleetOf(size)}`;
    const cpuMs = median(samples.map(({ workCpuSeconds }) => workCpuSeconds * 1_000));
    const heapKb = median(samples.map(({ addedHeapBytes }) => addedHeapBytes / 1_000));
    rows.push(
      measurement(`${name}, CPU`, cpuMs / pods, 'CPU ms/Pod'),
      measurement(`${name}, heap`, heapKb / pods, 'kB/Pod'),
    );
  }
  return rows;
}

/** Measures 50 times `nodes` without Pods. */
export async function measureIdleFleet({
  runs,
  nodes,
}: BenchOptions): Promise<readonly Measurement[]> {
  const size = Math.min(nodes * 50, maxNodes);
  const samples = await repeat(runs, () => runFleet(size, 0, idleSeconds));
  const peakMb = median(samples.map(({ peakBytes }) => peakBytes / 1e6));
  const seconds = median(samples.map(({ workRealSeconds }) => workRealSeconds));
  return [
    measurement(`idle ${fleetOf(size)}, peak memory`, peakMb, 'MB', '<= 1000'),
    measurement(`idle ${fleetOf(size)}`, idleSeconds / seconds, 's/s', '>= 1'),
  ];
}
