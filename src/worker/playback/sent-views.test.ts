import { expect, it } from 'vitest';
import { SentViews } from './sent-views.ts';

it('a jump removes an object whose uid belongs to another kind on the other branch', () => {
  const empty = {
    now: 0,
    reset: true,
    machines: [],
    pods: [],
    owners: [],
    services: [],
    removed: [],
    flights: [],
    ticks: [],
    terminals: [],
  };
  const sent = new SentViews();
  sent.omitKnown({ ...empty, owners: [{ uid: 'a', kind: 'Deployment' }] });
  const cards = [{ uid: 'a', kind: 'ConfigMap' }];
  expect(sent.jumpTo({ ...empty, cards })).toMatchObject({ removed: ['a'], cards });
  expect(sent.jumpTo({ ...empty, cards }).removed).toEqual([]);
});
