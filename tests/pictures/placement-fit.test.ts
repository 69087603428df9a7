/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { type FormRequest, printForm } from './print-form.ts';

const cluster = new DiagramHarness();

/** Runs commands, and prints what they changed. */
function printAfter(request: Omit<FormRequest, 'since'>, ...lines: string[]): Promise<string> {
  const since = cluster.engine.now;
  cluster.run(...lines, 'sleep 10');
  return printForm(cluster, 'placement', { ...request, since });
}

const fit = (name: string, ...fields: string[]) => ({
  of: [`Pod/${name}`],
  path: 'fit',
  fields: [...fields, 'verdicts'],
});
const runPod = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx -l app=web --overrides='${JSON.stringify({ spec })}'`;

test('a node selector is checked against each node, also after the label is removed', async () => {
  const request = fit('db', 'labels');
  const db = runPod('db', { nodeSelector: { disk: 'ssd' } });
  expect(await printAfter(request, db)).toMatchInlineSnapshot(`
    "Pod db Pending nodeSelector disk=ssd
    node worker-1, no disk label ✗, no Pods
    node worker-2, no disk label ✗, no Pods
    Pod db Pending nodeSelector disk=ssd does not reach node worker-1
    Pod db Pending nodeSelector disk=ssd does not reach node worker-2
    1. The API server stored the Pod db."
  `);
  const label = 'kubectl label node worker-2';
  expect(await printAfter(request, `${label} disk=ssd`, 'sleep 10', `${label} disk-`))
    .toMatchInlineSnapshot(`
    "Pod db nodeSelector disk=ssd
    node worker-1, no disk label ✗, no Pods
    node worker-2, (was disk=ssd) removed ✗
      Pod db kept running
    Pod db nodeSelector disk=ssd does not reach node worker-1
    Pod db nodeSelector disk=ssd → node worker-2: scheduled
    1. The labels of worker-2 changed.
    2. The Pod db was placed on worker-2.
    3. A label was removed from worker-2."
  `);
});

test('each node says why it refuses a Pod', async () => {
  const containers = [{ name: 'big', image: 'nginx', resources: { requests: { cpu: '3' } } }];
  expect(
    await printAfter(
      fit('big', 'taints', 'requests'),
      'kubectl taint node worker-2 team=data:NoSchedule',
      runPod('big', { containers }),
    ),
  ).toMatchInlineSnapshot(`
    "Pod big Pending requests cpu 3000m
    node worker-1, no taint ✓, requested 100m/2000m, free 1900m < 3000m ✗, no Pods
    node worker-2, taint team=data:NoSchedule, not tolerated ✗, requested 200m/2000m, free 1800m < 3000m ✗
      Pod db 0m kept running
    Pod big Pending requests cpu 3000m does not reach node worker-1
    Pod big Pending requests cpu 3000m does not reach node worker-2
    1. worker-2 got a taint.
    2. The API server stored the Pod big."
  `);
});

test('a budget refuses an eviction', async () => {
  expect(
    await printAfter(
      { of: ['Pod/db', 'PodDisruptionBudget/web'], fields: ['budget', 'version'] },
      'kubectl create pdb web --selector=app=web --min-available=1',
      'sleep 2',
      'kubectl drain worker-2 --force --ignore-daemonsets --timeout=3s || true',
    ),
  ).toMatchInlineSnapshot(`
    "PodDisruptionBudget web 1 ready, 1 needed 0 may be evicted
    node worker-1, kubelet v1.33.1, no Pods
    node worker-2, kubelet v1.33.1, cordoned: no new Pods
      Pod db, Running, ✗ eviction refused
    1. worker-2 was cordoned.
    2. The budget did not allow the eviction of db."
  `);
});

test('zones count their nodes and Pods', async () => {
  expect(
    await printAfter(
      { of: ['Pod/db'], path: 'zones', fields: [] },
      'kubectl label node worker-1 topology.kubernetes.io/zone=a',
      'kubectl label node worker-2 topology.kubernetes.io/zone=b',
    ),
  ).toMatchInlineSnapshot(`
    "zone a, 1 nodes Ready 0 Pods ready
    zone b, 1 nodes Ready 1 Pods ready"
  `);
});
