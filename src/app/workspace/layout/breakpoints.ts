/** The page's layout breakpoints. */
import { MediaQuery } from 'svelte/reactivity';

/** A phone in portrait or landscape. */
export const NARROW = '(max-width: 640px), (max-width: 1000px) and (max-height: 500px)';

const narrow = new MediaQuery(NARROW);
const column = new MediaQuery('(min-width: 1200px)');

/** Whether the page shows one part at a time, chosen by tabs. */
export const isNarrow = (): boolean => narrow.current;
/** Whether a full-height column fits beside the cluster view. */
export const hasColumn = (): boolean => column.current;
