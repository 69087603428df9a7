import { mount, unmount } from 'svelte';
import type { VisitorRequest } from '../../../lib/visitors.ts';

let card: object | undefined;

/** Goes to the moment at which a request of the current branch failed, and shows its path and cause. */
export async function showFailedRequest(request: VisitorRequest): Promise<void> {
  const [{ default: FailedRequest }, { shownRequest }] = await Promise.all([
    import('./FailedRequest.svelte'),
    import('./shown-request.svelte.ts'),
  ]);
  const target = document.querySelector('.page > main');
  if (target === null) return;
  if (card) void unmount(card);
  const opened = shownRequest.open(request);
  card = mount(FailedRequest, { target });
  await opened;
}
