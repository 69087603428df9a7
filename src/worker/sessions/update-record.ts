/** Records the state of a branch, so that later releases can verify their replay of it. */
import { timeResolution, minute } from '../../kernel/index.ts';
import type { Engine } from '../engine.ts';
import type { BranchState } from '../playback/timeline.ts';
import { buildSessionRecord } from '../../session/migration/session-record.ts';

/** An existing record is refreshed only within this much simulated time after the last input. */
const refreshWindowMs = 10 * minute;

/**
 * Updates a branch's record, if the engine is at its end.
 * @param markOf gets the engine's mark while nothing else runs.
 */
export async function updateRecord(
  engine: Engine,
  branch: BranchState,
  markOf: (engine: Engine) => ReturnType<Engine['mark']>,
): Promise<void> {
  const { inputs, until, record } = branch;
  const last = inputs.at(-1)?.at;
  if (last === undefined || engine.now < until - timeResolution) return;
  const isOld = record === undefined || record.mark.at <= last;
  if (!isOld && engine.now > last + refreshWindowMs) return;
  const mark = await markOf(engine);
  if (mark !== undefined && branch.inputs.at(-1)?.at === last) {
    const whole = buildSessionRecord(engine, inputs, mark);
    const { end: _, ...withoutEnd } = whole;
    // The narration may be holding back a running command's write, which the objects then lack.
    branch.record = engine.isBeforeSentence && whole.running ? withoutEnd : whole;
  }
}
