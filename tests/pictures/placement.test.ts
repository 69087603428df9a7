import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { type FormRequest, printForm } from './print-form.ts';

const cluster = new DiagramHarness();
const print = (request: FormRequest): Promise<string> => printForm(cluster, 'placement', request);
const of = ['Deployment/web', 'Service/web'];

/** Runs commands, and returns the time before them. */
function run(...lines: readonly string[]): number {
  const since = cluster.engine.now;
  cluster.run(...lines);
  return since;
}

test('only a command that reaches the cluster gets an arrow', async () => {
  const request = { of, since: run('kubectl nodes'), fields: ['roles'], path: 'command' };
  expect(await print(request)).not.toContain('1.');
  run('kubectl get no');
  expect(await print(request)).toMatchInlineSnapshot(`
    "Your laptop
      kubectl, get no
      list of, nodes
    Cluster
      node control-plane, manages the cluster
      node worker-1, runs your programs
      node worker-2, runs your programs
    kubectl → Cluster: command
    Cluster → list of: answer
    1. kubectl sent your command to the cluster.
    2. The cluster answered with a list."
  `);
});

test("a Pod's start, with and without the components", async () => {
  const since = run('kubectl create deploy web --image=nginx', 'sleep 10');
  expect(await print({ of, since, fields: [], path: 'start' })).toMatchInlineSnapshot(`
    "node control-plane
      API server
        stores a record, Pod web-…k7fxd, node worker-1
      scheduler
    node worker-1
      kubelet
      Pod web-…k7fxd, container nginx, 5 s later
    node worker-2
      kubelet
    scheduler → stores a record: chooses
    kubelet → Pod web-…k7fxd: pulls, starts
    API server → kubelet
    1. The API server stored the Pod web-65d846d465-k7fxd.
    2. The Pod web-65d846d465-k7fxd was placed on worker-1.
    3. The container of web-65d846d465-k7fxd started."
  `);
  const overview = await print({ of, since, fields: ['laptop', 'containers', 'images'] });
  expect(overview).toContain('image nginx → container nginx');
  expect(overview).not.toMatch(/kubelet|scheduler|FLAW/);
});

test("the browser's request ends at the Pod that answered, or halfway", async () => {
  const since = run('kubectl create service nodeport web --tcp=80 --node-port=30080', 'sleep 3');
  const request = { of, since, fields: ['containers'], path: 'request' };
  cluster.give({ type: 'visit', url: 'http://worker-2:30080' });
  expect(await print(request)).toContain('browser → Pod web-');
  cluster.give({ type: 'visit', url: 'http://worker-2:30081' });
  expect(await print(request)).toContain('browser does not reach Cluster');
});

test('a disconnected node is Ready at first, and its Pods are replaced after their toleration', async () => {
  run('kubectl scale deploy web --replicas=2', 'sleep 10');
  const request = { of, since: cluster.engine.now, path: 'reports' };
  cluster.give({ type: 'fault', fault: { do: 'cut-cable', machine: 'worker-1' } });
  cluster.advance(20_000);
  expect(await print({ ...request, fields: ['endpoints', 'restarts'] })).toMatchInlineSnapshot(`
    "What the control plane sees
      worker-1 Ready, waits 50 s
      worker-2 Ready
    node worker-1 cable cut
      Pod web-…k7fxd, still running, restarts 0
    node worker-2
      Pod web-…vngv8, Running, restarts 0
    Service web 2 endpoints
    node worker-1 cable cut does not reach What the control plane sees: no report for 26 s
    Service web 2 endpoints does not reach node worker-1 cable cut: requests fail
    node worker-2 → What the control plane sees: reports every 10 s
    Service web 2 endpoints → node worker-2: requests
    1. worker-1 lost its network connection.
    2. The reports from worker-1 stopped."
  `);
  cluster.advance(100_000);
  expect(await print(request)).toMatch(/toleration 2[34]\d s more/);
  expect(await print({ ...request, fields: ['endpoints'] })).toMatch(
    /does not reach node worker-1 cable cut: requests failed for (4|5)\d s/,
  );
  cluster.advance(250_000);
  expect(await print(request)).toMatchInlineSnapshot(`
    "What the control plane sees
      worker-1 (was Ready) → NotReady, after waiting 50 s, taint unreachable:NoExecute
      worker-2 Ready
    node worker-1 cable cut
      Pod web-…k7fxd, evicted, Terminating, toleration 300 s ended
    node worker-2
      Pod web-…vngv8, Running
      Pod web-…wfrfr, new
    Pod web-…k7fxd → Pod web-…wfrfr: replaced by
    node worker-1 cable cut does not reach What the control plane sees: no report for 376 s
    node worker-2 → What the control plane sees: reports every 10 s
    1. worker-1 lost its network connection.
    2. The reports from worker-1 stopped.
    3. worker-1 was marked NotReady.
    4. worker-1 got a taint.
    5. The Pod web-65d846d465-k7fxd no longer tolerated the taint.
    6. The Pod web-65d846d465-k7fxd was evicted.
    7. The Pod web-65d846d465-wfrfr was created as a replacement."
  `);
});

test('nothing moves back to a node that returns', async () => {
  const since = cluster.engine.now;
  cluster.give({ type: 'fault', fault: { do: 'mend-cable', machine: 'worker-1' } });
  cluster.advance(60_000);
  expect(await print({ of, since })).toMatchInlineSnapshot(`
    "node worker-1 reconnected, (was NotReady) → Ready
      Pod web-…k7fxd, removed
      no Pods
    node worker-2 Ready
      Pod web-…vngv8, stays here
      Pod web-…wfrfr, stays here
    1. worker-1 came back.
    2. worker-1 was marked Ready.
    3. The old Pod web-65d846d465-k7fxd was removed."
  `);
});

test('a changed label keeps its old value', async () => {
  run('kubectl label node worker-1 disk=hdd');
  const since = run('kubectl label node worker-1 disk=ssd --overwrite');
  expect(await print({ of: ['Node/worker-1'], since })).toContain('disk=ssd (was disk=hdd)');
});

test('many Pods are folded, and those without a node are shown', async () => {
  run('kubectl scale deploy web --replicas=20', 'sleep 15');
  const since = run('kubectl cordon worker-2', 'kubectl drain worker-1 --ignore-daemonsets');
  expect(await print({ of, since, fields: ['status'] })).toMatchInlineSnapshot(`
    "node worker-1 Ready, cordoned: no new Pods
      Pod web-…24bbj, evicted
      Pod web-…bbfvj, evicted
      Pod web-…f4t6b, evicted
      Pod web-…gkxhj, evicted
      Pod web-…w5hhd, evicted
      +5 more
      no Pods
    node worker-2 Ready, cordoned: no new Pods
      Pod web-…vngv8, Running
      Pod web-…wfrfr, Running
      Pod web-…2tlbd, Running
      Pod web-…5xfql, Running
      Pod web-…77zc4, Running
      +5 more
    Pod web-…t6t5s Pending
    +9 more
    no node yet
    1. worker-1 was cordoned.
    2. The Pod web-65d846d465-24bbj was evicted.
    3. The Pod web-65d846d465-4f8nm was created as a replacement."
  `);
});

test('two Pods on one node share its copy of their image', async () => {
  const onControlPlane = `--overrides='{"spec":{"nodeName":"control-plane"}}'`;
  const since = run(
    `kubectl run first --image=httpd ${onControlPlane}`,
    `kubectl run second --image=docker.io/library/httpd ${onControlPlane}`,
    'sleep 15',
  );
  const fields = ['laptop', 'containers', 'images'];
  const picture = await print({ of: ['Pod/first', 'Pod/second'], since, fields });
  expect(picture.match(/downloaded$/gm)).toHaveLength(1);
  expect(picture.match(/^image httpd → container httpd/gm)).toHaveLength(2);
  expect(picture).not.toContain('FLAW');

  const later = run(`kubectl run third --image=httpd ${onControlPlane}`, 'sleep 15');
  expect(await print({ of: ['Pod/third'], since: later, fields })).not.toContain('downloaded');
});

test('a long command is cut after its verb', async () => {
  const since = run('kubectl create serviceaccount robot');
  expect(await print({ of, since, fields: [], path: 'command' })).toContain('kubectl, create …');
});
