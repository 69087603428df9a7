import { mount, unmount } from 'svelte';
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import { shownRequest } from './shown-request.svelte.ts';

let card: object | undefined;

/** Goes to the moment at which a request of the current branch failed, and shows its path and cause. */
export async function showFailedRequest(request: VisitorRequest): Promise<void> {
  const { default: FailedRequest } = await import('./FailedRequest.svelte');
  const target = document.querySelector('.page > main');
  if (target === null) return;
  if (card) void unmount(card);
  const opened = shownRequest.open(request);
  card = mount(FailedRequest, { target });
  await opened;
}
