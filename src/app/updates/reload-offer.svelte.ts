/** Offers a reload when the service worker has installed a newer release. */
import { i18n } from '../locales/i18n.svelte.ts';
import { navigation } from '../state/navigation.svelte.ts';
import type { Notice } from '../ui/notice.ts';
import { currentNotice, showNotice } from '../ui/notices.svelte.ts';
import { panes } from '../workspace/layout/panes.svelte.ts';
import { hasNewerRelease } from './newer-release.ts';
import { saveAndReload } from './save-and-reload.ts';

/** Whether there is an offer that the learner has neither accepted nor dismissed. */
let isPending = $state(false);
let shown: Notice | undefined;

const offer: Notice = $derived({
  text: i18n.current.releaseReady,
  kind: 'good',
  action: {
    text: i18n.current.reload,
    run: () => void saveAndReload().then(showNotice),
  },
});

/** Shows the offer, except during an exam or a presentation, or while another notice is shown. */
function updateNotice(): void {
  const notice = currentNotice();
  if (shown !== undefined && notice === undefined) isPending = false;
  const isBusy = navigation.page === 'attempt' || panes.isPresenting;
  if (notice !== undefined && notice !== shown) shown = undefined;
  else showNotice((shown = isPending && !isBusy ? offer : undefined));
}
$effect.root(() => {
  $effect(updateNotice);
});

export async function offerNewerRelease(): Promise<void> {
  isPending = await hasNewerRelease();
}
