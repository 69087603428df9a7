/** The CPU time that a program needs before its first instruction. */
import { type Started, startedWith } from '../../lib/corrections.ts';
import type { Cgroup } from './cgroup.ts';

/**
 * The clients that learners run in a loop or in a probe.
 *
 * Simplified (CPU and memory; note loadLoop): A client such as `wget` or `curl` takes 8 ms of CPU to start, so one
 * loop sends about 100 requests a second. A real BusyBox is several times as fast. Other small commands
 * start for free.
 */
const clientCosts: ReadonlyMap<string, number> = new Map([
  ...'curl dig host mysql mysqladmin nc nslookup pg_isready psql redis-cli wget'
    .split(' ')
    .map((name) => [name, 8] as const),
  ['mongosh', 600],
]);

interface LaunchedProgram {
  readonly name: string;
  readonly onSigterm?: unknown;
  readonly startMs?: number;
}

/** Returns the work in ms. A program that states its reaction to SIGTERM is its image's server. */
export function takeLaunchMs(
  { name, onSigterm, startMs = 0 }: LaunchedProgram,
  cgroup: Cgroup | undefined,
  machine: Started,
): number {
  if (!startedWith(machine, 'resourceModel')) return startMs;
  const work = onSigterm === undefined ? clientCosts.get(name) : 'server';
  if (work === undefined) return startMs;
  return startMs + (cgroup?.cpu.takeLaunchMs(work) ?? (work === 'server' ? 0 : work));
}
