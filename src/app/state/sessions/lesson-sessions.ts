/** Opens the sessions of lessons, without losing the learner's earlier work on them. */
import type { OpenRequest, SessionFile } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { LESSON_KEY_PREFIX } from '../../session/session-keys.ts';
import { newSlot, slotOfLesson } from '../../session/session-slots.ts';
import { continues, hasWork } from '../../session/work.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { sessionParts } from '../parts.ts';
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
  let slot = await slotOfLesson(id);
  const stored = slot.stored?.session;
  if (stored !== undefined && !mayReplace(stored, options)) slot = newSlot(slot.key);
  const session = options.isAnew ? undefined : (options.saved ?? stored);
  if (await resumeSession({ slot, session }, lesson)) return true;
  const fresh = { lesson, world: options.world ?? lesson.world.name, seed: lesson.world.seed };
  const startsEmpty = lesson.setup.apply.length === 0 && !lesson.setup.run?.length;
  // The demo's Pods would contradict any lesson's text.
  const showsPicture = lifecycle.isDemo || (startsEmpty && !lifecycle.hasStarted);
  const picture = showsPicture ? pictureOf(fresh.world) : undefined;
  await switchSession(fresh, { picture, slot: session === undefined ? slot : newSlot(slot.key) });
  return true;
}

/** Only a restart of the learner's own session replaces their work, and nothing replaces a damaged session. */
function mayReplace(stored: SessionFile, { isAnew, saved = stored }: LessonOptions): boolean {
  if (isRefusal(checkSession(stored))) return false;
  return !hasWork(stored) || (isAnew ? !lifecycle.isForeign : continues(saved, stored));
}

/** Opens another session of the open lesson. The previous one stays stored, and a foreign one stays foreign. */
export const openBeside = (request: OpenRequest): Promise<boolean> =>
  replaceSession(() => switchSession(request, { slot: newSlot(keeper.slot?.key) }));

/** Makes the open foreign session the learner's own. Their earlier session stays stored. */
export async function adoptSession(): Promise<void> {
  if (!lifecycle.isForeign || !can.adoptWork) return;
  changeOwner('learner', newSlot(`${LESSON_KEY_PREFIX}${lifecycle.lessonId}`));
  await saver.saveNow();
}
