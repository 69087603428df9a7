/** The page's layout breakpoints. */
import { MediaQuery } from 'svelte/reactivity';
import { resolveWidths } from './widths.ts';

/** A phone in portrait or landscape. */
export const NARROW = resolveWidths('(--phone), (--tablet) and (max-height: 500px)');

const narrow = new MediaQuery(NARROW);
const column = new MediaQuery(resolveWidths('(--above-small-laptop)'));

/** Whether the page shows one part at a time, chosen by tabs. */
export const isNarrow = (): boolean => narrow.current;
/** Whether a full-height column fits beside the cluster view. */
export const hasColumn = (): boolean => column.current;
