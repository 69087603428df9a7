/** Recovery after the simulation threw: resume from the last good time, without later inputs. */
import type { CrashReport, SessionFile, TimedInput } from '../../worker/protocol.ts';

export interface RecoveryOption {
  readonly session: SessionFile;
  readonly at: number;
  /** The input that is undone, because it would cause the same crash again. */
  readonly without?: TimedInput;
}

/**
 * Returns the session to recover with. The same inputs crash at the same time, so if it crashes
 * again with no new input since the last recovery, the last input is undone.
 * @param recovered the number of inputs that the last recovery kept.
 */
export function recoveryOf(
  { session, lastGood }: CrashReport,
  recovered: number | undefined,
): RecoveryOption {
  const inputs = session.inputs.filter(({ at }) => at <= lastGood);
  const last = inputs.at(-1);
  const isAgain = recovered !== undefined && inputs.length <= recovered;
  const without = isAgain && inputs.length === session.inputs.length ? last : undefined;
  const at = without === undefined ? lastGood : without.at - 1;
  // A new revision comes with the input after it.
  const undone = inputs.at(-2)?.input.type === 'revision' ? 2 : 1;
  const kept = without === undefined ? inputs : inputs.slice(0, -undone);
  // The saved time and state belong to the old end of the session.
  const { at: _at, record: _record, ...rest } = session;
  return {
    session: { ...rest, inputs: kept, until: at },
    at,
    ...(without === undefined ? {} : { without }),
  };
}
