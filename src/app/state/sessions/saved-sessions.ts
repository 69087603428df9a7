/** Opens sessions that have a history: from the store, a file or a link. */
import type { Lesson, SessionFile, SessionProblem } from '../../../worker/protocol.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { can } from '../../route/capabilities.ts';
import { checkSession, isRefusal, lessonOf } from '../../session/check.ts';
import type { ResumedSession } from '../../session/session-keeper.ts';
import { newSlot, type SessionSlot, slotForImport, slotOf } from '../../session/session-slots.ts';
import { download } from '../../ui/download.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { sessionParts } from '../parts.ts';
import { world } from '../world.svelte.ts';
import { findSnapshot } from './reopening.ts';
import { switchSession, missingLessonProblem, replaceSession } from './switch-session.ts';

/** Replays a stored session, and shows its snapshot meanwhile. Returns false if there is none, or it is damaged. */
export async function resumeSession(found: ResumedSession, lesson?: Lesson): Promise<boolean> {
  if (found.session === undefined) return false;
  const checked = checkSession(found.session);
  const refusal = isRefusal(checked) ? checked : await replay(checked, found, lesson);
  if (refusal === undefined) return true;
  // The session also stays in the store.
  const run = (): void => download('kubarium-damaged.json', JSON.stringify(found.session));
  const text = refusal.error === 'cancelled' ? i18n.current.cancelled : i18n.current.saveDamaged;
  notify(text, 'bad', { text: i18n.current.download, run });
  return false;
}

async function replay(
  stored: SessionFile,
  found: ResumedSession,
  lesson?: Lesson,
): Promise<SessionProblem | undefined> {
  const { session = stored, snapshot } = (await findSnapshot(stored, found)) ?? {};
  return switchSession(
    { session, ...(lesson && { lesson }) },
    { slot: found.slot, left: found.left, resumption: { snapshot } },
  );
}

/** Opens a session in a slot. The open one stays on the page until the lesson is downloaded. */
export async function openInSlot(
  session: SessionFile,
  slot: SessionSlot | undefined,
  onOpen?: () => void,
): Promise<SessionProblem | undefined> {
  const id = lessonOf(session);
  if (id === undefined) return switchSession({ session }, { slot, onOpen });
  const found = await sessionParts.current.fetchLesson(id);
  return found
    ? switchSession({ session, lesson: found.lesson }, { slot, onOpen })
    : missingLessonProblem(id);
}

export const openStored = (key: string): Promise<boolean> =>
  replaceSession(async () => {
    const slot = await slotOf(key);
    const session = checkSession(slot.stored?.session);
    return isRefusal(session) ? session : openInSlot(session, slot);
  });

/** Opens the session of a file or a link. The previous one stays stored. */
export const importSession = (
  session: SessionFile | SessionProblem,
  source: 'file' | 'link',
  onOpen: () => void,
): Promise<boolean> =>
  replaceSession(
    async () =>
      isRefusal(session)
        ? session
        : openInSlot(session, can.save ? await slotForImport(session) : newSlot(), onOpen),
    source,
  );

export async function openShareLink(fragment: string): Promise<boolean> {
  const { fromFragment } = await import('../../session/share.ts');
  return importSession(fromFragment(fragment), 'link', world.play);
}
