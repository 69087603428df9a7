/** How the director divides real time between the simulation, checkpoints and the page. */

/** Real ms between two updates, and how much of it the simulation may use. */
export const frameMs = 16;
export const budgetMs = 11;
/** Real ms between two updates while nothing but the clock changes. */
export const restMs = 96;
/** Real ms between two frames of a paused world. A command from the page ends the wait. */
export const pausedMs = 2_000;
/**
 * Real ms of checkpoint work per frame, done only if the rest of the frame took under `quietMs`.
 */
export const spareMs = 8;
export const quietMs = 4;
/** Real ms that a seek runs before it yields to other events. */
export const seekMs = 12;
/** Real ms after the last scrub at which the world starts to follow. */
export const scrubRestMs = 300;
/** Real ms after a worker's start in which it builds no checkpoints for a short history. */
export const checkpointDelayMs = 20_000;
