import { beforeAll, describe, expect, it } from 'vitest';
import type { ApiObject } from '../../api/object.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { World, worldByName } from '../../world/index.ts';
import type { RaftRecord } from '../../trace/records.ts';
import { type Violation, formatViolation, invariants, Watchdog } from './index.ts';

const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
const definition = worldByName('one-node')!;

/** Returns a fake object with only the fields that a test needs. */
const object = (kind: string, name: string, more: object = {}, metadata: object = {}): ApiObject =>
  ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: 'default', uid: `uid-${kind}-${name}`, ...metadata },
    ...more,
  }) as unknown as ApiObject;
const pod = (name: string, spec: object = {}, status: object = {}, metadata: object = {}) =>
  object('Pod', name, { spec: { containers: [], ...spec }, status }, metadata);
const node = (name: string, spec: object = {}) =>
  object(
    'Node',
    name,
    {
      spec,
      status: {
        allocatable: { cpu: '1', memory: '1Gi', pods: '110' },
        conditions: [{ type: 'Ready', status: 'True' }],
      },
    },
    { namespace: undefined },
  );
const lease = (name: string) =>
  object(
    'Lease',
    name,
    { spec: { renewTime: '2026-01-05T18:00:00.000000Z' } },
    { namespace: 'kube-node-lease' },
  );
const onN = { nodeName: 'n' };
const needs = (cpu: string) => ({ containers: [{ name: 'a', resources: { requests: { cpu } } }] });

/** Running machines for the invariants to read. Each test makes up the contents of etcd. */
const healthyWorld = new World({ definition, seed: 1, epoch });
beforeAll(() => healthyWorld.runUntil(60_000));

/** Feeds writes to a watchdog, and then lets time pass without events. */
class Scenario {
  readonly watchdog = new Watchdog({ invariants });
  private at = 1_000_000;

  constructor() {
    this.watchdog.attach(healthyWorld);
    this.write(object('Namespace', 'default', {}, { namespace: undefined }));
    this.write(object('Namespace', 'kube-node-lease', {}, { namespace: undefined }));
  }

  /** The uid of a Pod that runs on the world's machine. */
  get someUid(): string {
    const machine = healthyWorld.machines.get('control-plane')!;
    return [...runtimeOf(machine)!.containers.values()][0]!.sandbox.config.uid;
  }

  write(written: ApiObject, request = 'create', isGone = false, user = 'kubernetes-admin'): this {
    const site = 0;
    const id = (this.at += 5_000);
    this.watchdog.sink({ at: id, site, record: { type: 'request', id, verb: request, user } });
    const verb = isGone ? 'delete' : request;
    this.watchdog.sink({
      at: id,
      site,
      record: { type: 'write', verb, request: id, object: written },
    });
    return this;
  }

  /** Reports an etcd member's Raft status. By default it follows `a` in term 2. */
  raftStatus(member: string, status: Partial<RaftRecord>): this {
    const defaults = {
      role: 'follower',
      term: 2,
      leader: 'a',
      lastIndex: 9,
      commitIndex: 9,
      commitTerm: 2,
      revision: 5,
    };
    const record = { type: 'raft', machine: member, member, ...defaults, ...status };
    this.watchdog.sink({ at: this.at, site: 0, record });
    return this;
  }

  /** Reports that the API server's process has started or stopped. */
  setApiServer(isRunning: boolean, site = 0): this {
    const record = { type: 'daemon', name: 'kube-apiserver', isRunning };
    this.watchdog.sink({ at: this.at, site, record });
    return this;
  }

  wait(ms: number): readonly Violation[] {
    for (const end = this.at + ms; this.at < end; this.at += 1_000) {
      this.watchdog.sink({ at: this.at, site: 0, record: { type: 'flight' } });
    }
    return this.watchdog.violations;
  }
}

const bind = (scenario: Scenario, name: string, spec: object, to: string) =>
  scenario.write(pod(name, spec)).write(pod(name, { ...spec, nodeName: to }), 'update');

it.each<[Partial<RaftRecord>, string]>([
  [{ role: 'leader' }, 'b and a are both leaders in term 2'],
  [{ role: 'leader', term: 3, lastIndex: 8, commitIndex: 7 }, 'b is the leader but lacks entry 9'],
  [{ revision: 6 }, 'b differs from a at entry 9'],
  [{ commitIndex: 6 }, 'b has lost entry 7'],
  [{ leader: '' }, 'b does not follow the current leader'],
  [{}, 'the API server on b is missing'],
])('detects a Raft violation: %j', (status, expected) => {
  const scenario = new Scenario()
    .raftStatus('b', { commitIndex: 7 })
    .raftStatus('a', { role: 'leader' });
  expect(scenario.raftStatus('b', status).wait(50_000)[0]?.what).toBe(expected);
});

describe('each invariant detects a violation', () => {
  it.each<[string, (scenario: Scenario) => unknown, string]>([
    [
      'two Pods with one address',
      (scenario) =>
        scenario
          .write(node('n', { podCIDR: '10.244.0.0/24' }))
          .write(pod('a', onN, { podIP: '10.244.0.9', podIPs: [{ ip: '10.244.0.9' }] }))
          .write(pod('b', onN, { podIP: '10.244.0.9', podIPs: [{ ip: '10.244.0.9' }] })),
      'Pod default/a and Pod default/b both have 10.244.0.9',
    ],
    [
      'two Nodes with one Pod range',
      (scenario) =>
        scenario
          .write(node('n', { podCIDR: '10.244.9.0/24' }))
          .write(node('m', { podCIDR: '10.244.9.0/24' })),
      'n and m both have 10.244.9.0/24',
    ],
    [
      'two addresses of one Pod',
      (scenario) =>
        scenario.write(
          pod('a', {}, { podIP: '10.0.0.1', podIPs: [{ ip: '10.0.0.1' }, { ip: '10.0.0.2' }] }),
        ),
      'also lists 10.0.0.1, 10.0.0.2',
    ],
    [
      'a ReplicaSet without its Pods',
      (scenario) =>
        scenario.write(
          object('ReplicaSet', 'web', { spec: { replicas: 1 }, status: { replicas: 0 } }),
        ),
      'ReplicaSet default/web does not have the desired number of Pods',
    ],
    [
      'a Deployment that nobody looks at',
      (scenario) =>
        scenario.write(
          object('Deployment', 'web', { status: { observedGeneration: 1 } }, { generation: 2 }),
        ),
      'has not been reconciled',
    ],
    [
      'a node that is overfull',
      (scenario) => {
        scenario.write(node('n'));
        bind(scenario, 'a', needs('600m'), 'n');
        bind(scenario, 'b', needs('600m'), 'n');
      },
      'Node n has requests that exceed its allocatable cpu',
    ],
    [
      'a Pod on a node that it does not tolerate',
      (scenario) => {
        scenario.write(node('n', { taints: [{ key: 'k', effect: 'NoSchedule' }] })).wait(70_000);
        bind(scenario, 'a', {}, 'n');
      },
      'whose taint k:NoSchedule it does not tolerate',
    ],
    [
      'a StatefulSet without its Pods',
      (scenario) =>
        scenario.write(object('StatefulSet', 'db', { spec: { replicas: 1 }, status: {} })),
      'StatefulSet default/db does not have the desired number of ready Pods',
    ],
    [
      'a DaemonSet that misses a node',
      (scenario) =>
        scenario.write(
          object('DaemonSet', 'agent', { status: { desiredNumberScheduled: 2, numberReady: 1 } }),
        ),
      'DaemonSet default/agent is not ready on all its nodes',
    ],
    [
      'a Pod that its kubelet gives up too early',
      (scenario) => {
        const running = pod('a', {}, {}, { uid: scenario.someUid });
        scenario.write(running).write(running, 'delete', true, 'system:node:control-plane');
      },
      'Pod default/a was removed while its container',
    ],
    [
      'a Pod on a node without the label',
      (scenario) => {
        scenario.write(node('n')).wait(70_000);
        bind(scenario, 'a', { nodeSelector: { disk: 'ssd' } }, 'n');
      },
      'which is not labelled disk=ssd',
    ],
    [
      'a Service without its ready Pod',
      (scenario) =>
        scenario.write(object('Service', 'web', { spec: { selector: { app: 'web' } } })).write(
          pod(
            'a',
            {},
            {
              podIP: '10.244.0.9',
              podIPs: [{ ip: '10.244.0.9' }],
              conditions: [{ type: 'Ready', status: 'True' }],
            },
            { labels: { app: 'web' } },
          ),
        ),
      'Service default/web has no endpoint for Pod default/a',
    ],
    [
      'an endpoint that is gone',
      (scenario) =>
        scenario.write(object('Service', 'web', { spec: { selector: { app: 'web' } } })).write(
          object(
            'EndpointSlice',
            'web-x',
            {
              endpoints: [
                { addresses: ['10.0.0.1'], conditions: { ready: true }, targetRef: { uid: 'u' } },
              ],
            },
            { labels: { 'kubernetes.io/service-name': 'web' } },
          ),
        ),
      'still has an endpoint for the deleted Pod u',
    ],
    [
      'an object that goes in spite of a finalizer',
      (scenario) =>
        scenario
          .write(object('ConfigMap', 'a', {}, { finalizers: ['x/y'] }))
          .write(object('ConfigMap', 'a', {}, { finalizers: ['x/y'] }), 'delete', true),
      'ConfigMap default/a was removed while it had the finalizers x/y',
    ],
    [
      'an object that stays although it was deleted',
      (scenario) =>
        scenario.write(object('ConfigMap', 'a', {}, { deletionTimestamp: '2026-01-05T08:00:00Z' })),
      'ConfigMap default/a was deleted but still exists',
    ],
    [
      'an owner that is gone',
      (scenario) =>
        scenario.write(
          object('ConfigMap', 'a', {}, { ownerReferences: [{ kind: 'Pod', name: 'p', uid: 'u' }] }),
        ),
      'ConfigMap default/a has no existing owner',
    ],
    [
      'a namespace that is gone',
      (scenario) => scenario.write(object('ConfigMap', 'a', {}, { namespace: 'lost' })),
      'ConfigMap lost/a is in a namespace that does not exist',
    ],
    [
      'a Lease that is not renewed',
      (scenario) => scenario.write(node('n')),
      'the Lease of n is stale',
    ],
    ['a sandbox that is no Pod’s', () => undefined, 'belongs to no Pod'],
  ])('%s', (_, arrange, what) => {
    const scenario = new Scenario();
    arrange(scenario);
    const violations = scenario.wait(200_000);
    expect(violations.map((violation) => violation.what).join('\n')).toContain(what);
  });

  it('a node that does not get Ready', () => {
    const broken = { ...node('n'), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };
    const violations = new Scenario()
      .write(broken as ApiObject)
      .write(lease('n'))
      .wait(200_000);
    expect(violations.map(({ what }) => what)).toContain('Node n is not Ready');
  });
});

describe('the watchdog', () => {
  const short = object('ReplicaSet', 'web', { spec: { replicas: 1 }, status: { replicas: 0 } });
  const full = object('ReplicaSet', 'web', { spec: { replicas: 0 }, status: { replicas: 0 } });
  const replicaSetViolations = (violations: readonly Violation[]) =>
    violations.filter(({ invariant }) => invariant.startsWith('ReplicaSets'));

  it('allows a liveness invariant time to settle', () => {
    const scenario = new Scenario().write(short);
    expect(replicaSetViolations(scenario.wait(50_000))).toEqual([]);
    scenario.write(full, 'update');
    expect(replicaSetViolations(scenario.wait(200_000))).toEqual([]);
  });

  it('reports each violation once, with its time and the preceding trace', () => {
    const [violation, ...others] = replicaSetViolations(new Scenario().write(short).wait(200_000));
    expect(others).toEqual([]);
    expect(formatViolation(violation!)).toMatch(/^at 10\d\d\.\d{3} s: ReplicaSets have .*\n {4}1/);
    expect(violation!.tail.join('\n')).toContain('write ReplicaSet');
  });

  it('does not check liveness during a fault', () => {
    const scenario = new Scenario().write(short);
    scenario.watchdog.sink({
      at: 2e6,
      site: 0,
      record: { type: 'cable', machine: 'laptop', isCut: true },
    });
    expect(replicaSetViolations(scenario.wait(300_000))).toEqual([]);
  });
});

/** Each of these is correct behaviour that an invariant once reported as a violation. */
describe('no false alarms', () => {
  const messagesOf = (violations: readonly Violation[]) =>
    violations.map(({ what }) => what).join('\n');

  it('controllers get time for two back-offs when the API server has started twice', () => {
    const scenario = new Scenario().setApiServer(true);
    scenario.wait(30_000);
    scenario.setApiServer(false).setApiServer(true);
    scenario.write(object('ReplicaSet', 'web', { spec: { replicas: 1 }, status: {} }));
    expect(messagesOf(scenario.wait(170_000))).not.toContain('ReplicaSet default/web');
    expect(messagesOf(scenario.wait(10_000))).toContain('ReplicaSet default/web');
  });

  it.each([
    [[0], true],
    [[0, 1], false],
  ])('one restart allows two back-offs only among several API servers: %j', (sites, isLate) => {
    const scenario = new Scenario();
    for (const site of sites) scenario.setApiServer(true, site);
    scenario.setApiServer(false).wait(170_000);
    scenario.setApiServer(true);
    scenario.write(pod('a', {}, {}, { deletionTimestamp: '2026-01-05T08:00:00Z' }));
    const message = 'Pod default/a was deleted but still exists';
    expect(messagesOf(scenario.wait(120_000)).includes(message)).toBe(isLate);
    expect(messagesOf(scenario.wait(90_000))).toContain(message);
  });

  it('the scheduler may miss a taint after an API server outage between two health checks', () => {
    const scenario = new Scenario().setApiServer(false).setApiServer(true);
    scenario.write(node('n', { taints: [{ key: 'k', effect: 'NoSchedule' }] }));
    bind(scenario, 'early', {}, 'n').wait(120_000);
    const messages = messagesOf(bind(scenario, 'late', {}, 'n').wait(0));
    expect(messages).not.toContain('Pod default/early is bound to n');
    expect(messages).toContain('Pod default/late is bound to n');
  });

  it('the scheduler may miss the deletion of a Node for two back-offs after an outage', () => {
    const scenario = new Scenario().write(node('n')).setApiServer(false).setApiServer(true);
    scenario.wait(55_000);
    scenario.write(node('n'), 'delete', true).wait(7_000);
    bind(scenario, 'early', {}, 'n').wait(60_000);
    const messages = messagesOf(bind(scenario, 'late', {}, 'n').wait(0));
    expect(messages).not.toContain('Pod default/early is bound to n');
    expect(messages).toContain('Pod default/late is bound to n, which does not exist');
  });

  it('a status patch of the kubelet may complete a forced deletion while containers run', () => {
    const scenario = new Scenario();
    const running = pod('a', {}, {}, { uid: scenario.someUid });
    scenario.write(running).write(running, 'patch', true, 'system:node:control-plane');
    expect(messagesOf(scenario.wait(0))).not.toContain('Pod default/a was removed');
  });

  it('a Pod keeps its address when its Node is re-created and another Node gets the old range', () => {
    const status = { podIP: '10.244.1.2', podIPs: [{ ip: '10.244.1.2' }] };
    const scenario = new Scenario()
      .write(node('n', { podCIDR: '10.244.2.0/24' }))
      .write(pod('old', onN, status))
      .write(node('m', { podCIDR: '10.244.1.0/24' }))
      .write(pod('new', { nodeName: 'm' }, status));
    expect(messagesOf(scenario.wait(60_000))).not.toContain('both have 10.244.1.2');
  });
});

it('reports processes on a machine without power, even during that fault', () => {
  const watchdog = new Watchdog({ invariants });
  const world = new World({ definition, seed: 1, epoch });
  world.runUntil(5_000);
  watchdog.attach(world);
  Object.defineProperty(world.machines.get('control-plane'), 'isOn', { value: false });
  for (const at of [6_000, 8_000]) watchdog.sink({ at, site: 0, record: { type: 'flight' } });
  expect(watchdog.violations).toMatchObject([
    { invariant: 'nothing runs on a machine that is off' },
  ]);
});

it('reports a program that panics, although the world continues', () => {
  const watchdog = new Watchdog({ invariants });
  const world = new World({ definition, seed: 1, epoch, sink: watchdog.sink });
  watchdog.attach(world);
  world.runUntil(100);
  function* main() {
    yield* [];
    throw new RangeError('too deep');
  }
  world.machines.get('laptop')!.spawn({ program: { name: 'odd', main }, args: ['odd'] });
  world.runUntil(200);
  expect(watchdog.violations).toMatchObject([{ invariant: 'no program panics' }]);
});
