/** Trouble that a lesson makes: it is entered as the learner's own is, so that a session replays it. */
import { faultOf } from '../../world/fault-words.ts';
import type { Engine } from '../engine.ts';
import type { Timeline } from './timeline.ts';

/** Enters what is due in the lesson at the moment that has been reached. */
export function enterFaults(engine: Engine, timeline: Timeline): void {
  const faults = engine.lesson?.faults ?? [];
  const { current } = timeline;
  // In the past it is on its way already, and so is what was entered a moment ago.
  const isAhead = current.until > engine.reached || (current.inputs.at(-1)?.at ?? 0) > engine.now;
  if (faults.length === 0 || isAhead) return;
  for (const { move, fault } of faults) {
    const input = { type: 'fault', fault: faultOf(fault) } as const;
    timeline.record(engine.reached, (at) => ({ at, input }));
    timeline.record(engine.reached, (at) => ({ at, move }));
  }
  engine.setInputs(timeline.current.inputs);
}
