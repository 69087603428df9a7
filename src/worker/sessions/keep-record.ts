/** Writes down what a branch is like, for whoever plays it later. */
import { timeResolution, minute } from '../../kernel/index.ts';
import type { Engine } from '../engine.ts';
import type { BranchState } from '../playback/timeline.ts';

/** Simulated: what was written down so long after the last input tells of it. */
const soon = 10 * minute;

/**
 * Only at the branch's end, and when no command is running: then what is there can be compared.
 * @param markOf asks the engine for its mark when nothing else runs.
 */
export async function keepRecord(
  engine: Engine,
  branch: BranchState,
  markOf: (engine: Engine) => ReturnType<Engine['mark']>,
): Promise<void> {
  const { inputs, until, record } = branch;
  const last = inputs.at(-1)?.at;
  if (last === undefined || engine.now < until - timeResolution || !engine.outcomes.isQuiet) return;
  const isOld = record === undefined || record.mark.at <= last;
  if (!isOld && engine.now > last + soon) return;
  const mark = await markOf(engine);
  if (mark !== undefined && branch.inputs.at(-1)?.at === last) {
    const { recordOf } = await import('../../session/migration/session-record.ts');
    branch.record = recordOf(engine, inputs, mark);
  }
}
