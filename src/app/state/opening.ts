/**
 * The default world at the moment at which it opens, for the page to show at once. The build puts the
 * recording here (build/first-visit.ts); in development the page waits for the world.
 */
import type { UpdateMessage } from '../../worker/protocol.ts';

export const opening: UpdateMessage | undefined = undefined;
