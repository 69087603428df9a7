/** Skips the idle time at the end of a session that is slow to open. */
import type { Ms } from '../../kernel/index.ts';
import type { TimelineEntry } from '../../session/timeline-entry.ts';

/** A replay may stop after `timeoutMs` of real time, if it is `idleMs` past the last input. */
const timeoutMs = 4_000;
const idleMs: Ms = 600_000;

/** Starts the timer. Returns a function that checks whether the replay may stop at a given time. */
export function replayTimeLimit(clock: () => number, inputs: readonly TimelineEntry[]) {
  const end = clock() + timeoutMs;
  const idleFrom = (inputs.at(-1)?.at ?? 0) + idleMs;
  return (now: Ms) => clock() > end && now > idleFrom;
}
