import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { printForm } from './print-form.ts';

const cluster = new DiagramHarness();

/** Runs the commands, and prints the picture of what they changed. */
function after(commands: readonly string[], target: string, fields: string): Promise<string> {
  const since = cluster.engine.now + 1;
  cluster.run('sleep 1', ...commands);
  return printForm(cluster, 'pod', { of: [target], since, fields: fields.split(' ') });
}

test('an init container fills a volume that the container mounts', async () => {
  const since = cluster.engine.now;
  cluster.apply(`{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: page, emptyDir: {}}],
    initContainers: [{name: prepare, image: busybox, command: [touch, /work/index.html], volumeMounts: [{name: page, mountPath: /work}]}],
    containers: [{name: nginx, image: nginx, volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}],
      readinessProbe: {httpGet: {port: 81}}}]}}`);
  cluster.advance(20_000);
  const fields = ['volumes', 'phase', 'probes'];
  expect(await printForm(cluster, 'pod', { of: ['Pod/web'], since, fields }))
    .toMatchInlineSnapshot(`
    "Pod web phase Running
      init container prepare, image busybox, Completed, exit code 0, mounts /work
      container nginx, image nginx, readinessProbe ✗ fails, not ready, mounts /usr/share/nginx/html
      volume page emptyDir, index.html
    init container prepare → volume page emptyDir
    container nginx → volume page emptyDir
    1. The init container prepare finished.
    2. The container nginx started."
  `);
});

test('a new Pod keeps the settings of the old one beside its own', async () => {
  cluster.run('kubectl create deploy app --image=busybox -- sleep infinity', 'sleep 10');
  const patch = '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":1000}}}}}';
  const commands = [`kubectl patch deploy app -p '${patch}'`, 'sleep 40'];
  expect(await after(commands, 'Deployment/app', 'security command')).toMatchInlineSnapshot(`
    "Pod app-…lwh4p
      container busybox, image busybox, command sleep infinity user (was 0 (root)) → 1000 root file system writable, Running
    1. The container has new settings."
  `);
});

test('a container that ignores SIGTERM is killed after the grace period', async () => {
  const commands = ['kubectl delete pods -l app=app'];
  expect(await after(commands, 'Deployment/app', 'termination')).toMatchInlineSnapshot(`
    "Pod app-…lwh4p, busybox, deleted
    0 s, Pod deleted, grace period 30 s
    0 s, SIGTERM, from the kubelet, runs on for 30 s
    30 s, SIGKILL, exit code 137
    0 s → 0 s
    0 s → 30 s
    1. The Pod app-67f6d7488-lwh4p was deleted.
    2. The container got SIGTERM.
    3. The container busybox was killed with SIGKILL."
  `);
});

test('an ephemeral container sees the processes of its target', async () => {
  cluster.run('kubectl run api --image=traefik/whoami', 'sleep 10');
  const commands = ['kubectl debug api -c debugger --image=busybox --target=api -- ps', 'sleep 9'];
  expect(await after(commands, 'Pod/api', 'processes ports')).toMatchInlineSnapshot(`
    "Pod api
      container api, image whoami, Running
        its own processes, PID 1  /whoami
      new ephemeral container debugger, image busybox, Completed, exit code 0
        shared processes, PID 1  /whoami, ps
      listens on port 80
    container api → listens on port 80
    new ephemeral container debugger → listens on port 80
    new ephemeral container debugger → container api: --target
    1. The ephemeral container debugger started in the running Pod."
  `);
});

test('each Pod has its own log, and only one is read', async () => {
  cluster.run('kubectl create deploy shop --image=nginx --replicas=2', 'sleep 10');
  const commands = ['kubectl logs deploy/shop --tail=3'];
  expect(await after(commands, 'Deployment/shop', 'pods container-logs')).toMatchInlineSnapshot(`
    "Pod shop-…xv548
      container nginx, image nginx, Running
        Log, not read yet
    Pod shop-…cm4dt
      container nginx, image nginx, Running
        Log, 3 of 17 lines read
    1. You read the log: what the program printed."
  `);
});

test('a container that exits with 137 by itself was not killed', async () => {
  const script = 'trap "exit 137" TERM; while true; do sleep 1; done';
  cluster.run(`kubectl run quitter --image=busybox -- sh -c '${script}'`, 'sleep 10');
  const picture = await after(['kubectl delete pod quitter'], 'Pod/quitter', 'termination');
  expect(picture).toContain('exit code 137');
  expect(picture).not.toContain('SIGKILL');
});

test('the error that kept a container from starting stays after the fix', async () => {
  cluster.apply(`{apiVersion: v1, kind: Pod, metadata: {name: waits}, spec: {containers: [
    {name: nginx, image: nginx, envFrom: [{configMapRef: {name: late}}]}]}}`);
  expect(await after(['sleep 20'], 'Pod/waits', 'start-error')).toContain('"late" not found');
  expect(await after(['kubectl create cm late', 'sleep 20'], 'Pod/waits', 'start-error')).toMatch(
    /was CreateContainerConfigError.*"late" not found.*Running/,
  );
});

test('a rollout shows the new variables while the old Pod still stops', async () => {
  cluster.run('kubectl create deploy slow --image=busybox -- sleep infinity', 'sleep 10');
  const commands = ['kubectl set env deploy/slow MODE=fast', 'sleep 10'];
  expect(await after(commands, 'Deployment/slow', 'variables')).toMatch(/MODE.*→ fast, Running/);
});
