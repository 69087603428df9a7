/**
 * Simulated time, in milliseconds since the world's epoch. Every delay is rounded to 1/64 ms, so
 * that sums of delays are exact in floating point and equal times compare equal.
 */
export type Ms = number;

export const second: Ms = 1_000;
export const minute: Ms = 60_000;

/** The smallest step of simulated time. */
export const timeResolution: Ms = 1 / 64;

/** Rounds to the nearest multiple of `timeResolution`. */
export const roundTime = (ms: number): Ms => Math.round(ms * 64) / 64;
