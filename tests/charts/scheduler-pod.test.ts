import { expect } from 'vitest';
import type { Pod } from '../../src/api/types.gen.ts';
import { ApiClientRig } from '../../src/k8s/client/testing.ts';
import { kubeScheduler } from '../../src/k8s/scheduler/kube-scheduler.ts';
import { schedulerPodChart } from '../../src/k8s/scheduler/pod-chart.ts';
import { testScenarios } from './scenarios.ts';

const pods = '/api/v1/namespaces/default/pods';

function setUp(...cpus: number[]) {
  const rig = new ApiClientRig();
  const { server } = rig;
  const addNode = (name: string, cpu: number) =>
    server.put(`/api/v1/nodes/${name}`, {
      ...{ apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: {} },
      status: { allocatable: { cpu: String(cpu), memory: '4Gi', pods: '110' } },
    });
  cpus.forEach((cpu, index) => addNode(`node-${index + 1}`, cpu));
  const args = ['kube-scheduler', `--kubeconfig=${rig.kubeconfig('system:kube-scheduler')}`];
  rig.machine.spawn({ program: kubeScheduler, args });
  rig.run(1_000);
  const podOf = (name: string) => server.objects.get(`${pods}/${name}`) as Pod | undefined;
  /** Makes the server refuse the next binding, after `meanwhile` has run. */
  const refuseBinding = (meanwhile = () => {}) => {
    const take = server.take.bind(server);
    server.take = (message, connection) => {
      if (message.type !== 'request' || !message.request.path.endsWith('/binding'))
        return take(message, connection);
      server.take = take;
      meanwhile();
      const response = { status: 409, body: { message: 'conflict' } };
      rig.later(50, () => connection.answer({ type: 'response', id: message.id, response }));
    };
  };
  return {
    run: (ms: number) => rig.run(ms),
    addNode,
    refuseBinding,
    put: (name: string, cpu: number) =>
      server.put(`${pods}/${name}`, {
        ...{ apiVersion: 'v1', kind: 'Pod', status: { phase: 'Pending' } },
        metadata: podOf(name)?.metadata ?? { name, namespace: 'default' },
        spec: { containers: [{ name: 'c', resources: { requests: { cpu: String(cpu) } } }] },
      }),
    drop: (name: string) => server.drop(`${pods}/${name}`),
    nodeOf: (name: string) => podOf(name)?.spec.nodeName,
    events: () =>
      server
        .of('/events/')
        .map((event) => (event as { reason?: string }).reason)
        .filter((reason) => reason !== 'LeaderElection'),
    attempts: () => rig.trace.filter(({ record }) => record.type === 'decision').length,
  };
}

testScenarios(schedulerPodChart, {
  'a Pod goes to the emptiest node that fits, or to the only one'() {
    const { run, put, nodeOf, events } = setUp(2, 8);
    put('small', 1);
    put('large', 4);
    run(500);
    expect([nodeOf('small'), nodeOf('large')]).toEqual(['node-2', 'node-2']);
    expect(events()).toEqual(['Scheduled', 'Scheduled']);
  },

  ...Object.fromEntries(
    ['a node is added', 'its spec changes'].map((cause) => [
      `an unschedulable Pod is retried when ${cause}, but not within its back-off`,
      () => {
        for (const waitMs of [200, 5_000]) {
          const { run, put, addNode, nodeOf, events } = setUp(2);
          put('a', 3);
          run(waitMs);
          expect(events()).toEqual(['FailedScheduling']);
          if (cause === 'a node is added') addNode('node-2', 4);
          else put('a', 1);
          run(200);
          expect(nodeOf('a') !== undefined).toBe(waitMs > 1_000);
          run(1_000);
          expect(nodeOf('a')).toBeDefined();
        }
      },
    ]),
  ),

  'without a change, an unschedulable Pod is retried after five minutes'() {
    const { run, put, attempts } = setUp(2);
    put('a', 3);
    run(290_000);
    expect(attempts()).toBe(1);
    run(45_000);
    expect(attempts()).toBe(2);
  },

  'in a cluster without nodes, a Pod backs off for 1, 2 and 4 seconds until it is deleted'() {
    const { run, put, drop, attempts } = setUp();
    put('a', 1);
    run(7_500);
    expect(attempts()).toBe(4);
    drop('a');
    run(20_000);
    expect(attempts()).toBe(4);
  },

  'a Pod that is deleted while it is active or unschedulable is not tried again'() {
    const { run, put, drop, addNode, attempts } = setUp(2);
    put('active', 1);
    drop('active');
    put('unschedulable', 3);
    run(2_000);
    drop('unschedulable');
    addNode('node-2', 4);
    run(2_000);
    expect(attempts()).toBe(1);
  },

  'a Pod whose binding is refused is scheduled again'() {
    const { run, put, refuseBinding, nodeOf, attempts } = setUp(2);
    refuseBinding();
    put('a', 2);
    run(500);
    expect([nodeOf('a'), attempts()]).toEqual(['node-1', 2]);
  },

  'a Pod that is deleted during its binding makes room for another'() {
    const { run, put, drop, refuseBinding, nodeOf } = setUp(2);
    refuseBinding(() => drop('a'));
    put('a', 2);
    put('b', 2);
    run(2_000);
    expect(nodeOf('b')).toBe('node-1');
  },
});
