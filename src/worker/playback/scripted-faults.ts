/** Injects a lesson's faults as ordinary inputs, so that a session replays them. */
import { parseFault } from '../../world/inputs/parse-fault.ts';
import type { Engine } from '../engine.ts';
import type { Timeline } from './timeline.ts';

/** Records the lesson's faults that are due now. */
export function enterFaults(engine: Engine, timeline: Timeline): void {
  const faults = engine.lesson?.faults ?? [];
  const { current } = timeline;
  // When replaying the past, or just after an input, the fault is already recorded.
  const isAhead = current.until > engine.reached || (current.inputs.at(-1)?.at ?? 0) > engine.now;
  if (faults.length === 0 || isAhead) return;
  for (const { move, fault } of faults) {
    const input = { type: 'fault', fault: parseFault(fault) } as const;
    timeline.record(engine.reached, (at) => ({ at, input }));
    timeline.record(engine.reached, (at) => ({ at, move }));
  }
  engine.setInputs(timeline.current.inputs);
}
