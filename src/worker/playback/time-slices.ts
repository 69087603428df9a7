/** Divides long work into slices of real time, so that the thread keeps answering. */
import type { DirectorEnvironment } from '../director-environment.ts';
import type { AdvanceLimits } from '../engine.ts';
import type { AdvanceOptions } from './advance-in-slices.ts';
import { seekMs } from './time-budgets.ts';

/** Returns the limits of a slice that starts now and lasts `ms`. */
export function sliceLimits(
  environment: DirectorEnvironment,
  ms: number,
  stopsAtInterest = false,
): AdvanceLimits {
  const end = environment.now() + ms;
  return { stopsAtInterest, isOver: () => environment.now() > end };
}

export function seekSlices(
  environment: DirectorEnvironment,
  isWanted: () => boolean,
  stopsAtInterest = false,
): AdvanceOptions {
  const limits = () => sliceLimits(environment, seekMs, stopsAtInterest);
  return { limits, yieldToEvents: () => environment.yieldToEvents(), isWanted };
}
