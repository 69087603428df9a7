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
