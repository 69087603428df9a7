/** Follows one scale-up and scale-down in the world cloud. The tests run in order. */
import { expect, test, vi } from 'vitest';
import type { Node } from '../../../api/types.gen.ts';
import { FixedView, formatReason } from '../../../k8s/client/index.ts';
import { mustMove, obstacleOf } from '../../../programs/cloud/autoscaler/pod-rules.ts';
import { templateNode } from '../../../programs/cloud/autoscaler/template-node.ts';
import { inspect } from '../../queries/inspect.ts';
import type { Inspection } from '../../views.ts';
import { diagnose } from '../diagnose.ts';
import { observedPlayer } from '../testing.ts';

vi.setConfig({ testTimeout: 120_000 });

const { player, world } = observedPlayer('cloud@1.37');
const { cluster } = world.observer;
const run = (line: string): string => player.command('console', line);
const ofMachine = (name: string) => inspect(world, { type: 'machine', name });
const ofObject = (kind: string, name: string, namespace?: string) =>
  inspect(world, { type: 'object', uid: cluster.find(kind, name, namespace)?.metadata.uid ?? '' });
const chainOf = (found: Inspection | undefined): string =>
  (found?.why ?? []).map(({ what, because }) => `${what}: ${formatReason(because)}`).join('\n');
const verdictsOf = (found: Inspection | undefined) => found?.verdicts?.map(({ cause }) => cause);
const pendingPod = (): string =>
  run('kubectl get pods --field-selector status.phase=Pending -o name | head -1 | cut -c5-').trim();

test('a new pool has nothing to diagnose, and Why? says that it is at its minimum', async () => {
  player.advance(15_000);
  expect(await diagnose(world)).toEqual([]);
  expect(verdictsOf(await ofMachine('worker-1'))).toMatchObject([{ verdict: 'AtMinimum', min: 3 }]);
});

test("none of the provider's Pods keeps a node", () => {
  const view = new FixedView([...cluster.objects.values()]);
  const pods = view.of('Pod').list().filter(mustMove);
  expect(pods.length).toBeGreaterThan(4);
  expect(pods.flatMap((pod) => obstacleOf(pod, view) ?? [])).toEqual([]);
});

test('a Pod that waits for a new node is no fault, also before the next scan', async () => {
  run(
    `kubectl patch nodepool workers --type=merge -p '{"spec":{"autoscaling":{"max":4,"scaleDownUnneededTime":"1m","scaleDownDelayAfterAdd":"1m"}}}'`,
  );
  run(
    'kubectl create deployment web --image=nginx --replicas=0; kubectl set resources deployment web --requests=cpu=1200m',
  );
  run('kubectl scale deployment web --replicas=4');
  for (let i = 0; i < 6; i++) {
    player.advance(2_000);
    expect((await diagnose(world)).filter(({ mayBeIntended }) => !mayBeIntended)).toEqual([]);
  }
  const coming = { is: 'scaleUpVerdict', verdict: 'NodeComing', zone: 'zone-a' };
  expect((await diagnose(world)).map(({ cause }) => cause)).toContainEqual(
    expect.objectContaining(coming),
  );
  expect(verdictsOf(await ofObject('Pod', pendingPod(), 'default'))).toMatchObject([coming]);
});

test('Why? leads from the new node and from the pool to the scaling of the Deployment', async () => {
  player.advance(60_000);
  const toDeployment =
    /NodePool workers: default\/web-\S+ needs a new node.*Pod web-.*Deployment web: kubectl scale/s;
  expect(chainOf(await ofMachine('worker-4'))).toMatch(toDeployment);
  expect(chainOf(await ofObject('NodePool', 'workers'))).toMatch(toDeployment);
});

test('the new node is as its template says', () => {
  const { metadata, status } = templateNode('worker-4', 'zone-a', 1);
  const node = cluster.find<Node>('Node', 'worker-4');
  expect(node?.metadata.labels).toEqual(metadata.labels);
  expect(node?.status?.allocatable).toEqual(status?.allocatable);
});

test('the maximum is the first cause of a Pod that gets no node', async () => {
  run('kubectl scale deployment web --replicas=5; sleep 15');
  expect((await diagnose(world)).slice(0, 2)).toMatchObject([
    { cause: { verdict: 'AtMaximum', max: 4 }, mayBeIntended: false },
    { cause: { is: 'requestTooLarge' } },
  ]);
});

test('a node names the budget that keeps it, and then the time that is left', async () => {
  run(
    'kubectl delete deployment web; kubectl annotate node worker-{1..3} cluster-autoscaler.kubernetes.io/scale-down-disabled=true',
  );
  run('kubectl create pdb api --selector=app=api --min-available=1; kubectl cordon worker-{1..3}');
  run(
    'kubectl create deployment api --image=nginx; sleep 5; kubectl uncordon worker-{1..3}; sleep 15',
  );
  const budget = (await diagnose(world)).find(({ affects }) => affects.includes('worker-4'));
  expect(budget?.cause).toMatchObject({ verdict: 'Budget', budget: 'api' });
  expect(budget?.affects).toContain(cluster.find('NodePool', 'workers')?.metadata.uid);
  run('kubectl delete pdb api; sleep 30');
  const [cause] = verdictsOf(await ofMachine('worker-4')) ?? [];
  expect(cause).toMatchObject({ verdict: 'Unneeded', seconds: expect.closeTo(35, -1.1) });
});

test('Why? of the evicted Pod and of the removed node names the unneeded node', async () => {
  const uid = run("kubectl get pods -o jsonpath='{.items[0].metadata.uid}'").trim();
  player.advance(100_000);
  expect(world.observer.causes.get(uid)?.map(({ because }) => formatReason(because))).toContain(
    'the autoscaler removes the unneeded node worker-4',
  );
  const removed = await ofMachine('worker-4');
  expect(removed?.isGone).toBe(true);
  expect(chainOf(removed)).toMatch(/worker-4 is unneeded.*worker-4 is drained.*needs a new node/s);
});
