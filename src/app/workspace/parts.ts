/** The places in the workspace that higher layers fill. */
import { Slot } from '../state/slot.svelte.ts';

/** Whether the workspace offers what a real terminal lacks: visitors, "What if?", links and a shared history. */
export const offersAids = new Slot(true);
