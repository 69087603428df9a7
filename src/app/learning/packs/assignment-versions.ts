/**
 * Lets a learner continue in another version of an assignment. Each version has its own id, so their
 * work is copied to it. The original stays, because it counts for whoever has only that version.
 */
import { gradedItemsOfSession, gradeOf } from '../../../worker/for-lessons.ts';
import {
  type CoursePlan,
  findRewording,
  isWorkOfTask,
  lessonsOfTask,
  rewordAnswer,
  type Rewording,
  rewordSession,
  tasksOf,
} from '../../../worker/for-plans.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { checkSession, isRefusal, lessonOf } from '../../session/check.ts';
import { type Drafts, loadDrafts } from '../../session/drafts.ts';
import { isBestKey, LESSON_KEY_PREFIX, newKeyLike } from '../../session/session-keys.ts';
import { sessionsOfLesson } from '../../session/session-slots.ts';
import { addSessions, type StoredSession } from '../../session/store.ts';
import { continues, hasWork } from '../../session/work.ts';
import { usedHelp } from '../help/used-help.ts';
import { isFinished, markFinished } from '../progress/finished.svelte.ts';
import { firstAnswers } from '../progress/first-answers.ts';
import { progress } from '../progress/progress.svelte.ts';
import { isMadeOnPage } from './carried-assignment.ts';
import { library } from './library.svelte.ts';
import { packMessages } from './messages.ts';

/** Returns undefined unless both are versions of one assignment with the same goals. Two tasks of a plan never are. */
export function rewordingBetween(from: string, to: string): Rewording | undefined {
  if (from === to || !isMadeOnPage(from) || !isMadeOnPage(to)) return undefined;
  const [before, after] = [library.find(from), library.find(to)];
  const areTwoTasks = library.plans.some((plan) => {
    const [one, other] = [from, to].map((lesson) =>
      tasksOf(plan).find((task) => isWorkOfTask(task, { lesson })),
    );
    return one && other && one !== other;
  });
  return before && after && !areTwoTasks ? findRewording(before.module, after.module) : undefined;
}

/** Returns a session of another version as one of this version. Returns any other session as it is. */
export function sessionInVersion(session: SessionFile, id: string): SessionFile {
  const rewording = rewordingBetween(lessonOf(session) ?? '', id);
  return rewording ? rewordSession(session, rewording) : session;
}

const otherAssignments = (id: string): string[] => [
  ...new Set(
    library.packs
      .flatMap(({ lessons }) => lessons.map(({ entry }) => entry.id))
      .filter((each) => each !== id && isMadeOnPage(each)),
  ),
];

const workOn = async (id: string): Promise<[string, StoredSession][]> =>
  (await sessionsOfLesson(id)).filter(
    ([, { session }]) => !isRefusal(checkSession(session)) && hasWork(session),
  );

/** Prepares the opening of an assignment. Returns a notice if work on an earlier version cannot continue. */
export async function continueOtherVersions(id: string): Promise<string | undefined> {
  const others = otherAssignments(id);
  for (const other of others) await copyWork(other, id);
  if ((await workOn(id)).length > 0) return undefined;
  for (const other of others) {
    if (
      isEarlierVersion(other, id) &&
      !rewordingBetween(other, id) &&
      (await workOn(other)).length > 0
    )
      return packMessages.current.startsAgain;
  }
  return undefined;
}

/** Gives a plan's tasks the work on versions that came by another link, and would not count for them. */
export async function adoptOutsideVersions(plan: CoursePlan): Promise<void> {
  for (const versions of tasksOf(plan).map(lessonsOfTask)) {
    const id = versions.at(-1) ?? '';
    for (const other of isMadeOnPage(id) ? otherAssignments(id) : [])
      if (!versions.includes(other)) await copyWork(other, id);
  }
}

/** A plan lists a task's versions. An assignment that came alone has only its title to tell. */
function isEarlierVersion(other: string, id: string): boolean {
  const task = library.plans.flatMap(tasksOf).find((each) => isWorkOfTask(each, { lesson: id }));
  if (task !== undefined) return isWorkOfTask(task, { lesson: other });
  return library.find(other)?.entry.title.en === library.find(id)?.entry.title.en;
}

/** Copies the best result, and the latest session unless the learner has worked in this version since. */
async function copyWork(from: string, to: string): Promise<void> {
  const rewording = rewordingBetween(from, to);
  const lesson = library.find(to)?.module.lesson;
  const sources = rewording ? await workOn(from) : [];
  if (rewording === undefined || sources.length === 0) return;
  const convert = ({ isOriginal: _, ...stored }: StoredSession): StoredSession => {
    const session = rewordSession(stored.session, rewording);
    const items = gradedItemsOfSession(session, lesson);
    const grade = items && stored.grade && gradeOf(items, stored.grade.earned);
    return { ...stored, session, ...(grade && { grade }) };
  };
  const key = LESSON_KEY_PREFIX + to;
  const copies = new Map<string, StoredSession & { readonly drafts?: Drafts }>();
  const [, best] = sources.find(([each]) => isBestKey(each)) ?? [];
  if (best) copies.set(`${key}/best`, convert(best));
  const [latestKey = '', latest] = sources.find(([each]) => !isBestKey(each)) ?? [];
  const own = await sessionsOfLesson(to);
  const [, open] = own.find(([each]) => !isBestKey(each)) ?? [];
  const isWorkedOn = own.some(([, { session }]) => hasWork(session));
  const copy = latest && { ...convert(latest), drafts: await loadDrafts(latestKey) };
  if (copy && open === undefined) copies.set(key, copy);
  else if (copy && open && !continues(open.session, copy.session)) {
    // The session with the latest work is the one that opens.
    const workedAt = Math.max(copy.workedAt, open.workedAt + 1);
    if (!isWorkedOn || copy.workedAt > open.workedAt)
      copies.set(newKeyLike(key), { ...copy, workedAt });
  }
  await addSessions(copies);
  usedHelp.add(to, usedHelp.of(from));
  firstAnswers.copy(from, to, (question, answer) => rewordAnswer(rewording, question, answer));
  if (!isWorkedOn) copyProgress(from, to);
}

function copyProgress(from: string, to: string): void {
  for (const step of progress.stepsOf(from)) progress.markSolved(to, step);
  if (isFinished(from)) markFinished(to);
}
