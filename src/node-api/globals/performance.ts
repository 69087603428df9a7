/** The time since the process has started. */
import { missingFunctions } from '../errors.ts';
import { now } from '../event-loop.ts';

let startedAt = 0;

export const performance = {
  ...missingFunctions(
    'performance.',
    'mark measure clearMarks clearMeasures getEntries getEntriesByName getEntriesByType timerify eventLoopUtilization',
  ),
  timeOrigin: 0,
  now: (): number => now() - startedAt,
};

export function startPerformanceClock(): void {
  startedAt = now();
  performance.timeOrigin = Date.now();
}
