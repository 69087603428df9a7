/** Injects a lesson's faults and its goals' requests as ordinary inputs, so that a session replays them. */
import type { Engine } from '../engine.ts';
import type { Timeline } from './timeline.ts';

/** Records the lesson's faults and requests that are due now. */
export function enterScriptedInputs(engine: Engine, timeline: Timeline): void {
  const faults = engine.lesson?.faults ?? [];
  const requests = engine.lesson?.dueRequests(engine.now) ?? [];
  const { current } = timeline;
  // When replaying the past, or just after an input, they are already recorded.
  const isAhead = current.until > engine.reached || (current.inputs.at(-1)?.at ?? 0) > engine.now;
  if (faults.length + requests.length === 0 || isAhead) return;
  for (const { move, input } of faults) {
    timeline.record(engine.reached, (at) => ({ at, input }));
    timeline.record(engine.reached, (at) => ({ at, move }));
  }
  for (const input of requests) timeline.record(engine.reached, (at) => ({ at, input }));
  engine.setInputs(timeline.current.inputs);
}
