/** Holding a component, and letting it take one item at a time. */
import { describe, expect, it } from 'vitest';
import { ClusterCopy } from '../../src/experiments/cluster-copy.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { finish } from '../../src/lib/work.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { defaultEpoch as epoch } from '../../src/world/definition.ts';
import { isInput } from '../../src/world/inputs/input.ts';

function open(name: string) {
  const { player, world } = observedPlayer(name);
  const { observer } = world;
  return {
    player,
    observer,
    type: (command: string) => player.command('console', command),
    act(words: string, waitMs = 1_000) {
      player.fault(words);
      player.advance(waitMs);
    },
    holdOf: (component: string) => observer.holds.find((each) => each.component === component),
    all: (kind: string) =>
      [...observer.cluster.of(kind).values()].filter(
        ({ metadata }) => metadata.namespace === 'default',
      ),
    causes: async () => (await diagnose(world)).map(({ cause }) => cause),
  };
}

const heldBy = (component: string) => ({ is: 'componentHeld', component });
const fault = (verb: string, component: unknown, more = {}) => ({
  type: 'fault',
  fault: { do: verb, component, ...more },
});

describe('a Deployment that is built by hand', () => {
  const { player, observer, type, act, holdOf, all, causes } = open('nodes-1');
  const kubelet = 'kubelet/worker-1';
  const bound = () => all('Pod').filter(({ spec }) => spec.nodeName);

  it('waits in each queue, and moves on by one item for each step', async () => {
    for (const each of [
      'deployment-controller',
      'replicaset-controller',
      'kube-scheduler',
      kubelet,
    ])
      act(`hold ${each}`);
    // A step without an item is not saved for later.
    act('step deployment-controller');
    type('kubectl create deployment web --image=nginx --replicas=3');
    type('kubectl label deployment web tier=front');
    expect(holdOf('deployment-controller')).toMatchObject({ items: ['default/web'], size: 1 });
    expect(all('ReplicaSet')).toEqual([]);
    expect(await causes()).toEqual([heldBy('deployment-controller')]);

    act('step deployment-controller');
    expect([all('ReplicaSet').length, all('Pod').length]).toEqual([1, 0]);
    expect(await causes()).toContainEqual(heldBy('replicaset-controller'));

    act('step replicaset-controller');
    const [first, ...others] = holdOf('kube-scheduler').items;
    expect(others).toHaveLength(2);
    act('step kube-scheduler');
    expect(bound().map(({ metadata }) => `default/${metadata.name}`)).toEqual([first]);
    expect(holdOf('kube-scheduler')).toMatchObject({ items: others, taken: { item: first } });
    expect(holdOf(kubelet).items).toEqual([first]);
    expect(await causes()).toEqual(
      expect.arrayContaining([heldBy('kube-scheduler'), heldBy(kubelet)]),
    );

    act(`step ${kubelet}`, 20_000);
    expect(bound()[0].status.phase).toBe('Pending');
    act(`step ${kubelet}`);
    expect(bound()[0].status.phase).toBe('Running');
  });

  it('keeps heartbeats and leases, and stays held when components restart', () => {
    const leader = () => observer.find('Lease', 'kube-system/kube-scheduler').spec.holderIdentity;
    const before = leader();
    player.advance(100_000);
    expect(type('kubectl get node worker-1')).toMatch(/worker-1 +Ready/);
    expect(leader()).toBe(before);
    expect(holdOf(kubelet).items).toEqual([]);

    type('ssh control-plane pkill kube-scheduler; ssh worker-1 systemctl restart kubelet');
    player.advance(45_000);
    expect(leader()).not.toBe(before);
    expect(holdOf('kube-scheduler')).toMatchObject({ size: 2, machine: 'control-plane' });
    expect(holdOf(kubelet).items).toContain(`default/${bound()[0].metadata.name}`);
    expect(bound()).toHaveLength(1);
  });

  it('is released in the copy for an experiment', () => {
    const { inputs, world } = player;
    const history = { definition: world.definition, seed: 1, epoch, inputs };
    const copy = finish(ClusterCopy.of(history, world.now, 0));
    expect(copy.cluster.find('Deployment', 'web', 'default').status.readyReplicas).toBe(3);
  });

  it('stops a deleted Pod only when the kubelet takes it, and loses no work', async () => {
    const { name } = bound()[0].metadata;
    type(`kubectl delete pod ${name} --wait=false`);
    player.advance(40_000);
    expect(type('ssh worker-1 crictl ps')).toContain(name);
    act('release all', 30_000);
    expect(observer.holds).toEqual([]);
    expect(type('kubectl get pods')).not.toContain(name);
    expect(all('Deployment')[0].status.readyReplicas).toBe(3);
    expect(await causes()).toEqual([]);
  });
});

it('holds the next leader too', () => {
  const { type, act, holdOf, all } = open('ha');
  act('hold deployment-controller');
  type('kubectl create deployment web --image=nginx');
  const { machine } = holdOf('deployment-controller');
  act(`power-off ${machine}`, 60_000);
  const hold = holdOf('deployment-controller');
  expect(hold.machine).toMatch(/^control-plane/);
  expect(hold.machine).not.toBe(machine);
  expect(hold.items).toContain('default/web');
  expect(all('ReplicaSet')).toEqual([]);
  for (const _ of hold.items) act('step deployment-controller');
  expect(all('ReplicaSet')).toHaveLength(1);
});

it('holds only the named cluster', () => {
  const { player, observer, type } = open('two-clusters');
  player.enter(fault('hold', 'kube-scheduler', { cluster: 'member2' }));
  type('for c in member1 member2; do kubectl --context $c run in-$c --image=nginx; done');
  player.advance(1_000);
  expect(observer.holds).toMatchObject([{ cluster: 'member2', items: ['default/in-member2'] }]);
  expect(observer.find('Pod', 'default/in-member1').spec.nodeName).toBe('member1-worker');
});

it('shows the queue of another thread, skips ahead, and rewinds', async () => {
  const harness = new DirectorHarness(1);
  const { director } = harness;
  const holds = async () =>
    (await harness.snapshot()).machines.find(({ name }) => name === 'laptop').holds;
  await director.open({});
  await director.setPace(5);
  await harness.pass(2_500);
  const start = harness.now;
  await director.act(fault('hold', 'kubelet/worker-2'));
  const text = `kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`;
  await director.act({ type: 'line', terminal: 'console', text });
  await harness.playTo(start + 2_000);
  await director.pause();
  await director.skipTo(start + 40_000);
  expect(await holds()).toMatchObject([{ items: ['default/web'] }]);
  expect(harness.now).toBe(start + 40_000);
  expect(await director.stats()).toMatchObject({ shards: 2 });
  await director.seek(start - 1);
  expect(await holds()).toBeUndefined();
});

describe('a hold in a file', () => {
  it.each([
    [fault('hold', 'kube-scheduler'), true],
    [fault('release', 'all', { cluster: 'member1' }), true],
    [fault('hold', 'all'), false],
    [fault('hold', undefined), false],
    [fault('step', 7), false],
    [fault('hold', 'kubelet/'), false],
    [fault('hold', 'a b'), false],
    [fault('hold', 'job-controller', { cluster: {} }), false],
    [fault('hold', 'job-controller', { machine: 'worker-1' }), false],
  ])('%j is valid: %s', (input, isValid) => expect(isInput(input)).toBe(isValid));

  it('solves a step of a demo, but of nothing that earns a mark', () => {
    const goals = [{ id: 'stopped', cel: '"web" in deploy && size(rs) == 0', holdForMs: 3_000 }];
    const demo = {
      ...{ id: 'held', kind: 'demo', minutes: 1, world: { name: 'nodes-1', seed: 1 }, names: {} },
      setup: { apply: [] },
      steps: [{ id: 'first', goals, hints: [] }],
    };
    const learner = new Learner(demo);
    learner.setUp();
    learner.begin('first');
    learner.do({ fault: 'hold deployment-controller' });
    learner.do({ command: 'kubectl create deployment web --image=nginx' });
    learner.wait(5_000);
    const solvedAs = (kind: string) =>
      verifySolvedSteps(learner.session, { ...demo, kind }, () => undefined);
    expect(solvedAs('demo')).toEqual(['first']);
    expect(solvedAs('assignment')).toEqual([]);
    expect(new Learner({ ...demo, kind: 'challenge' }, learner.session).isSolved).toBe(false);
  });
});
