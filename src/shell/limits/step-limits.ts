/**
 * Limits on computation. Programs normally compute in zero simulated time. A long computation must
 * take some, or one endless loop would stop the simulated clock.
 */
import { countRegExpSteps } from '../../kernel/regexp/linear.ts';
import { type Process, sleep } from '../../host/index.ts';
import { compute, whileBusy } from '../../host/cpu/compute.ts';
import { workCosts } from '../../host/cpu/work-budget.ts';
import { startedWith } from '../../lib/corrections.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** The steps that take no time. Hand-written scripts stay below this. */
const freeSteps = 20_000;
/** The speed of a machine beyond the free steps. It is lower than the simulation's real speed. */
const stepsPerMs = 25;
/** The shortest pause. A few long pauses cost less than many short ones. */
const minPauseMs = 20;

interface Meter {
  at: number;
  owed: number;
}

const meters = new WeakMap<object, Meter>();

const sharesCpus = ({ cgroup, machine }: Process): boolean =>
  cgroup !== undefined && startedWith(machine, 'resourceModel');

/** Returns the meter of a process's container, or of its machine. */
function meterOf(process: Process): Meter {
  const key = (sharesCpus(process) && process.cgroup) || process.machine;
  let meter = meters.get(key);
  if (meter === undefined) meters.set(key, (meter = { at: process.site.now, owed: 0 }));
  return meter;
}

/** Counts a program's steps. Returns true if it must call `throttle` before the next one. */
export function countSteps(process: Process, steps = 1): boolean {
  const { now } = process.site;
  const meter = meterOf(process);
  if (now > meter.at) {
    meter.owed = Math.max(0, meter.owed - (now - meter.at) * stepsPerMs);
    meter.at = now;
  }
  meter.owed += steps;
  process.charge(steps * workCosts.step);
  return meter.owed > freeSteps;
}

/** Computes for the time that the steps beyond the free ones take. */
export function* throttle(process: Process): Coroutine {
  const meter = meterOf(process);
  const ms = Math.max(minPauseMs, Math.ceil((meter.owed - freeSteps) / stepsPerMs));
  if (!sharesCpus(process)) return yield* whileBusy(process, sleep(ms));
  yield* compute(process, ms);
  // The time spent waiting for a CPU pays for no steps.
  meter.at = Math.max(meter.at, process.site.now - ms);
}

/** Counts the work on a value as steps, if it is large enough to matter. The next pause pays for it. */
export function countSize(process: Process, characters: number, items = 0): void {
  const steps = characters / 1000 + items / 4;
  if (steps > 10) countSteps(process, steps);
}

/** Runs `work` and counts the steps of the slow regular expression matches in it. */
export function countMatches<Result>(process: Process, work: () => Result): Result {
  const before = countRegExpSteps();
  const result = work();
  countSize(process, 5 * (countRegExpSteps() - before));
  return result;
}
