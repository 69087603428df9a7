import { expect, it } from 'vitest';
import type { RaftRecord } from '../../trace/records.ts';
import type { RaftView } from '../views.ts';
import { RaftLogs } from './raft-view.ts';

it("derives a log's terms from its last entry, also for a partitioned leader", () => {
  const logs = new RaftLogs();
  const views = new Map<string, RaftView>();
  for (const [machine, lastIndex, lastTerm, log] of [
    ['a', 1, 2, '2'],
    ['b', 2, 2, '22'],
    // From here on, a's new entries are not replicated.
    ['a', 5, 2, '22222'],
    ['b', 3, 4, '224'],
    ['b', 4, 4, '2244'],
    ['a', 6, 2, '222222'],
    ['a', 4, 4, '2244'],
    ['c', 17, 4, '2444444444444444'],
  ] as const) {
    const record = { cluster: 'one', machine, lastIndex, lastTerm } as RaftRecord;
    views.set(machine, logs.viewOf(record, views.get(machine)));
    expect(views.get(machine)?.log.join('')).toBe(log);
  }
});
