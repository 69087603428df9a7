import { expect, it } from 'vitest';
import type { TraceEntry } from '../../kernel/index.ts';
import { ChangeLog } from './change-log.ts';

it("returns only the user's changes of a period that it has cut", () => {
  const log = new ChangeLog();
  for (let at = 0; at < 5_000; at++) {
    const user = at === 0 ? 'kubernetes-admin' : 'system:kube-controller-manager';
    const record = {
      type: 'write',
      verb: 'create',
      user,
      object: { kind: 'Pod', metadata: { uid: `${at}` } },
    };
    log.take({ at, record } as unknown as TraceEntry, undefined);
  }
  expect(log.since(0).ofType('write')).toMatchObject([{ at: 0 }]);
  expect(log.since(4_000).ofType('write')).toHaveLength(1_000);
  expect([0, 4_000].map((start) => log.isCompleteSince(start))).toEqual([false, true]);
  expect([...log.createdByUser]).toEqual([['0', 0]]);
});
