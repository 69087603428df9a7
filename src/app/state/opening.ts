/**
 * The default world's first update, so that the page can show it at once. The build inserts the
 * recording here (build/first-visit.ts). In development the page waits for the world.
 */
import type { UpdateMessage } from '../../worker/protocol.ts';

export const opening: UpdateMessage | undefined = undefined;

/** The same for the welcome screen's demo. */
export const demoOpening: UpdateMessage | undefined = undefined;

/** The uncompressed size of the worker's script. The build inserts it too. */
export const workerBytes: number | undefined = undefined;
