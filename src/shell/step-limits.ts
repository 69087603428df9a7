/**
 * Limits on computation. Programs normally compute in zero simulated time. A long computation must
 * take some, or one endless loop would stop the simulated clock.
 */
import { countRegExpSteps } from '../kernel/regexp/linear.ts';
import { type Machine, type Process, sleep } from '../host/index.ts';
import { usageRecorderOf } from '../host/runtime/standalone.ts';
import type { Coroutine } from '../kernel/index.ts';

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

const meters = new WeakMap<Machine, Meter>();

/** Counts a program's steps. Returns true if it must call `throttle` before the next one. */
export function countSteps({ machine, site }: Process, steps = 1): boolean {
  let meter = meters.get(machine);
  if (meter === undefined) meters.set(machine, (meter = { at: site.now, owed: 0 }));
  if (site.now !== meter.at) {
    meter.owed = Math.max(0, meter.owed - (site.now - meter.at) * stepsPerMs);
    meter.at = site.now;
  }
  meter.owed += steps;
  return meter.owed > freeSteps;
}

/** Sleeps for the time that the steps beyond the free ones take. */
export function* throttle(process: Process): Coroutine {
  const owed = (meters.get(process.machine)?.owed ?? 0) - freeSteps;
  yield* whileBusy(process, sleep(Math.max(minPauseMs, Math.ceil(owed / stepsPerMs))));
}

/** Reports that the process uses one core for as long as it waits. */
export function* whileBusy<Result>(process: Process, wait: Coroutine<Result>): Coroutine<Result> {
  const runtime = usageRecorderOf(process);
  runtime?.keepBusy(process, 1_000);
  const result = yield* wait;
  runtime?.keepBusy(process, 0);
  return result;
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
