/** Decides whether a mark was earned after its task's due date. */
import type { ResultRow } from '../results/result-row.ts';

/** `unknown`: the files have only the time of a later command, and that is after the due date. */
export type Lateness = 'on-time' | 'late' | 'unknown';

/**
 * @param rows all of a learner's results that have the mark.
 * @param dayOf returns the day of a time in ISO 8601, in the class's time zone.
 */
export function latenessOf(
  rows: readonly ResultRow[],
  due: string | undefined,
  dayOf: (at: string) => string,
): Lateness {
  const [at] = rows.flatMap((row) => row.at || []).toSorted();
  if (due === undefined || at === undefined || dayOf(at) <= due) return 'on-time';
  const { mark } = rows.find((row) => row.at === at) ?? {};
  // Without points, nothing was earned, at any time.
  if (mark?.score.points === 0) return 'on-time';
  return mark?.isOlderThanFile ? 'unknown' : 'late';
}
