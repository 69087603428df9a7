/** Steps through the narration one sentence at a time. */
import type { Engine } from '../engine.ts';
import type { AdvanceOptions } from './advance-in-slices.ts';
import { mergeWindowMs } from '../../views/observer/narrator.ts';

/** How far ahead to search for the next sentence, in simulated ms. */
const searchLimitMs = 600_000;

/** Advances to the start of the next sentence, and then to its end. */
export async function advanceToNextSentence(
  engine: Engine,
  options: AdvanceOptions,
): Promise<void> {
  if (
    !engine.isBeforeSentence &&
    !(await advanceToSentenceStart(engine, engine.now + searchLimitMs, options))
  )
    return;
  await advanceToSentenceStart(engine, engine.now + mergeWindowMs, options);
}

/** Advances until just before a new sentence. Returns whether there was one before `until`. */
async function advanceToSentenceStart(
  engine: Engine,
  until: number,
  options: AdvanceOptions,
): Promise<boolean> {
  for (let hasArrived = false; !hasArrived && options.isWanted();) {
    hasArrived = await engine.advance(until, options.limits());
    if (engine.isBeforeSentence) return true;
    await options.yieldToEvents();
  }
  return false;
}
