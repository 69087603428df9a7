/** The simulated times of "What if?". docs/visitors.md states them. */
import { minute, second } from '../../kernel/index.ts';

/** The longest wait for a change to roll out. */
export const maxSettleMs = 3 * minute;
/** The longest wait for a command that is still running when its terminal is needed. */
export const maxCommandWaitMs = minute;
/** The longest time that is played and compared after the last input. A lost node takes 6 minutes. */
export const maxTailMs = 10 * minute;
/** The time that a comparison shows before the fork. */
export const leadMs = 5 * second;
/** Inputs shift by a multiple of a node's heartbeat interval, so that a fault hits a similar phase. */
export const shiftStepMs = 10 * second;
/** A change has rolled out when no Pod has been starting or stopping for this long. */
export const quietMs = 2 * second;
/** The longest time by which a comparison is extended, so that a rollout can finish. */
export const maxExtensionMs = minute;
