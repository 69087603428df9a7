import { expect, it } from 'vitest';
import { formatTime } from '../../kernel/calendar.ts';
import { type DeletionTerms, planDeletion } from './deletion-plan.ts';

const now = 1_000_000;
const deadline = (inSeconds: number, period: number) => ({
  deletionTimestamp: formatTime(now + inSeconds * 1000),
  deletionGracePeriodSeconds: period,
});
const plan = (metadata: object, terms: Partial<DeletionTerms>) =>
  planDeletion(
    { gracePeriodSeconds: () => 30 } as never,
    { kind: 'Pod', metadata } as never,
    terms as DeletionTerms,
    now,
  );

it.each([
  [60, 'earlier deletion', deadline(20, 30)],
  [15, 'grace period', deadline(5, 15)],
  [5, 'grace period', deadline(0, 1)],
  [-3, 'grace period', deadline(0, 1)],
  [0, 'nothing', deadline(0, 0)],
])(
  'a second deletion with %i s, after 10 of 30 s, waits for: %s',
  (seconds, waitsFor, metadata) => {
    expect(plan(deadline(20, 30), { gracePeriodSeconds: seconds })).toMatchObject({
      waitsFor,
      object: { metadata },
    });
  },
);

it.each([
  [undefined, ['a/b', 'orphan']],
  ['Foreground', ['a/b', 'foregroundDeletion']],
  ['Background', ['a/b']],
] as const)('the policy %s leaves the finalizers %j', (policy, kept) => {
  const finalizers = ['foregroundDeletion', 'orphan', 'a/b'];
  expect(plan({ finalizers }, { policy }).object.metadata.finalizers).toEqual(kept);
});
