import { expect, it } from 'vitest';
import { DiagramHarness } from '../diagrams/testing.ts';
import { diagnose } from '../diagnosis/diagnose.ts';

it('follows a workload from Karmada to the members, and away from a lost one', async () => {
  const world = new DiagramHarness('federation');
  const { observer } = world.engine;
  const snapshot = () => {
    const { cards = [], story = [] } = observer.update(world.engine.now, true);
    return {
      cards: cards.map(({ cluster, kind, name }) => `${cluster} ${kind} ${name}`).sort(),
      members: cards.flatMap(({ name, member }) => (member ? `${name} ${member.ready}` : [])),
      targets: cards.flatMap(({ targets = [] }) => targets),
      told: story
        .filter(({ by }) => by === 'Karmada')
        .map(({ cluster, did, things, facts }) =>
          [cluster, did, facts['clusters'] ?? things[0]?.kind].join(' '),
        ),
    };
  };
  world.run(
    'kubectl apply -f nginx-deployment.yaml -f propagation-policy.yaml',
    'kubectl expose deployment nginx-deployment --port=80',
  );
  world.advance(15_000);
  const before = snapshot();
  expect(before.cards).toEqual([
    'karmada-apiserver Cluster member1',
    'karmada-apiserver Cluster member2',
    'karmada-apiserver PropagationPolicy nginx',
    'karmada-apiserver ResourceBinding nginx-deployment-deployment',
  ]);
  expect(before.targets).toEqual([
    { cluster: 'member1', replicas: 2 },
    { cluster: 'member2', replicas: 1 },
  ]);
  expect(before.told).toEqual(
    expect.arrayContaining([
      'karmada-apiserver propagated member1: 2, member2: 1',
      'member1 created Deployment',
      'member2 created Deployment',
    ]),
  );
  // The Service selects no Pod in Karmada's control plane, which is normal there.
  expect(await diagnose(world.engine)).toEqual([]);

  world.give({ type: 'fault', fault: { do: 'power-off', machine: 'member2-control-plane' } });
  world.advance(60_000);
  world.run('karmadactl taint clusters member2 a=b:NoExecute');
  world.advance(5_000);
  const after = snapshot();
  expect(after.members).toEqual(['member1 True', 'member2 False']);
  expect(after.targets).toEqual([{ cluster: 'member1', replicas: 3 }]);
  expect(after.told).toContain('karmada-apiserver member-lost Cluster');
}, 120_000);
