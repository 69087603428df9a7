/** Skips to the end of a timer. Everything before it still happens, including a lesson's own faults. */
import type { Ms } from '../../kernel/index.ts';
import type { Engine } from '../engine.ts';
import { advanceInSlices, type AdvanceOptions } from './advance-in-slices.ts';
import { enterScriptedInputs } from './scripted-inputs.ts';
import type { Timeline } from './timeline.ts';

/** How often a lesson is asked for the inputs that are due, in simulated ms. */
const scriptStepMs = 250;

export async function skipAhead(
  engine: Engine,
  timeline: Timeline,
  until: Ms,
  options: AdvanceOptions,
): Promise<void> {
  const stepMs = engine.lesson === undefined ? Infinity : scriptStepMs;
  while (engine.now < until) {
    if (!(await advanceInSlices(engine, Math.min(until, engine.now + stepMs), options))) return;
    timeline.reach(engine.now);
    enterScriptedInputs(engine, timeline);
  }
}
