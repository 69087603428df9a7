/** Replays a learner's session in this page, read-only. The page is a guest, so it stores nothing. */
import { type LearnerDetails, sandboxKey, taskKey } from '../../../lib/classroom.ts';
import { fetchLesson } from '../../learning/library/fetch-lesson.ts';
import { openCarried } from '../../learning/packs/carried-assignment.ts';
import { checkSession, isRefusal, lessonOf } from '../../session/check.ts';
import { showSession } from '../../state/sessions/switch-session.ts';
import { startPage, connectDirector } from '../../state/start-page.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { messages } from './messages.ts';
import { askAsTeacher } from './teacher.ts';

export async function refuseChange(): Promise<undefined> {
  notify(messages.current.cannotChange, 'bad');
  return undefined;
}

/** Starts the director, and takes away its methods that change a history. */
export async function startReadOnly(): Promise<void> {
  const director = await connectDirector();
  const refused = { act: refuseChange, move: refuseChange, restartStep: refuseChange };
  const restoreStep = () => refuseChange().then(() => ({ is: 'cancelled' }) as const);
  await startPage({ ...director, ...refused, restoreStep, undo: refuseChange });
}

/** Returns the key of the session that a learner is in. */
export const liveKeyOf = ({ position, exam }: LearnerDetails): string =>
  position?.lesson ?? (exam?.isInTask ? taskKey : sandboxKey);

/** Opens the session that the learner is in, paused. Returns false if that is not possible. */
export async function openCopy(learner: LearnerDetails): Promise<boolean> {
  const key = encodeURIComponent(liveKeyOf(learner));
  const reply = await askAsTeacher(`learners/${learner.id}/sessions/${key}`);
  const saved = checkSession('value' in reply ? reply.value : undefined);
  if (isRefusal(saved)) return false;
  const lessonId = lessonOf(saved);
  await openCarried(lessonId ?? '', async () => JSON.stringify('value' in reply && reply.value));
  const lesson = lessonId === undefined ? undefined : (await fetchLesson(lessonId))?.lesson;
  if (lessonId !== undefined && !lesson) notify(messages.current.unknownLesson, 'bad');
  const { lesson: _, ...withoutLesson } = saved;
  const session = { ...(lesson ? saved : withoutLesson), at: saved.at ?? saved.until };
  const refusal = await showSession({ session, ...(lesson && { lesson }) });
  return refusal === undefined;
}
