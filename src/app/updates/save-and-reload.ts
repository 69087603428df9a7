import { i18n } from '../locales/i18n.svelte.ts';
import { hasUnstoredSessions } from '../session/store.ts';
import { world } from '../state/world.svelte.ts';
import { storageMessages } from '../storage/messages.ts';
import type { Notice } from '../ui/notice.ts';

/** Saves the session, and reloads the page. If that would lose work, it returns a notice instead. */
export async function saveAndReload(): Promise<Notice | undefined> {
  await world.sessions.saveNow();
  if (!hasUnstoredSessions()) return void location.reload();
  const run = (): void =>
    void import('../page/stored-work/progress-file.ts').then((file) => file.exportProgress());
  const action = { text: storageMessages.current.exportProgress, run };
  return { text: i18n.current.notReloaded, kind: 'bad', action };
}
