/** What the observer knows must not grow with the length of a session. */
import { expect, it } from 'vitest';
import { defaultEpoch } from '../../world/definition.ts';
import { worldByName } from '../../world/index.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { Observer } from './observer.ts';

const definition = worldByName('three-nodes@latest')!;

it('forgets expired Events once it has many', () => {
  const observer = new Observer(definition, 0);
  const counts = [0, 1, 2].map((hour) => {
    for (let second = 3_600 * hour; second < 3_600 * (hour + 1); second++) {
      const metadata = { name: `e${second}`, namespace: 'default', uid: `u${second}` };
      const object = { apiVersion: 'v1', kind: 'Event', metadata, involvedObject: {} };
      const record = { type: 'write', verb: 'create', object, user: 'u' };
      observer.take({ at: 1_000 * second, site: 1, record });
    }
    return observer.cluster.objects.size;
  });
  expect(counts).toEqual([3_600, 3_720, 3_720]);
});

it('forgets the containers of a deleted Pod', () => {
  const script = 'kubectl run a --image=busybox -- date; sleep 15; kubectl delete pod a';
  const inputs = [
    { at: definition.openAt + 1, input: { type: 'script', run: 1, script } as const },
  ];
  const engine = new InlineEngine({ definition, seed: 1, epoch: defaultEpoch, inputs });
  engine.advance(definition.openAt, unlimited);
  const { pods } = engine.observer['runtime'] as unknown as { pods: Map<string, unknown> };
  const before = pods.size;
  engine.advance(engine.now + 10_000, unlimited);
  expect(pods.size).toBe(before + 1);
  engine.advance(engine.now + 120_000, unlimited);
  expect(pods.size).toBe(before);
});
