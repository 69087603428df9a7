/** Continues a session that has crashed. */
import type { CrashReport } from '../../../worker/protocol.ts';
import { recoveryOf, type RecoveryOption } from '../../session/recovery.ts';
import { openInSlot } from './saved-sessions.ts';
import { keeper } from './saver.ts';

/** The number of inputs that the last recovery kept. */
let keptInputs: number | undefined;

export const nextRecovery = (crash: CrashReport): RecoveryOption => recoveryOf(crash, keptInputs);

/** Opens the whole session again, after a crash whose cause was outside the simulation. */
export async function retryAfterCrash(crash: CrashReport): Promise<void> {
  const { at: _at, ...session } = crash.session;
  await openInSlot(session, keeper.slot);
}

/**
 * Continues without the inputs that led to the crash.
 * @param keepsOriginal leaves the stored session as it is, because it may run later.
 */
export async function recoverFromCrash(
  { session }: RecoveryOption,
  keepsOriginal: boolean,
): Promise<void> {
  if (keepsOriginal) keeper.keepOriginal();
  keptInputs = session.inputs.length;
  await openInSlot(session, keeper.slot);
}
