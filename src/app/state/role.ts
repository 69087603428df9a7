/** What this page is, as its address says: without a word of that it is a learner's own. */
import { isServed } from './served.ts';

const says = (word: string): boolean => new URLSearchParams(location.search).has(word);

/** The class's window beside a presenter's: it shows the world that the other one has. */
export const isAudience = (): boolean => says('audience');

/** In a frame of another page, which decides how it looks. */
export const isEmbedded = (): boolean => says('embed');

/** A sheet to be printed: it plays a lesson for its picture. */
export const isHandout = (): boolean => says('handout');

/** Whether the world that it shows is somebody else's to open, or nobody's to keep. */
export const isGuest = (): boolean => isServed() || isAudience() || isHandout();
