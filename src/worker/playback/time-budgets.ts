/** How the director divides real time between the simulation, checkpoints and the page. */

/** Real ms between two updates, and how much of it the simulation may use. */
export const frameMs = 16;
export const budgetMs = 11;
/** Real ms of work on checkpoints in a frame, and how little else there must be to do for it. */
export const spareMs = 8;
export const quietMs = 4;
/** Real ms of a seek between two looks at what else is wanted. */
export const seekMs = 24;
