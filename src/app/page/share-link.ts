/** Copies a link that contains the session to the clipboard. */
import { setFragment, linkTo } from '../route/address.ts';
import { copyText } from '../ui/clipboard.ts';
import { withLinkWarning } from '../ui/link-warning.ts';
import type { Notice } from '../ui/notice.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { toFragment } from '../session/share.ts';
import { showNotice, notify } from '../ui/notices.svelte.ts';
import { askWhichFiles } from '../state/sharing/shared-files.ts';

/** Discord's message limit. Older Microsoft programs allow hardly more in a link. */
const LONG = 2_000;

const makeFigure = async (): Promise<void> =>
  (await import('../teaching/figure/open.ts')).openFigureDialog();

export async function share(): Promise<void> {
  const whole = await world.director?.export();
  const session = whole && (await askWhichFiles(whole, i18n.current.share));
  if (whole !== undefined && session === undefined) return;
  const fragment = session === undefined ? undefined : toFragment(session);
  if (fragment === undefined) {
    return notify(i18n.current.shareTooLong, 'bad', world.exportAction);
  }
  const link = linkTo(fragment);
  const offer = { text: i18n.current.makeFigure, run: () => void makeFigure() };
  const report = (text: string, action?: Notice['action']): void => {
    showNotice(withLinkWarning({ text, kind: 'good', offer, ...(action && { action }) }));
  };
  if (await copyText(link)) {
    const { shareCopied, shareFromHere, shareLong } = i18n.current;
    if (link.length > LONG) return report(shareLong, world.exportAction);
    report(session?.at === undefined ? shareCopied : shareFromHere);
  } else {
    // Put the link in the address bar to be copied by hand. The next input removes it.
    setFragment(fragment, false);
    report(i18n.current.shareInAddress);
  }
}
