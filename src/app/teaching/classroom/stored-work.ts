/** Turns a learner's own work into the files that the class gets. They are those of "Hand in". */
import { pointsIn } from '../../../lib/step-score.ts';
import { isLessonKey } from '../../../lib/classroom.ts';
import type { ExamFile } from '../../../worker/for-lessons.ts';
import type { CountedSession } from '../../../worker/protocol.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { textOf } from '../../exams/review/exam-result.ts';
import { startReview } from '../../exams/review/review.svelte.ts';
import { keyOfResult, listResults } from '../../exams/sitting/attempts.ts';
import { percentOf } from '../../exams/sitting/result-summary.ts';
import { readAttempt } from '../../exams/sitting/running.ts';
import { bestResults } from '../../learning/progress/best-results.ts';
import { createResult } from '../../learning/progress/result-file.ts';
import { isForeignKey, LESSON_KEY_PREFIX, lessonOfKey } from '../../session/session-keys.ts';
import { loadSessions } from '../../session/store.ts';
import { hasWork } from '../../session/work.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { keeper } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import type { WorkFile } from './sender.ts';
import { withNeededFiles } from '../../state/sharing/shared-files.ts';

/** The keys of the exams that this page has started to judge. */
const judged = new Set<string>();

/** Returns the open session, or undefined if another was opened meanwhile. */
export async function openSessionFile(key: string, name: string): Promise<WorkFile | undefined> {
  const { slot } = keeper;
  const work = await world.director?.exportCounted(true).catch(() => undefined);
  if (work === undefined || slot !== keeper.slot || lifecycle.isOpening) return undefined;
  return { ...sessionFile(key, name, work), kind: 'sessions' };
}

/** Returns the handed-in exams, and each started lesson's best result or else its latest session. */
export async function storedFiles(name: string): Promise<readonly WorkFile[]> {
  const lessons = new Map<string, WorkFile>();
  for (const best of await bestResults())
    lessons.set(best.lesson, sessionFile(best.lesson, name, best));
  for (const [key, stored] of await loadSessions(LESSON_KEY_PREFIX)) {
    const lesson = lessonOfKey(key) ?? '';
    if (isLessonKey(lesson) && !lessons.has(lesson) && hasWork(stored.session))
      lessons.set(lesson, sessionFile(lesson, name, stored));
  }
  const exams = (await listResults()).filter(({ isImported }) => !isImported);
  for (const exam of exams) finishJudging(exam);
  return [...exams.map(examFile), ...lessons.values()];
}

/** Whether anybody has worked in this page's profile. If the store does not answer, they may have. */
export async function hasStoredWork(): Promise<boolean> {
  let isUnreadable = false;
  const sessions = [...(await loadSessions('', () => (isUnreadable = true)))];
  return (
    isUnreadable ||
    sessions.some(([key, { session }]) => !isForeignKey(key) && hasWork(session)) ||
    examEntries.some(({ id }) => readAttempt(id) !== undefined) ||
    (await listResults()).length > 0
  );
}

function sessionFile(key: string, name: string, work: CountedSession): WorkFile {
  if (!isLessonKey(key))
    return {
      kind: 'sessions',
      key,
      progress: 0,
      text: async () => JSON.stringify(await withNeededFiles(work.session)),
    };
  const text = async (): Promise<string | undefined> =>
    (await createResult(name, work).catch(() => undefined))?.text;
  return { kind: 'best', key, progress: pointsIn(work), text };
}

function scoreOf(file: ExamFile): number | undefined {
  const entry = examEntries.find(({ id }) => id === file.exam);
  return entry && percentOf(file, entry);
}

/** Adds the percentage for the board, because the server does not have the exams. */
function examFile(file: ExamFile): WorkFile {
  const sent = { ...file, percent: scoreOf(file) };
  const progress = sent.percent === undefined ? 0 : 1;
  return { kind: 'exams', key: keyOfResult(file), progress, text: () => textOf(sent) };
}

/** Scores an exam whose page was closed before every task was judged. */
function finishJudging(file: ExamFile): void {
  if (scoreOf(file) !== undefined || judged.has(keyOfResult(file))) return;
  judged.add(keyOfResult(file));
  startReview(file);
}
