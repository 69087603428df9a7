import { expect, it } from 'vitest';
import { worldByName } from '../world/index.ts';
import { InlineEngine, unlimited } from './engine.ts';

it('a replay draws no earlier messages, and shows the same at its end as playing does', () => {
  const text = 'kubectl create deployment web --image=nginx --replicas=3';
  const inputs = [{ at: 121_000, input: { type: 'line', terminal: 'console', text } as const }];
  const options = { definition: worldByName('three-nodes')!, seed: 1, epoch: 0, inputs };
  const [played, replayed] = [new InlineEngine(options), new InlineEngine(options)];
  const sentAt: number[] = [];
  played.onEntry = ({ at, record }) => {
    if (record.type === 'flight' && String(record['what']).startsWith('ADDED Pod')) sentAt.push(at);
  };
  played.advance(inputs[0]!.at, unlimited);
  sentAt.length = 0;
  while (sentAt.length === 0) played.advance(played.now + 0.125, unlimited);
  replayed.replay(played.now, unlimited);

  const update = played.observer.update(played.now, true);
  // The client of a watch is known only from its request, which was sent during the boot.
  expect(update.flights).toContainEqual(
    expect.objectContaining({
      kind: 'watch',
      to: expect.objectContaining({ component: 'kube-scheduler' }),
    }),
  );
  expect(replayed.observer.update(played.now, true)).toEqual(update);

  const end = played.now + 1_000;
  played.advance(end, unlimited);
  replayed.replay(end, unlimited);
  const drawn = ({ observer }: InlineEngine) => observer.update(end - 1_000, false).flights.length;
  expect(drawn(played)).toBeGreaterThan(20);
  expect(drawn(replayed)).toBe(0);
});
