/** How to go on after the simulation threw: from where all was well, without what came after. */
import type { CrashReport, SessionFile, TimedInput } from '../../worker/protocol.ts';

export interface RecoveryOption {
  readonly session: SessionFile;
  readonly at: number;
  /** What is taken back, because the same would happen again. */
  readonly without?: TimedInput;
}

/**
 * The same history throws at the same moment. So when it throws again and nothing was done since
 * the last recovery, what was done last before it is taken back, and so on.
 * @param recovered how many inputs the last recovery went on with.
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
  const kept = without === undefined ? inputs : inputs.slice(0, -1);
  // What was kept of its end does not come in this one.
  const { at: _at, record: _record, ...rest } = session;
  return {
    session: { ...rest, inputs: kept, until: at },
    at,
    ...(without === undefined ? {} : { without }),
  };
}
