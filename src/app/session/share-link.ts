/** Copies a link that contains the whole session to the clipboard. */
import { copyText } from '../ui/clipboard.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { toFragment } from './share.ts';

/** Discord's message limit. Older Microsoft programs allow hardly more in a link. */
const LONG = 2_000;

export async function share(): Promise<void> {
  const session = await world.director?.export();
  const fragment = session === undefined ? undefined : toFragment(session);
  if (fragment === undefined) {
    return world.notify(i18n.current.shareTooLong, 'bad', world.exportAction);
  }
  const link = location.origin + location.pathname + fragment;
  if (await copyText(link)) {
    const { shareCopied, shareFromHere, shareLong } = i18n.current;
    if (link.length > LONG) return world.notify(shareLong, 'good', world.exportAction);
    world.notify(session?.at === undefined ? shareCopied : shareFromHere, 'good');
  } else {
    // Put the link in the address bar to be copied by hand. The next input removes it.
    history.replaceState(null, '', location.search + fragment);
    world.notify(i18n.current.shareInAddress, 'good');
  }
}
