import { describeMove } from '../../../lib/new-cluster.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { newSlot } from '../../session/session-slots.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import { openStored } from '../../state/sessions/saved-sessions.ts';
import { keeper, saver } from '../../state/sessions/saver.ts';
import { replaceSession, switchSession } from '../../state/sessions/switch-session.ts';
import { world } from '../../state/world.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { messages } from './messages.ts';
import { settings } from '../../state/settings.svelte.ts';

/** Opens a new session with the open one's files and objects, and says what did not reach its place. */
export async function continueInNewCluster(newWorld?: string): Promise<void> {
  const { session } = lifecycle;
  notify(messages.current.moving, 'good');
  await saver.saveNow();
  const moved = await world.director?.moveWork(newWorld);
  if (lifecycle.session !== session) return;
  if (moved === undefined) return notify(messages.current.interrupted, 'bad');
  const { slot } = keeper;
  settings.hasLookedAround = true;
  const onOpen = (): void => {
    const problems = describeMove(moved.report, messages.current).map((line) => `• ${line}`);
    const back = slot && { text: i18n.current.undo, run: () => void openStored(slot.key) };
    notify(
      [messages.current.done, ...problems].join('\n'),
      problems.length > 0 ? 'bad' : 'good',
      back,
    );
  };
  await replaceSession(() =>
    switchSession({ session: moved.session }, { slot: openDrafts.copyTo(newSlot()), onOpen }),
  );
}
