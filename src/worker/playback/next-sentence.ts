/** Goes from sentence to sentence of the story. */
import type { Engine } from '../engine.ts';
import type { AdvanceOptions } from './advance-in-slices.ts';
import { mergeWindowMs } from '../observer/narrator.ts';

/** How far the next sentence is looked for, in simulated ms. */
const farthest = 600_000;

/** To where the next sentence begins, and on until all of it is said. */
export async function toNextSentence(engine: Engine, way: AdvanceOptions): Promise<void> {
  if (!engine.isBeforeSentence && !(await toNews(engine, engine.now + farthest, way))) return;
  await toNews(engine, engine.now + mergeWindowMs, way);
}

/** Gives whether something new begins before that moment. */
async function toNews(engine: Engine, until: number, way: AdvanceOptions): Promise<boolean> {
  for (let isThere = false; !isThere && way.isWanted();) {
    isThere = await engine.advance(until, way.limits());
    if (engine.isBeforeSentence) return true;
    await way.yieldToEvents();
  }
  return false;
}
