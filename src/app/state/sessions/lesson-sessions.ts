/** Opens the sessions of lessons, without losing the learner's earlier work on them. */
import type { Lesson, OpenRequest, SessionFile } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { LESSON_KEY_PREFIX } from '../../session/session-keys.ts';
import { newSlot, type SessionSlot, slotOfLesson } from '../../session/session-slots.ts';
import { continues, hasWork } from '../../session/work.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { sessionParts } from '../parts.ts';
import { openDrafts } from './open-drafts.svelte.ts';
import { pictureOf } from './sandbox-sessions.ts';
import { resumeSession } from './saved-sessions.ts';
import { keeper, saver } from './saver.ts';
import { switchSession, changeOwner, replaceSession } from './switch-session.ts';

interface LessonOptions {
  /** Whether to start again, instead of continuing `saved` or the stored session. */
  readonly isAnew?: boolean | undefined;
  readonly saved?: SessionFile | undefined;
  /** One of the lesson's other worlds, as an exam of an earlier release needs. */
  readonly world?: string;
}

/** Opens a lesson in place of the session that is open, or still opening. */
export async function openLesson(id: string, options: LessonOptions = {}): Promise<void> {
  await lifecycle.requested;
  await switchToLesson(id, options);
}

/** Returns false, with a notice, if there is no such lesson. */
export async function switchToLesson(id: string, options: LessonOptions = {}): Promise<boolean> {
  const { lesson } = (await sessionParts.current.fetchLesson(id)) ?? {};
  if (lesson === undefined) {
    await sessionParts.current.reportMissingLesson(id);
    return false;
  }
  await saver.saveNow();
  const notice = await sessionParts.current.continueOtherVersions(id).catch(() => undefined);
  let slot = await slotOfLesson(id);
  const stored = slot.stored?.session;
  const session = options.isAnew ? undefined : (options.saved ?? stored);
  const drafts = stored && session !== stored ? await openDrafts.of(slot) : {};
  const hasDrafts = Object.keys(drafts).length > 0;
  if (stored !== undefined && !mayReplace(stored, hasDrafts, options)) {
    slot = newSlot(slot.key);
    // An earlier moment of a session has its drafts, as after a rewind.
    if (session && continues(stored, session)) openDrafts.copyTo(slot, drafts);
  } else if (hasDrafts && session === undefined) openDrafts.clear(slot);
  if (!(await resumeSession({ slot, session }, lesson)))
    await startLesson(lesson, session === undefined ? slot : newSlot(slot.key), options);
  if (notice !== undefined) notify(notice, 'good');
  return true;
}

async function startLesson(
  lesson: Lesson,
  slot: SessionSlot,
  options: LessonOptions,
): Promise<void> {
  const fresh = { lesson, world: options.world ?? lesson.world.name, seed: lesson.world.seed };
  const startsEmpty = lesson.setup.apply.length === 0 && !lesson.setup.run?.length;
  // The demo's Pods would contradict any lesson's text.
  const showsPicture = lifecycle.isDemo || (startsEmpty && !lifecycle.hasStarted);
  const picture = showsPicture ? pictureOf(fresh.world) : undefined;
  await switchSession(fresh, { picture, slot });
}

/** Only a restart of the learner's own session replaces their work, and nothing replaces a damaged session. */
function mayReplace(
  stored: SessionFile,
  hasDrafts: boolean,
  { isAnew, saved = stored }: LessonOptions,
): boolean {
  if (isRefusal(checkSession(stored))) return false;
  return (
    !(hasDrafts || hasWork(stored)) || (isAnew ? !lifecycle.isForeign : continues(saved, stored))
  );
}

/** Opens another session of the open lesson, with the same drafts. The previous one stays stored, and a foreign one stays foreign. */
export const openBeside = (request: OpenRequest): Promise<boolean> =>
  replaceSession(() =>
    switchSession(request, { slot: openDrafts.copyTo(newSlot(keeper.slot?.key)) }),
  );

/** Makes the open foreign session the learner's own. Their earlier session stays stored. */
export async function adoptSession(): Promise<void> {
  if (!lifecycle.isForeign || !can.adoptWork) return;
  changeOwner('learner', newSlot(`${LESSON_KEY_PREFIX}${lifecycle.lessonId}`));
  await saver.saveNow();
}
