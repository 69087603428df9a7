/** Opens the dialog with what can be deployed from the user's files. */
import { mount, unmount } from 'svelte';
import type { DeployOffers } from '../../../lib/deployables/fit.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { Notice } from '../../ui/notice.ts';
import { closeNotice, currentNotice, notify } from '../../ui/notices.svelte.ts';
import { offersDeployment } from './availability.ts';
import DeployDialog from './DeployDialog.svelte';
import { deployMessages } from './messages.ts';

let closeShown: (() => void) | undefined;
let searches = 0;

/** Returns undefined if another search or another session has come meanwhile. */
async function search(scope: 'latest' | 'all'): Promise<DeployOffers | undefined> {
  const [number, { requestId }] = [++searches, lifecycle.session];
  const found = await world.director?.deployOffers(scope);
  const isCurrent = number === searches && requestId === lifecycle.session.requestId;
  return isCurrent && offersDeployment() ? found : undefined;
}

function show(found: DeployOffers, copied?: Notice): void {
  closeShown?.();
  const onclose = (): void => {
    closeShown = undefined;
    void unmount(shown);
  };
  const shown = mount(DeployDialog, { target: document.body, props: { found, copied, onclose } });
  closeShown = onclose;
}

/** Shows the offer if the files that were just copied have anything to deploy. It takes over their notice. */
export async function offerAfterCopy(copied: Notice): Promise<void> {
  const found = await search('latest');
  if (found === undefined || found.offers.length === 0) return;
  if (currentNotice() === copied) closeNotice();
  show(found, copied);
}

export async function openDeployOffer(): Promise<void> {
  notify(deployMessages.current.searching, 'good');
  const searching = currentNotice();
  const found = await search('all');
  if (currentNotice() === searching) closeNotice();
  if (found !== undefined) show(found);
}
