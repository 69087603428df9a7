/** Starts the service worker, and tells the learner if the first offline copy fails. */
import { i18n } from '../locales/i18n.svelte.ts';
import { navigation } from '../state/navigation.svelte.ts';
import { currentNotice, showNotice } from '../ui/notices.svelte.ts';
import { panes } from '../workspace/layout/panes.svelte.ts';

const RETRY_MS = 5_000;

/** Shows the notice, but not during an exam or a presentation, or while another notice is shown. */
function reportFailure(): void {
  if (currentNotice() !== undefined || navigation.page === 'attempt' || panes.isPresenting)
    setTimeout(reportFailure, RETRY_MS);
  else showNotice({ text: i18n.current.noOfflineCopy, kind: 'bad', closesOnInput: true });
}

/** A failed update is not reported, because the earlier copy still works. */
export async function makeOfflineCopy(workers: ServiceWorkerContainer): Promise<void> {
  try {
    // A browser that is told to block service workers may return nothing.
    const registration: ServiceWorkerRegistration | undefined = await workers.register('./sw.js');
    const first = registration?.active ? null : registration?.installing;
    first?.addEventListener('statechange', () => {
      if (first.state === 'redundant' && !registration?.active && !registration?.installing)
        reportFailure();
    });
  } catch {
    if (workers.controller === null) reportFailure();
  }
}
