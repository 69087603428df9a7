/** Records the state of a branch, so that later releases can verify their replay of it. */
import { timeResolution, minute } from '../../kernel/index.ts';
import type { Engine } from '../engine.ts';
import type { BranchState } from '../playback/timeline.ts';
import { buildSavedState } from '../../session/migration/saved-state.ts';

/** An existing saved state is refreshed only within this much simulated time after the last input. */
const refreshWindowMs = 10 * minute;

/**
 * Updates a branch's saved state, if the engine is at its end.
 * @param fingerprintOf gets the engine's fingerprint while nothing else runs.
 */
export async function updateSavedState(
  engine: Engine,
  branch: BranchState,
  fingerprintOf: (engine: Engine) => ReturnType<Engine['fingerprint']>,
): Promise<void> {
  const { inputs, until, record: savedState } = branch;
  const last = inputs.at(-1)?.at;
  if (last === undefined || engine.now < until - timeResolution) return;
  const isOld = savedState === undefined || savedState.mark.at <= last;
  if (!isOld && engine.now > last + refreshWindowMs) return;
  const fingerprint = await fingerprintOf(engine);
  if (fingerprint !== undefined && branch.inputs.at(-1)?.at === last) {
    const whole = buildSavedState(engine, inputs, fingerprint);
    const { end: _, ...withoutEnd } = whole;
    // The narration may be holding back a running command's write, which the objects then lack.
    branch.record = engine.isBeforeSentence && whole.running ? withoutEnd : whole;
  }
}
