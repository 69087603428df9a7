/** The result file that a learner hands in, at any step. Anyone can replay it to verify it. */
import type { MarkTime } from '../../session/mark-time.ts';
import { compareMarks, pointsIn } from '../../../lib/step-score.ts';
import { resultVersions, solvedStepsOf } from '../../../worker/for-lessons.ts';
import type { CountedSession, ResultFile } from '../../../worker/protocol.ts';
import { markTimeOf } from '../../session/best-session.ts';
import { sessionsOfLesson } from '../../session/session-slots.ts';
import { isBestKey } from '../../session/session-keys.ts';
import { isSameWork } from '../../session/work.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { download } from '../../ui/download.ts';
import { world } from '../../state/world.svelte.ts';
import { usedHelp } from '../help/used-help.ts';
import { fetchLesson } from '../library/fetch-lesson.ts';
import { bestResultOf, isBetter } from './best-results.ts';
import { withNeededFiles } from '../../state/sharing/shared-files.ts';

export interface SavedResult {
  readonly lesson: string;
  readonly fileName: string;
  readonly text: string;
}

/** Called when the learner saves a result. */
export const resultListeners = new Set<(result: SavedResult) => void>();

/** Returns the name of the downloaded file. */
export async function downloadResult(name: string): Promise<string | undefined> {
  const result = await createResult(name, await workToHandIn());
  if (result === undefined) return undefined;
  download(result.fileName, result.text);
  for (const listener of resultListeners) listener(result);
  return result.fileName;
}

/** Returns the open session with its solved steps. */
export async function openWork(): Promise<CountedSession | undefined> {
  const counted = await world.director?.exportCounted();
  // During a seek, the last view has them.
  return (
    counted &&
    world.lesson && {
      ...counted,
      reached: counted.reached ?? solvedStepsOf(world.lesson),
      grade: counted.grade ?? world.lesson.grade,
    }
  );
}

/** Returns the learner's own session of the open lesson with the highest mark, if possible the open one. */
export async function workToHandIn(): Promise<CountedSession | undefined> {
  const best = await bestResultOf(world.lessonId ?? '');
  const open = lifecycle.isForeign ? undefined : await openWork();
  const module = best && (await fetchLesson(best.lesson));
  return best && isBetter(best, open ?? {}, module?.lesson) ? best : open;
}

/** Returns undefined if there is no work of a lesson. */
export async function createResult(
  name: string,
  work: CountedSession | undefined,
): Promise<SavedResult | undefined> {
  const module = work?.session.lesson && (await fetchLesson(work.session.lesson.id));
  if (work === undefined || module === undefined) return undefined;
  const { session, reached = [], grade, edition, release } = work;
  const { lesson } = module;
  // Other branches are private, so they are left out.
  const { branches: _branches, at: _at, record: savedState, ...history } = session;
  const { end: _end, ...kept } = savedState ?? {};
  const assignment = lesson.id.startsWith('assignment-')
    ? (await import('../packs/carried-assignment.ts')).filesToCarry(lesson.id)
    : undefined;
  const { at, isExact } = await findMarkTime(lesson.id, work);
  const file = {
    ...history,
    ...(savedState === undefined ? {} : { record: kept as typeof savedState }),
    assignment,
    result: {
      name: name.trim(),
      at: new Date(at).toISOString(),
      ...(isExact && { isTimeExact: true }),
      reached,
      ...(grade && { grade }),
      ...resultVersions(session, lesson),
      help: usedHelp.of(lesson.id),
      ...(edition !== undefined && { edition }),
      ...(release !== undefined && { release }),
    },
  } satisfies ResultFile;
  const fileName = `${[lesson.id, ...fileNameParts(name)].join('-')}.json`;
  return {
    lesson: lesson.id,
    fileName,
    text: JSON.stringify(await withNeededFiles(file, session)),
  };
}

/** Returns when the learner first had the work's mark. Work without one has the time of its last change. */
async function findMarkTime(lesson: string, work: CountedSession): Promise<MarkTime> {
  const [, stored] =
    (await sessionsOfLesson(lesson)).find(([key, each]) =>
      pointsIn(work) > 0
        ? isBestKey(key) && compareMarks(work, each) <= 0
        : each.workedAt > 0 && isSameWork(work.session, each.session),
    ) ?? [];
  return stored ? markTimeOf(stored) : { at: Date.now(), isExact: true };
}

/** Returns the parts of a name that are safe in a file name on any system. */
export const fileNameParts = (name: string): readonly string[] =>
  name.match(/[\p{L}\p{N}]+/gu) ?? [];
