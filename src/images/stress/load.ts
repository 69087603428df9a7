/**
 * The load that `stress` and `stress-ng` cause.
 *
 * Simplified (CPU and memory): `stress` and `stress-ng` are one process each, write nothing to disk,
 * and cause load only in a container.
 */
import { type Process, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { noteMachineLoad } from '../../host/cpu/compute.ts';

export interface Load {
  readonly threads: number;
  readonly bytes: number;
  readonly seconds: number;
}

export const sizeUnits: Readonly<Record<string, number>> = { K: 1024, M: 1024 ** 2, G: 1024 ** 3 };
export const timeUnits: Readonly<Record<string, number>> = {
  M: 60,
  H: 3_600,
  D: 86_400,
  Y: 31_536_000,
};

/** The time until the workers have allocated their memory. */
export const rampUpMs = 500;
export const foreverMs = 1e12;

/** Uses CPU and memory until the time is over. */
export function* applyLoad(process: Process, { threads, bytes, seconds }: Load): Coroutine {
  const { cgroup } = process;
  noteMachineLoad(process);
  yield* sleep(rampUpMs);
  cgroup?.memory.use(process, bytes);
  if (process.isRunning) cgroup?.cpu.keepBusy(process, threads);
  yield* sleep(Math.min(foreverMs, Math.max(0, seconds * 1000 - rampUpMs)));
}
