/** The page's layout breakpoints. */
import { MediaQuery } from 'svelte/reactivity';

/** A phone in portrait or landscape. */
export const NARROW = '(max-width: 640px), (max-width: 1000px) and (max-height: 500px)';

const narrow = new MediaQuery(NARROW);
const column = new MediaQuery('(min-width: 1200px)');
const lessonColumn = new MediaQuery('(min-width: 900px) and (min-height: 501px)');

/** Whether the page shows one part at a time, chosen by tabs. */
export const isNarrow = (): boolean => narrow.current;
/** Whether a full-height column fits beside the cluster view. */
export const hasColumn = (): boolean => column.current;
/** A lesson gets the full height of the page. */
export const hasLessonColumn = (): boolean => lessonColumn.current;
