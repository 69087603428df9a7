/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { type FormRequest, printForm } from './print-form.ts';

const cluster = new DiagramHarness();

function exchangeOf(request: Omit<FormRequest, 'since'>, ...commands: string[]): Promise<string> {
  const since = cluster.engine.now;
  cluster.run(...commands);
  return printForm(cluster, 'exchange', { ...request, since });
}

test('a new Pod goes from kubectl to the scheduler and the kubelet', async () => {
  const request = { of: ['Pod/web'], fields: ['scheduler', 'kubelet', 'watch'] };
  expect(await exchangeOf(request, 'kubectl run web --image=nginx; sleep 20'))
    .toMatchInlineSnapshot(`
      "you, kubectl
      API server
      scheduler
      kubelet, worker-1
      you kubectl → API server: create Pod web ✓ 201 Created
      API server → scheduler: watch: ADDED Pod web
      scheduler → API server: bind Pod web → worker-1
      API server → kubelet worker-1: watch: MODIFIED Pod web
      kubelet worker-1: starts Pod web"
    `);
});

test('a warning, a dry run and a refusal each get their answer', async () => {
  cluster.run('kubectl label ns default pod-security.kubernetes.io/warn=baseline');
  const picture = await exchangeOf(
    { of: [], fields: ['stage'] },
    'kubectl run a --image=nginx --privileged --dry-run=server',
    'kubectl get pods --as=dana',
    'kubectl get pods',
  );
  expect(picture).toMatchInlineSnapshot(`
    "you, kubectl
    API server
    you kubectl → API server: create Pod a dry run
    API server → you kubectl: ✓ 201 Created nothing stored ⚠ warning
    you kubectl → API server: list pods as dana
    API server → you kubectl: ✗ 403 Forbidden at authorization"
  `);
});

test("a controller's refused attempts are counted", async () => {
  cluster.run('kubectl create quota pods --hard=pods=1; sleep 2');
  const command = 'kubectl create deployment api --image=nginx; sleep 3';
  expect(await exchangeOf({ of: ['Deployment/api'] }, command)).toMatchInlineSnapshot(`
    "you, kubectl
    Deployment, controller
    ReplicaSet, controller
    API server
    admission
    Deployment api 0 of 1 ready
    you kubectl → API server: create Deployment api ✓ 201 Created
    Deployment controller → API server: create ReplicaSet api-…
    ReplicaSet controller → API server: create Pod api-… ×10
    admission → API server: ResourceQuota ✗ denied
    API server → ReplicaSet controller: ✗ 403 Forbidden exceeded quota: pods, requested: pods=1, used: pods=1, limited: pods=1"
  `);
});

test('a changed label is named by the end of its key, with both values', async () => {
  const command = 'kubectl label ns default pod-security.kubernetes.io/warn=privileged --overwrite';
  expect(await exchangeOf({ of: ['Namespace/default'] }, command)).toContain(
    'warn baseline → privileged',
  );
});

test("a Secret's values are not drawn", async () => {
  const picture = await exchangeOf(
    { of: ['Secret/key'] },
    'kubectl create secret generic key --from-literal=a=hunter2',
    `kubectl patch secret key -p '{"stringData":{"a":"hunter3"}}'`,
  );
  expect(picture).toContain('patch Secret key');
  expect(picture).not.toMatch(/hunter|aHVud/);
});

test('a name is tried with each search domain', async () => {
  cluster.run('kubectl expose pod web --port=80; sleep 3');
  const command = 'kubectl exec web -- curl -s web.default';
  expect(await exchangeOf({ of: ['Pod/web'], path: 'request' }, command)).toMatchInlineSnapshot(`
    "Pod, web
    CoreDNS, 10.96.0.10
    Pod web → CoreDNS 10.96.0.10: web.default.default.svc.cluster.local ✗ NXDOMAIN
    Pod web → CoreDNS 10.96.0.10: web.default.svc.cluster.local ✓ 10.105.133.224
    Pod web: GET 10.105.133.224:80/ ✓ 200 OK"
  `);
});

test('a log is read from the kubelet', async () => {
  expect(await exchangeOf({ of: ['Pod/web'] }, 'kubectl logs web')).toMatchInlineSnapshot(`
    "you, kubectl
    API server
    kubelet, worker-1
    Pod web Running
    you kubectl → API server: log Pod web
    API server → kubelet worker-1: :10250
    API server → you kubectl: ✓ 200 OK"
  `);
});

test('a deleted Pod gets SIGTERM', async () => {
  const request = { of: ['Pod/web'], path: 'stop' };
  expect(await exchangeOf(request, 'kubectl delete pod web')).toMatchInlineSnapshot(`
    "kubelet, worker-1
    container, nginx
    kubelet worker-1 → container nginx: SIGTERM
    container nginx → kubelet worker-1: at once: exits with code 0"
  `);
});
