/** Each lesson's best result: the learner's own session with the highest mark. */
import type { Grade } from '../../../lib/grade.ts';
import { currentRelease } from '../../../lib/release.ts';
import { compareScores, type StepScore } from '../../../lib/step-score.ts';
import {
  compareResult,
  editionOfSession,
  type MarkComparison,
  markStatusOf,
} from '../../../worker/for-lessons.ts';
import type { CountedSession, Lesson, ResultFile, SessionFile } from '../../../worker/protocol.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { isBestKey, LESSON_KEY_PREFIX, lessonOfKey } from '../../session/session-keys.ts';
import { sessionsOfLesson } from '../../session/session-slots.ts';
import { database } from '../../session/database.ts';
import { isUncounted, loadSessions, saveCount, type StoredSession } from '../../session/store.ts';
import { continues } from '../../session/work.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { fetchLesson } from '../library/fetch-lesson.ts';

export interface BestResult {
  readonly lesson: string;
  /** The session that proves it, without other branches. */
  readonly session: SessionFile;
  /** The ids of the solved steps. Only an assignment's result may have none. */
  readonly reached: readonly string[];
  /** Set for an assignment. */
  readonly grade?: Grade | undefined;
  /** The lesson's edition when they were solved. */
  readonly edition: number;
  /** The release that counted them. */
  readonly release?: string | undefined;
}

/** The replays that this page has started, by the session's key. */
const replays = new Map<string, Promise<void>>();

/** Returns the best results of all lessons. The first call replays the sessions of earlier releases. */
export const bestResults = (): Promise<BestResult[]> =>
  findResults(async () => [...(await loadSessions(LESSON_KEY_PREFIX))]);

export const bestResultOf = async (lessonId: string): Promise<BestResult | undefined> =>
  (await findResults(() => sessionsOfLesson(lessonId)))[0];

/** Whether a best result has a higher mark than the open session, whose edition is by default the newest. */
export function isBetter(best: BestResult, open: StepScore, lesson: Lesson | undefined): boolean {
  const stepCounts = lesson?.editions?.map(({ length }) => length);
  const edition = open.edition ?? stepCounts?.length;
  return compareScores(best, { reached: open.reached, grade: open.grade, edition, stepCounts }) > 0;
}

/** Compares a best result with the open session, if that has replayed it and leaves it not verified. */
export function compareIfUnverified(
  best: BestResult,
  { session, reached: solved, grade }: CountedSession,
  lesson: Lesson,
): MarkComparison | undefined {
  const isAtEnd = (session.at ?? session.until) >= best.session.until;
  if (solved === undefined || !isAtEnd || !continues(session, best.session)) return undefined;
  const { reached, edition, release } = best;
  const result = {
    name: '',
    at: '',
    reached,
    grade: best.grade,
    edition,
    ...(release && { release }),
  };
  const file: ResultFile = { ...best.session, result };
  const comparison = compareResult(file, lesson, { solved, grade });
  return markStatusOf(comparison) === 'unverified' ? comparison : undefined;
}

/** Calls `listener` when any tab may have changed a best result. Returns a function that stops this. */
export const watchBestResults = (listener: () => void): (() => void) =>
  database.watch('sessions', listener);

async function findResults(load: () => Promise<[string, StoredSession][]>): Promise<BestResult[]> {
  const found = await load();
  const uncounted = found.filter(([key, stored]) => isUncounted(key, stored));
  for (const [key, stored] of uncounted) {
    // A session that cannot be replayed stays as it is, and the next page tries again.
    const replay = replays.get(key) ?? countSteps(key, stored).catch(() => undefined);
    replays.set(key, replay);
    await replay;
  }
  return (uncounted.length > 0 ? await load() : found).flatMap(([key, stored]) => {
    const { session, reached, grade, edition = 1, release } = stored;
    const lesson = lessonOfKey(key);
    const isResult = lesson && reached && isBestKey(key) && !isRefusal(checkSession(session));
    return isResult ? [{ lesson, session, reached, grade, edition, release }] : [];
  });
}

async function countSteps(key: string, stored: StoredSession): Promise<void> {
  const { lesson } = (await fetchLesson(lessonOfKey(key) ?? '')) ?? {};
  if (lesson === undefined) return;
  const reached = await runTask('solvedSteps', [stored.session, lesson]);
  await saveCount(key, {
    ...stored,
    reached,
    edition: editionOfSession(stored.session, lesson),
    release: currentRelease,
  });
}
