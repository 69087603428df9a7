/** Advances a world to a distant time in slices, and lets other events run between them. */
import type { Ms } from '../../kernel/index.ts';
import type { Engine, AdvanceLimits } from '../engine.ts';

export interface AdvanceOptions {
  /** The limits of one slice. */
  readonly limits: () => AdvanceLimits;
  readonly yieldToEvents: () => Promise<void>;
  /** Called after each slice. Returning false cancels the advance. */
  readonly isWanted: () => boolean;
}

/** Advances the engine to `until`. Returns false if it was cancelled. */
export async function advanceInSlices(
  engine: Pick<Engine, 'advance'>,
  until: Ms,
  { limits, yieldToEvents, isWanted }: AdvanceOptions,
): Promise<boolean> {
  while (!(await engine.advance(until, limits()))) {
    await yieldToEvents();
    if (!isWanted()) return false;
  }
  return true;
}

/** Runs work that yields after each slice. Returns undefined if it was cancelled. */
export async function runInSlices<Result>(
  work: Generator<unknown, Result>,
  { yieldToEvents, isWanted }: AdvanceOptions,
): Promise<Result | undefined> {
  while (isWanted()) {
    const { done, value } = work.next();
    if (done === true) return value;
    await yieldToEvents();
  }
  return undefined;
}
