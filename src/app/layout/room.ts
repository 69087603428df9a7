/** How much room the page has. */
import { MediaQuery } from 'svelte/reactivity';

/** A phone, upright or lying; App.svelte lays the page out for the same sizes. */
export const NARROW = '(max-width: 640px), (max-width: 1000px) and (max-height: 500px)';

const narrow = new MediaQuery(NARROW);
const column = new MediaQuery('(min-width: 1200px)');
const columns = new MediaQuery('(min-width: 1700px)');
const lessonColumn = new MediaQuery('(min-width: 900px) and (min-height: 501px)');
const wide = new MediaQuery('(min-width: 1280px)');

/** One thing at a time, chosen by tabs. */
export const isNarrow = (): boolean => narrow.current;
/** A column stands beside the stage, from top to bottom. */
export const hasColumn = (): boolean => column.current;
/** The reader and the inspector each have a column. */
export const hasTwoColumns = (): boolean => columns.current;
/** A lesson gets the full height of the page. */
export const hasLessonColumn = (): boolean => lessonColumn.current;
/** The large editor fits between the lesson panel and the cluster view. */
export const hasRoomForEditor = (): boolean => wide.current;
