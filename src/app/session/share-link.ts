/** A link that holds the whole session, for the clipboard. */
import { words } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { toFragment } from './share.ts';

/** Discord takes so many characters a message; older programs of Microsoft hardly more in a link. */
const LONG = 2_000;

export async function share(): Promise<void> {
  const session = await world.director?.export();
  const fragment = session === undefined ? undefined : toFragment(session);
  if (fragment === undefined) {
    return world.say(words.now.shareTooLong, 'bad', world.exporting);
  }
  const link = location.origin + location.pathname + fragment;
  try {
    await navigator.clipboard.writeText(link);
    const { shareCopied, shareFromHere, shareLong } = words.now;
    if (link.length > LONG) return world.say(shareLong, 'good', world.exporting);
    world.say(session?.at === undefined ? shareCopied : shareFromHere, 'good');
  } catch {
    // To be copied by hand; it goes with the next thing that is done.
    history.replaceState(null, '', location.search + fragment);
    world.say(words.now.shareInAddress, 'good');
  }
}
