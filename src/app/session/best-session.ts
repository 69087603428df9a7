/** Decides which session is a lesson's best result, and when its mark was earned. */
import { isObject } from '../../lib/json.ts';
import { parseGrade } from '../../lib/grade.ts';
import { earlierOf, type MarkTime, markTimeIn } from './mark-time.ts';
import { compareMarks, compareScores } from '../../lib/step-score.ts';
import type { CountedSession, SessionFile } from '../../worker/protocol.ts';
import { continues, isSameWork } from './work.ts';

export interface TimedWork extends CountedSession {
  /** When its work last changed, in real ms since 1970. */
  readonly workedAt: number;
  /** When it reached its mark. A lesson's best result has the earliest time of all sessions with that mark. */
  readonly earned?: MarkTime | undefined;
}

export const markTimeOf = ({ earned, workedAt }: TimedWork): MarkTime =>
  earned ?? { at: workedAt, isExact: false };

/**
 * Returns the new best result, or undefined if `best` stays. With the same score, only a continuation
 * replaces its session, since that may have answered the last quiz. Only a higher mark gets a later time.
 */
export function improveBest<Work extends TimedWork>(
  best: Work | undefined,
  next: Work,
): Work | undefined {
  const gain = compareScores(next, best);
  const { branches: _branches, at: _at, ...session } = next.session;
  if (best === undefined) return gain > 0 ? { ...next, session } : undefined;
  const rise = compareMarks(next, best);
  if (rise < 0) return undefined;
  // Waiting or a later release can raise the mark of work that was stored before.
  const isSame = isSameWork(next.session, best.session);
  const workedAt = isSame ? Math.min(next.workedAt, best.workedAt) : next.workedAt;
  const own = markTimeOf(next);
  const earned =
    rise > 0 ? { ...own, at: Math.min(own.at, workedAt) } : earlierOf(markTimeOf(best), own);
  if (gain > 0 || (gain === 0 && continues(next.session, best.session)))
    return { ...next, session, workedAt, earned, edition: gain > 0 ? next.edition : best.edition };
  return earned === own ? { ...best, earned } : undefined;
}

/**
 * Returns when the open session reached its mark.
 * @param before the session as it was last stored.
 * @param file the file from which it was opened, which may be a result from another computer.
 */
export function timeOfOpenMark(
  open: TimedWork,
  before: TimedWork | undefined,
  file: SessionFile | undefined,
): MarkTime {
  const { result } = (file ?? {}) as { readonly result?: unknown };
  const claimed = markTimeIn(result);
  if (file && claimed && isObject(result) && continues(open.session, file)) {
    const reached = Array.isArray(result['reached']) ? result['reached'] : [];
    const claim = { reached, grade: parseGrade(result['grade']), edition: open.edition };
    if (compareMarks(open, claim) <= 0) return claimed;
  }
  if (before !== undefined && compareMarks(open, before) === 0) return markTimeOf(before);
  // A mark that is first counted now is as old as the session's work, or older.
  const isCountedLater = before !== undefined && before.reached === undefined;
  return { at: open.workedAt, isExact: !isCountedLater };
}
