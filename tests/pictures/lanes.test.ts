/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { messages } from '../../src/app/locales/en/picture-words.ts';
import type { Lease, Pod } from '../../src/api/types.gen.ts';
import { itemsIn } from '../../src/lib/picture/items.ts';
import type { Run } from '../../src/lib/picture/lanes.ts';
import { type Phrase, translatePhrase } from '../../src/lib/picture/phrase.ts';
import type { Picture } from '../../src/lib/picture/picture.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import type { FormContext } from '../../src/views/pictures/form.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { contextOf } from './print-form.ts';

const cluster = new DiagramHarness('three-nodes@1.37');
const say = (phrase: Phrase | undefined): string => translatePhrase(phrase ?? '', messages);

const runsOf = ({ root }: Picture): readonly Run[] =>
  itemsIn(root).flatMap((item) => (item.type === 'lanes' ? item.runs : []));

function print({ label, lanes, gaps, arrows }: Run): string {
  const nameOf = (id: string): string => say(lanes.find((lane) => lane.id === id)?.name);
  const lines = lanes.map(({ caption, name, bars, signs, values = [] }) => {
    const labels = [...bars.map((bar) => ({ ...bar, at: bar.from })), ...signs, ...values]
      .sort((a, b) => a.at - b.at)
      .flatMap((part) => say(part.label) || []);
    return `${say(caption)} ${say(name)}: ${labels.join(' | ')}`.trim();
  });
  return [
    ...(label ? [say(label)] : []),
    ...lines,
    ...gaps.map((gap) => `${Math.round((gap.to - gap.from) / 1000)} s ${say(gap.label)}`),
    ...new Set(arrows.map(({ from, to }) => `${nameOf(from.lane)} → ${nameOf(to.lane)}`)),
  ].join('\n');
}

async function lanesOf(
  of: readonly string[],
  since: number,
  fields?: readonly string[],
  more: Partial<FormContext> = {},
): Promise<string> {
  const context = { ...contextOf(cluster, 'lanes', { of, since, fields }), ...more };
  return runsOf(await drawForm('lanes', context))
    .map(print)
    .join('\n\n');
}

/** Runs commands, and returns when they began. */
function run(...lines: string[]): number {
  const since = cluster.engine.now;
  cluster.run(...lines);
  return since;
}

function apply(manifest: string, seconds: number): number {
  const since = cluster.engine.now;
  cluster.apply(manifest);
  cluster.advance(seconds * 1000);
  return since;
}

const pod = (name: string, container: string, spec = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec} containers: [{name: app, ${container}}]}}`;
const shell = (script: string): string => `image: busybox, command: [sh, -c, "${script}"]`;
const shop = (tag: string, more = ''): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}},
    template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: shop, image: "kubarium/shop:${tag}",
    env: [{name: START_SECONDS, value: "5"}, {name: WAIT_MS, value: "1000"}, {name: GRACEFUL, value: "false"}], ${more}}]}}}}`;

test('a rollout loses requests without a readiness probe, and is compared with one that has it', async () => {
  apply(shop('1.0'), 15);
  run('kubectl expose deployment shop --port=80 --target-port=8080');
  const to = { kind: 'Service', namespace: 'default', name: 'shop' } as const;
  cluster.give({ type: 'visitors', to, rate: 5 });
  cluster.advance(3_000);
  const from = apply(shop('1.1'), 12);
  const fields = ['commands', 'pods', 'endpoints', 'rules', 'requests', 'gaps'];
  expect(await lanesOf(['Deployment/shop'], from, fields)).toMatchInlineSnapshot(`
    "commands: shop:1.1
    old Pod shop-…hhn4v: ready | SIGTERM: exits at once
    new Pod shop-…t7kr5: starting | ready, port closed | ready
    ready endpoints shop: …hhn4v | …t7kr5
    kube-proxy's rules all nodes: …hhn4v | …t7kr5
    requests visitors: 30 failed, 25 of them: port closed
    5 s no readinessProbe: ready before it listens
    shop-…t7kr5 → shop-…hhn4v
    shop-…hhn4v → shop
    shop → all nodes
    shop-…hhn4v → visitors"
  `);
  expect(await lanesOf(['Deployment/shop'], from, fields, { hidesCauses: true })).not.toMatch(
    /readinessProbe|port closed|→/,
  );
  const since = apply(
    shop('1.2', 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}'),
    12,
  );
  cluster.give({ type: 'visitors', to, rate: 0 });
  const earlier = { from, to: since };
  expect(await lanesOf(['Deployment/shop'], since, undefined, { earlier })).toMatchInlineSnapshot(`
    "without readinessProbe
    commands: shop:1.1
    old Pod shop-…hhn4v: ready | SIGTERM: exits at once
    new Pod shop-…t7kr5: starting | ready, port closed | ready
    requests visitors: 30 failed, 25 of them: port closed
    5 s no readinessProbe: ready before it listens
    shop-…t7kr5 → shop-…hhn4v
    shop-…hhn4v → visitors

    with readinessProbe
    commands: shop:1.2, + readinessProbe
    old Pod shop-…t7kr5: ready | SIGTERM: exits at once
    new Pod shop-…qvmm5: starting | not ready | ready
    requests visitors: 5 failed: cut off by the exit
    6 s until the readinessProbe passes
    shop-…qvmm5 → shop-…t7kr5
    shop-…t7kr5 → visitors"
  `);
});

test('the close-up shows the last change of an object, and a figure the step before it too', async () => {
  const view = await queryPicture(cluster.engine, {
    of: cluster.keyOf('Deployment/shop'),
    form: 'lanes',
  });
  const [closeUp] = view ? runsOf(view.picture) : [];
  expect(closeUp && print(closeUp)).toMatch(
    /shop:1.2, \+ readinessProbe[^]*TCP :8080 readinessProbe/,
  );
  const since = closeUp?.from ?? 0;
  const earlier = { from: since - 14_000, to: since };
  const subject = { form: 'lanes', of: ['deploy/shop'], fields: ['pods'], since, earlier } as const;
  const figure = await queryPicture(cluster.engine, { subject });
  expect(figure && runsOf(figure.picture).map(({ label }) => say(label))).toEqual([
    'without readinessProbe',
    'with readinessProbe',
  ]);
});

test('only a container that outlives its grace period gets SIGKILL', async () => {
  const grace = 'terminationGracePeriodSeconds: 6,';
  const hook = 'lifecycle: {preStop: {sleep: {seconds: 2}}}';
  apply(pod('deaf', `${shell('sleep 999')}, ${hook}`, grace), 0);
  apply(pod('own', shell('trap \\"exit 137\\" TERM; sleep 999 & wait'), grace), 8);
  const since = run('kubectl delete pod deaf own');
  expect(await lanesOf(['Pod/deaf', 'Pod/own'], since)).toMatchInlineSnapshot(`
    "commands: delete 2 Pods
    Pod deaf: ready | preStop | deleted | still running | SIGTERM | SIGKILL
    Pod own: ready | SIGTERM: exits at once
    6 s terminationGracePeriodSeconds: 6
    2 s preStop delays SIGTERM"
  `);
  const context = contextOf(cluster, 'lanes', { of: ['Pod/deaf'], since });
  const { moments } = await drawForm('lanes', context, ['deleted', 'signalled', 'killed']);
  expect(moments.map(({ at }) => Math.round((at - (moments[0]?.at ?? 0)) / 1000))).toEqual([
    0, 2, 6,
  ]);
});

test('a liveness probe restarts a container after its period times its threshold', async () => {
  const probe = 'livenessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 2}';
  apply(pod('live', `image: nginx, ${probe}`), 15);
  const since = run('kubectl exec live -- rm /usr/share/nginx/html/index.html', 'sleep 12');
  const fields = ['commands', 'pods', 'probes', 'gaps'];
  expect(await lanesOf(['Pod/live'], since, fields)).toMatchInlineSnapshot(`
    "commands: exec: rm …/index.html
    Pod live: ready | SIGQUIT: exits at once | ready | restart
    GET :80/index.html livenessProbe: HTTP 404
    6 s periodSeconds 2 × failureThreshold 3
    livenessProbe → live"
  `);
});

test('back-offs grow, for a container and for a Job', async () => {
  const since = apply(pod('crash', shell('sleep 1; exit 3')), 0);
  apply(
    `{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {backoffLimit: 2, ttlSecondsAfterFinished: 10,
      template: {spec: {restartPolicy: Never, containers: [{name: app, ${shell('exit 1')}}]}}}}`,
    70,
  );
  expect(await lanesOf(['Pod/crash'], since)).toMatchInlineSnapshot(`
    "commands: create Pod crash
    Pod crash: starting | ready | exit 3 | not ready | restart | ready | CrashLoopBackOff | exit 3 | not ready | restart | ready | CrashLoopBackOff | exit 3 | not ready | restart | ready | CrashLoopBackOff | exit 3
    13 s back-off 10 s
    28 s back-off 20 s
    23 s back-off 40 s"
  `);
  expect(await lanesOf(['Job/once'], since)).toMatchInlineSnapshot(`
    "commands: create Job once
    Job once: running | Failed | gives up (backoffLimit: 2) | deleted
    Pod once-gcvwp: starting | exit 1 | Failed | deleted
    Pod once-6f4dg: starting | exit 1 | Failed | deleted
    Pod once-gxkbc: starting | exit 1 | Failed | deleted
    10 s back-off
    20 s back-off
    10 s ttlSecondsAfterFinished: 10"
  `);
  run('kubectl delete pod crash live');
});

test('a StatefulSet waits for each ordinal', async () => {
  const since = apply(
    `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, minReadySeconds: 4, selector: {matchLabels: {app: db}},
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}}}`,
    25,
  );
  expect(await lanesOf(['StatefulSet/db'], since)).toMatchInlineSnapshot(`
    "commands: create StatefulSet db
    Pod db-0: starting | ready
    Pod db-1: starting | pulling the image | starting | ready
    7 s minReadySeconds: 4
    8 s waits until db-0 is ready (OrderedReady)
    db-0 → db-1"
  `);
  run('kubectl delete statefulset db');
});

test('an autoscaler follows the load, and waits before it scales down', async () => {
  const since = run(
    'kubectl create deployment busy --image=polinux/stress -- sh -c "stress --cpu 1 --timeout 100; sleep 9999"',
    'kubectl set resources deployment busy --requests=cpu=100m --limits=cpu=200m',
    'kubectl autoscale deployment busy --cpu-percent=50 --max=2',
    `kubectl patch hpa busy -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":45}}}}'`,
    'sleep 20',
    'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    'sleep 280',
  );
  expect(await lanesOf(['HorizontalPodAutoscaler/busy'], since, ['gaps'])).toMatchInlineSnapshot(`
    "target 50% CPU use: 201% | 200% | 114% | 100% | 16% | 1%
    autoscaler busy: no metrics | maxReplicas: 2 | waits to scale down | follows the load
    replicas busy: 1 | 2 | 1
    30 s keeps the peak of the last 45 s (stabilizationWindowSeconds)
    CPU use → busy
    busy → busy"
  `);
  run('kubectl delete hpa,deployment busy --wait=false');
});

test('a lost node is noticed after its grace period, and its Pod replaced after its toleration', async () => {
  const toleration =
    '{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}';
  apply(
    `{apiVersion: apps/v1, kind: Deployment, metadata: {name: far}, spec: {selector: {matchLabels: {app: far}},
      template: {metadata: {labels: {app: far}}, spec: {tolerations: [${toleration}], containers: [{name: app, image: nginx}]}}}}`,
    15,
  );
  const { now: since, observer } = cluster.engine;
  const far = [...observer.cluster.of<Pod>('Pod').values()].find(({ metadata }) =>
    metadata.name.startsWith('far'),
  );
  cluster.give({ type: 'fault', fault: { do: 'power-off', machine: far?.spec.nodeName ?? '' } });
  cluster.advance(90_000);
  expect(await lanesOf(['Deployment/far'], since)).toMatchInlineSnapshot(`
    "commands: power off worker-1
    Node worker-1: Ready | off, still Ready | NotReady | NoExecute taint
    Pod far-…48gk2: ready | still counts as ready | its node is off | Terminating | evicted
    Pod far-…vvv6x: starting | ready
    59 s no heartbeat (node-monitor-grace-period: 50s)
    20 s tolerationSeconds: 20
    worker-1 → far-…48gk2
    far-…48gk2 → far-…vvv6x"
  `);
});

test('the leaders of etcd and of the scheduler are replaced after their machines fail', async () => {
  const ha = new DiagramHarness('ha');
  const { now: since, observer } = ha.engine;
  const lease = observer.cluster.find<Lease>('Lease', 'kube-scheduler', 'kube-system');
  const [holder = ''] = lease?.spec?.holderIdentity?.split('_') ?? [];
  const [leader = ''] =
    [...observer.tracks.machines].find(([, records]) => {
      const last = records.findLast(({ record }) => record.type === 'raft')?.record;
      return last?.type === 'raft' && last.role === 'leader';
    }) ?? [];
  for (const machine of new Set([holder, leader])) {
    ha.give({ type: 'fault', fault: { do: 'power-off', machine } });
    ha.advance(30_000);
    ha.give({ type: 'fault', fault: { do: 'power-on', machine } });
    ha.advance(40_000);
  }
  const context = contextOf(ha, 'lanes', {
    of: ['Lease/kube-scheduler'],
    since,
    fields: ['etcd', 'lease', 'election'],
  });
  expect(
    runsOf(await drawForm('lanes', context))
      .map(print)
      .join(),
  ).toMatchInlineSnapshot(`
    "etcd control-plane-1: leader, term 2 | off | stopped | no leader | follower
    etcd control-plane-2: follower
    etcd control-plane-3: follower | leader, term 3
    kube-scheduler control-plane-1: leader: renews the Lease | down, still holds the Lease | off | not the leader
    kube-scheduler control-plane-3: not the leader | leader: renews the Lease
    15 s not renewed (leaseDurationSeconds: 15)
    1 s until a majority elects a new leader"
  `);
});

test("a controller's retries have a back-off that doubles", async () => {
  const since = run(
    'kubectl create quota none --hard=pods=0',
    'sleep 2',
    'kubectl create deployment refused --image=nginx:1.30',
    'sleep 30',
  );
  expect(await lanesOf(['Deployment/refused'], since, ['retries', 'back-off']))
    .toMatchInlineSnapshot(`
    "attempts replicaset-controller: back-off | exceeded quota
    3 s back-off
    5 s back-off
    10 s back-off
    10 s so far, of a back-off of 20 s"
  `);
  run('kubectl delete deployment refused', 'kubectl delete quota none');
});

test('a Pod that is woken just after a failed attempt waits for its back-off', async () => {
  run(
    `kubectl run picky --image=nginx:1.30 --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
    'sleep 5',
  );
  const since = run(
    'kubectl label node control-plane a=b; kubectl label node worker-1 a=b',
    'sleep 5',
  );
  expect(await lanesOf(['Pod/picky'], since, ['retries', 'back-off'])).toMatchInlineSnapshot(`
    "attempts kube-scheduler: Unschedulable: waits for a change | node updated | back-off | node updated, just after a failure | Unschedulable: waits for a change | 0/3 nodes are available
    2 s back-off, doubled after each failure"
  `);
});
