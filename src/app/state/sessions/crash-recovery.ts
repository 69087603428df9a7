/** Continues a session that has crashed, without the inputs that led to it. */
import type { CrashReport } from '../../../worker/protocol.ts';
import { recoveryOf, type RecoveryOption } from '../../session/recovery.ts';
import { openInSlot } from './saved-sessions.ts';
import { keeper } from './saver.ts';

/** The number of inputs that the last recovery kept. */
let keptInputs: number | undefined;

export const nextRecovery = (crash: CrashReport): RecoveryOption => recoveryOf(crash, keptInputs);

export async function recoverFromCrash({ session }: RecoveryOption): Promise<void> {
  keptInputs = session.inputs.length;
  await openInSlot(session, keeper.slot);
}
