import { beforeAll, describe, expect, it } from 'vitest';
import { controllerByKind } from '../../lib/holds.ts';
import type { ChartChoice, StatechartData } from '../views.ts';
import { DirectorHarness } from '../../worker/testing.ts';
import { queryDiagram } from './query.ts';
import { DiagramHarness } from './testing.ts';

const focusOf = ({ instances, focus }: StatechartData) => instances.find(({ id }) => id === focus)!;
const pathOf = (data: StatechartData): string[] => focusOf(data).steps.map(({ to }) => to);

describe('the statechart diagram', () => {
  const harness = new DiagramHarness();
  const chartOf = async (target: string, chart: ChartChoice = {}): Promise<StatechartData> => {
    const request = { selected: harness.keyOf(target), preferred: 'statechart', chart } as const;
    return (await queryDiagram(harness.engine, request))?.data as StatechartData;
  };

  beforeAll(() => {
    harness.run(
      'kubectl create deployment web --image=nginx --replicas=2; kubectl expose deploy web --port=80',
      'kubectl apply -f probes.yaml; kubectl create service clusterip empty --tcp=80',
      `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
    );
    harness.advance(20_000);
    harness.run(
      `kubectl run client --image=busybox:1.36 --rm -i --restart=Never -- sh -c 'wget -qO- web; wget -qO- empty'`,
    );
  }, 60_000);

  it.each([
    ...['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'etcd'].map(
      (name) => `component/control-plane/${name}`,
    ),
    ...['kubelet', 'containerd', 'kube-proxy', 'flanneld'].map((name) => `component/${name}`),
    ...[
      'component/coredns',
      'machine/control-plane',
      'Pod/probes',
      'Deployment/web',
      'Service/web',
    ],
  ])('has instances in every chart of %s', async (target) => {
    const { owner } = await chartOf(target);
    const all = await Promise.all(owner.scopes.map(({ chart }) => chartOf(target, { chart })));
    expect(all.filter(({ instances }) => instances.length === 0).map(({ scope }) => scope)).toEqual(
      [],
    );
  });

  it("shows a Pending Pod's way through the scheduler, and only its own", async () => {
    const data = await chartOf('Pod/picky');
    expect(pathOf(data).slice(0, 5)).toEqual([
      'unscheduled',
      'active',
      'filtering',
      'preempting',
      'unschedulable',
    ]);
    expect(data.counts).toEqual({ unschedulable: 1 });
    expect((await chartOf('Pod/picky', { chart: 'container' })).instances).toEqual([]);
  });

  it('counts entries of states that last no time, and highlights the chosen instance', async () => {
    const all = await chartOf('component/control-plane/kube-scheduler');
    expect(all.entries['scoring']).toBeGreaterThanOrEqual(4);
    expect(all.counts['scoring']).toBeUndefined();
    const instance = all.instances.find(({ name }) => name === 'default/probes')!.id;
    const chosen = await chartOf('component/control-plane/kube-scheduler', { instance });
    expect(pathOf(chosen)).toEqual([
      'unscheduled',
      'active',
      'filtering',
      'scoring',
      'binding',
      'bound',
    ]);
  });

  it('shows the timers and the passing states of a chart outside a group', async () => {
    const { instances, entries } = await chartOf('Pod/probes', { chart: 'probe' });
    const readiness = instances.find(({ name }) => name === 'readiness default/probes/main')!;
    expect(Object.values(readiness.timers)[0]).toBeGreaterThan(harness.engine.now);
    expect(entries['judging']).toBeGreaterThan(1);
  });

  it("separates one Service's connections from another's", async () => {
    expect((await chartOf('Service/web')).entries).toMatchObject({ matching: 1, established: 1 });
    expect((await chartOf('Service/empty')).entries).toEqual({ matching: 1, noEndpoints: 1 });
  });

  it('lists busy controllers first, and shows the chosen one', async () => {
    const target = 'component/control-plane/kube-controller-manager';
    const { controllers } = await chartOf(target);
    expect(controllers.indexOf('replicaset-controller')).toBeLessThan(
      controllers.indexOf('cronjob-controller'),
    );
    expect(controllers).toEqual(expect.arrayContaining(Object.values(controllerByKind)));
    const chosen = await chartOf(target, { controller: 'deployment-controller' });
    expect(focusOf(chosen).name).toBe('default/web');
  });

  it("can leave out the components' API requests", async () => {
    const target = 'component/control-plane/kube-apiserver';
    expect((await chartOf(target)).counts['streaming']).toBeGreaterThan(50);
    const { instances, counts } = await chartOf(target, { isOwnOnly: true });
    expect(counts['streaming'] ?? 0).toBeLessThan(3);
    expect(instances.filter(({ name }) => name.includes('/leases/'))).toEqual([]);
    expect(instances.map(({ name }) => name)).toContain('POST /api/v1/namespaces/default/pods');
  });

  it("shows one CoreDNS Pod's own process", async () => {
    const pods = [...harness.engine.observer.cluster.of('Pod').values()];
    const { name } = pods.find(({ metadata }) => metadata.name.startsWith('coredns'))!.metadata;
    expect((await chartOf(`Pod/${name}`)).counts).toEqual({ ready: 1 });
  });
});

it('pauses once on an armed state, also with shards, and follows a seek', async () => {
  const harness = new DirectorHarness(2);
  const { director } = harness;
  const chartOf = async (selected: string, chart: ChartChoice = {}) =>
    (await director.diagram({ selected, preferred: 'statechart', chart }))?.data as StatechartData;
  const playUntil = async (selected: string, state: string, choice: ChartChoice, text: string) => {
    const { scope, owner } = await chartOf(selected, choice);
    await director.setBreakpoints([{ scope, owner, state }]);
    await director.play();
    // Heartbeats pass, and the nodes move to the shards.
    await harness.pass(2_500);
    expect((await director.stats())['shards']).toBe(3);
    await director.act({ type: 'line', terminal: 'console', text });
    await harness.playTo(harness.now + 30_000);
    await harness.pass(100);
    return harness.playback.stateHit!.instance;
  };
  await director.open({});
  await director.setPace(10);
  const before = (await director.stats())['now']!;

  const container = await playUntil(
    'component/containerd',
    'spawning',
    {},
    'kubectl run web --image=nginx',
  );
  expect(container.name).toBe('container default/web/web');
  expect(container.steps.at(-1)).toMatchObject({ to: 'spawning', at: harness.now });
  // The shards had run further, but the charts show the time of the pause.
  const worker = await chartOf('component/kubelet');
  expect(focusOf(worker).steps.at(-1)!.at).toBeLessThanOrEqual(harness.now);

  const request = await playUntil(
    'component/kube-apiserver',
    'authenticating',
    { isOwnOnly: true },
    'kubectl get pod web',
  );
  expect(request.name).toBe('GET /api/v1/namespaces/default/pods/web');
  expect(request.steps.at(-1)!.to).toBe('authenticating');

  await director.seek(before);
  await harness.pass(100);
  expect(harness.playback.stateHit).toBeUndefined();
  const { instances } = await chartOf('component/kube-scheduler');
  expect(instances.map(({ name }) => name)).not.toContain('default/web');
  await director.play();
  await harness.playTo(before + 60_000);
  expect(harness.playback.isPlaying).toBe(true);
}, 120_000);
