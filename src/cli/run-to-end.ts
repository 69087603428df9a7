/** Runs a world as fast as possible until a script from the command line has ended. */
import type { Process } from '../host/index.ts';
import { exceededLimit, maxPlayedMs, maxYears } from '../session/session-limits.ts';
import type { World } from '../world/index.ts';
import { UsageError } from './command.ts';

/** Simulated ms between checks of whether the script has ended. */
const sliceMs = 100;
/** The number of slices between checks of whether it can still end. */
const slicesPerCheck = 100;
const slicesPerDay = 86_400_000 / sliceMs;

/** Throws a UsageError if the script cannot end within the limit of a session. */
export function runScriptToEnd(world: World, hasEnded: () => boolean): void {
  for (const _ of runScriptInSlices(world, hasEnded));
}

/** Does the same, and yields after each slice. */
export function* runScriptInSlices(world: World, hasEnded: () => boolean): Generator<void> {
  const before = new Set(processesOfLaptop(world));
  for (let slices = 1; !hasEnded(); slices++) {
    const own = slices % slicesPerCheck === 0 ? processesOfLaptop(world) : [];
    if (world.now > maxPlayedMs || onlySleepPastLimit(own.filter((one) => !before.has(one)))) {
      const { detail } = exceededLimit(maxYears, 'years');
      throw new UsageError(`the script would run for too long: ${detail}`, 1);
    }
    if (slices === slicesPerDay)
      process.stderr.write('kubarium: the script has run for a simulated day. Ctrl-C stops it.\n');
    world.runUntil(world.now + sliceMs);
    yield;
  }
}

const processesOfLaptop = ({ machines }: World): readonly Process[] => [
  ...(machines.get('laptop')?.processes.values() ?? []),
];

/** Whether the processes are only sleeps that end after the limit, and shells that wait for them. */
function onlySleepPastLimit(processes: readonly Process[]): boolean {
  const isPastLimit = ({ program, timeoutAt = 0 }: Process) =>
    program.name === 'sleep' && timeoutAt > maxPlayedMs;
  const isWaitingShell = ({ program, timeoutAt }: Process) =>
    /^(ba)?sh$/.test(program.name) && timeoutAt === undefined;
  return (
    processes.some(isPastLimit) && processes.every((one) => isPastLimit(one) || isWaitingShell(one))
  );
}
