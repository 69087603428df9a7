import { i18n } from '../locales/i18n.svelte.ts';
import { hasUnstoredSessions } from '../session/store.ts';
import { sessionParts } from '../state/parts.ts';
import { saver } from '../state/sessions/saver.ts';
import { storageMessages } from '../storage/messages.ts';
import type { Notice } from '../ui/notice.ts';

/** Saves the session, and reloads the page. If that would lose work, it returns a notice instead. */
export async function saveAndReload(): Promise<Notice | undefined> {
  await saver.saveNow();
  if (!hasUnstoredSessions()) return void location.reload();
  const run = (): void => void sessionParts.current.exportProgress();
  const action = { text: storageMessages.current.exportProgress, run };
  return { text: i18n.current.notReloaded, kind: 'bad', action };
}
