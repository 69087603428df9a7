import type { VisitorRequest } from '../../../lib/visitors.ts';
import { world } from '../../state/world.svelte.ts';

/** Goes to the moment at which a request of the current branch failed. */
export async function showFailedRequest(request: VisitorRequest): Promise<void> {
  await world.director?.seek(request.endedAt);
}
