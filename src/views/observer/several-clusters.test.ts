import { beforeAll, expect, it } from 'vitest';
import type { Pod } from '../../api/types.gen.ts';
import { itemsIn } from '../../lib/picture/items.ts';
import { queryDiagram } from '../diagrams/query.ts';
import { DiagramHarness } from '../diagrams/testing.ts';
import type { ViewUpdate } from '../views.ts';
import { completeAt } from '../queries/console-queries.ts';
import { followContext } from '../queries/current-context.ts';
import { inspect } from '../queries/inspect.ts';
import { diagnoseAddress } from '../diagnosis/diagnose-address.ts';
import { diagnose } from '../diagnosis/diagnose.ts';

let world: DiagramHarness;
let update: ViewUpdate;

const nodePortService = `{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec":
  {"type": "NodePort", "selector": {"run": "web"}, "ports": [{"port": 80, "nodePort": 30080}]}}`;

function snapshot(): ViewUpdate {
  const { engine } = world;
  followContext(engine);
  return engine.observer.update(engine.now, true);
}

const uidIn = (cluster: string, kind: string, name: string): string =>
  world.engine.observer.cluster.forCluster(cluster).find(kind, name, 'default')!.metadata.uid;

const diagramOf = (selected: string, preferred: 'scheduling' | 'request-path' | 'statechart') =>
  queryDiagram(world.engine, { selected, preferred });

// Both clusters get a Pod and a Service of the same name. Only member2 has a Service without Pods.
beforeAll(() => {
  world = new DiagramHarness('two-clusters');
  for (const context of ['member1', 'member2']) {
    world.run(`kubectl config use-context ${context}`, 'kubectl run web --image=nginx');
    world.apply(nodePortService);
  }
  world.run('kubectl create service clusterip lonely --tcp=80');
  world.advance(25_000);
  update = snapshot();
}, 120_000);

it('gives each Service the endpoints of its own cluster', () => {
  const services = update.services.filter(({ name }) => name === 'web');
  expect(services.map(({ cluster, endpoints }) => [cluster, endpoints])).toEqual([
    ['member1', [uidIn('member1', 'Pod', 'web')]],
    ['member2', [uidIn('member2', 'Pod', 'web')]],
  ]);
  const pods = update.pods.filter(({ name }) => name === 'web');
  expect(pods.map(({ cluster, node }) => `${cluster} ${node}`)).toEqual([
    'member1 member1-worker',
    'member2 member2-worker',
  ]);
});

it('narrates the same event in two clusters as two sentences', () => {
  const sentences = update.story?.filter(({ did }) => did === 'joined');
  expect(sentences?.map(({ cluster, count }) => `${cluster} ${count}`).sort()).toEqual([
    'member1 1',
    'member2 1',
  ]);
});

it('finds the cluster of the current context by its server', () => {
  const context = () => snapshot().machines.find(({ name }) => name === 'laptop')?.context;
  expect(context()).toEqual({ name: 'member2', cluster: 'member2' });
  world.run('kubectl config rename-context member2 prod');
  expect(context()).toEqual({ name: 'prod', cluster: 'member2' });
  world.run('mv .kube/config saved', 'echo "contexts: [" > .kube/config');
  expect(context()).toBeUndefined();
  world.run('mv saved .kube/config', 'kubectl config rename-context prod member2');
});

it.each(['member1', 'member2'])(
  'explains the Pod of %s from that cluster alone',
  async (cluster) => {
    const uid = uidIn(cluster, 'Pod', 'web');
    const items = itemsIn((await diagramOf(uid, 'scheduling'))!.picture!.root);
    expect(items.filter(({ tone }) => tone === 'accent')).toMatchObject([
      { key: `machine/${cluster}-worker` },
    ]);
    const found = await inspect(world.engine, { type: 'object', uid });
    const other = cluster === 'member1' ? 'member2' : 'member1';
    expect(JSON.stringify(found)).toContain(`${cluster}-worker`);
    expect(JSON.stringify(found)).not.toContain(other);
    const chart = (await diagramOf(uid, 'statechart'))?.data;
    expect(chart?.instances.map(({ machine }) => machine)).toEqual([`${cluster}-control-plane`]);
  },
);

it('follows a request to the Service of the node that it was sent to', async () => {
  world.run('curl -s 192.168.56.21:30080');
  const pathsOf = (cluster: string) => diagramOf(uidIn(cluster, 'Service', 'web'), 'request-path');
  // It has a request, and no earlier ones.
  expect((await pathsOf('member2'))?.options?.names).toEqual([]);
  expect((await pathsOf('member1'))?.picture).toBeUndefined();
});

it('offers a node of the cluster whose ClusterIP was visited', async () => {
  const { clusterIP } = update.services.findLast(({ name }) => name === 'web')!;
  const cause = await diagnoseAddress(world.engine, `http://${clusterIP}`);
  expect(cause.instead).toBe('192.168.56.21:30080');
});

it('names the cluster of a cause, also in its command', async () => {
  const found = (await diagnose(world.engine)).find(({ chain }) => chain[0]?.name === 'lonely');
  expect(found?.cluster).toBe('member2');
  expect(found?.command).toContain('--context member2');
});

it('completes names from the cluster that the command goes to', async () => {
  const complete = async (line: string) =>
    (await completeAt(world.engine, 'console', line, line.length)).candidates;
  expect(await complete('kubectl get service lon')).toEqual(['lonely']);
  expect(await complete('kubectl --context member1 get service lon')).toEqual([]);
});

it('kills a container only in the cluster that the fault names', () => {
  const pod = { namespace: 'default', pod: 'web', cluster: 'member2' };
  world.give({ type: 'fault', fault: { do: 'kill-container', ...pod, container: 'web' } });
  world.advance(5_000);
  const restarts = ['member1', 'member2'].map((cluster) => {
    const { status } = world.engine.observer.objects.get(uidIn(cluster, 'Pod', 'web')) as Pod;
    return status?.containerStatuses?.[0]?.restartCount;
  });
  expect(restarts).toEqual([0, 1]);
});
