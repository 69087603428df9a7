/** The waits that sentences announce. Each lasts only while its condition holds. */
import type { Ms } from '../../../kernel/index.ts';
import type { HistoryRecord } from '../../../trace/records.ts';

export interface ConditionalWait {
  readonly dueAt: Ms;
  /** Whether the wait goes on. It is asked after each record has been applied to the cluster. */
  readonly holds: (record: HistoryRecord) => boolean;
}

/** Returns a wait of a program on a machine, which also ends when the machine is powered off. */
export const waitOn = (
  machine: string,
  dueAt: Ms,
  holds: ConditionalWait['holds'] = () => true,
): ConditionalWait => ({
  dueAt,
  holds: (record) =>
    !(record.type === 'power' && record.machine === machine && !record.isOn) && holds(record),
});
