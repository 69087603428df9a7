import { expect, test } from 'vitest';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import { contextOf, printForm } from './print-form.ts';

const cluster = new DiagramHarness();
const print = (target: string, since: number, fields?: readonly string[]): Promise<string> =>
  printForm(cluster, 'pod', { of: [target], since, fields });

test('a killed container is replaced, and the address stays', async () => {
  cluster.run('kubectl run web --image=nginx', 'sleep 10');
  const since = cluster.engine.now;
  cluster.run('kubectl exec web -- nginx -s stop', 'sleep 15');
  expect(await print('Pod/web', since)).toMatchInlineSnapshot(`
    "kubelet, on worker-1
    Pod web ✓ same Pod
      new container, image nginx, Running, restarts 0 → 1
      container, image nginx, ✕ exited
      pause container, holds the IP address, 10.244.1.2 ✓ same
    kubelet → new container: restarts
    new container → pause container
    1. The container web exited.
    2. The kubelet started a new container web in the same Pod.
    3. The Pod kept its address 10.244.1.2."
  `);
});

test('a deleted Pod is not replaced', async () => {
  const since = cluster.engine.now;
  cluster.run('kubectl delete pod web');
  expect(await print('Pod/web', since, ['record', 'kubelet'])).toMatchInlineSnapshot(`
    "API server
      record, Pod web, deleted
    kubelet, on worker-1
    Pod web deleted
      container, image nginx, stopped
    no new Pod
    kubelet → Pod web deleted: stops
    API server → kubelet
    1. The Pod web was deleted.
    2. The kubelet stopped its containers."
  `);
});

test('a killed pause container takes the address and all containers with it', async () => {
  cluster.apply(`{apiVersion: v1, kind: Pod, metadata: {name: a-pod-with-a-very-long-name-indeed}, spec: {
    initContainers: [{name: prepare, image: busybox, command: ["true"]},
      {name: logs, image: busybox, command: [sleep, infinity], restartPolicy: Always}],
    terminationGracePeriodSeconds: 1, containers: [{name: web, image: nginx}]}}`);
  cluster.advance(20_000);
  const [since, pod] = [cluster.engine.now, 'a-pod-with-a-very-long-name-indeed'];
  expect(await print(`Pod/${pod}`, since)).toMatchInlineSnapshot(`
    "kubelet, on worker-1
    Pod a-pod-with-a-ve…e-indeed
      init container prepare, image busybox, Completed, exit code 0, restarts 0
      sidecar logs, image busybox, Running, restarts 0
      container web, image nginx, Running, restarts 0
      pause container, holds the IP address, 10.244.1.3
    kubelet → Pod a-pod-with-a-ve…e-indeed: watches
    sidecar logs → pause container
    container web → pause container"
  `);
  cluster.run(
    `ssh $(kubectl get pod ${pod} -o jsonpath={.spec.nodeName}) sudo pkill -n pause`,
    'sleep 25',
  );
  expect(await print(`Pod/${pod}`, since)).toMatchInlineSnapshot(`
    "kubelet, on worker-1
    Pod a-pod-with-a-ve…e-indeed ✓ same Pod
      init container prepare, image busybox, Completed, exit code 0, restarts 1
      new sidecar logs, image busybox, Running, restarts 0 → 1
      sidecar logs, image busybox, stopped
      new container web, image nginx, Running, restarts 0 → 1
      container web, image nginx, stopped
      pause container killed, replaced, holds the IP address, (was 10.244.1.3) → 10.244.1.4
    kubelet → Pod a-pod-with-a-ve…e-indeed ✓ same Pod: restarts
    kubelet → pause container killed: replaces
    new sidecar logs → pause container killed
    new container web → pause container killed
    1. The pause container was killed.
    2. The kubelet started a new pause container, with the address 10.244.1.4.
    3. The kubelet started a new container logs in the same Pod."
  `);
});

test("a failed pull, in a Pod on the node's network", async () => {
  const since = cluster.engine.now;
  cluster.run(
    `kubectl run typo --image=ngnix --overrides='{"spec":{"hostNetwork":true}}'`,
    'sleep 8',
  );
  expect(await print('Pod/typo', since)).toMatchInlineSnapshot(`
    "kubelet, on worker-2
    Pod typo
      container, image ngnix, ErrImagePull, restarts 0
      pause container, hostNetwork: the node’s address, 192.168.56.12
    kubelet does not reach container: pulls"
  `);
});

test("an owner's crashing Pod shows its events and log only after they were read", async () => {
  const [since, fields] = [cluster.engine.now, ['kubelet', 'restarts', 'events', 'log']];
  cluster.run(
    'kubectl create ns shop',
    'kubectl -n shop create deploy db --image=postgres:17',
    'sleep 45',
  );
  expect(await print('Deployment/db', since, fields)).not.toMatch(/password|Back-off|FLAW/);
  cluster.run('kubectl -n shop describe pods', 'kubectl -n shop logs deploy/db');
  expect(await print('Deployment/db', since, fields)).toMatchInlineSnapshot(`
    "kubelet, on worker-1
    Pod db-…spdld
      container postgres, image postgres:17, CrashLoopBackOff, exit code 1 restarts 2
    Events kubectl describe, Created container: postgres, Started container postgres, Back-off restarting failed container …
    Log kubectl logs, Error: Database is uninitialized and, superuser password is not specified.
    kubelet → container postgres: restarts
    kubelet → Events kubectl describe: records
    container postgres → Log kubectl logs: prints
    1. The container postgres exited.
    2. You read the events: what Kubernetes did.
    3. You read the log: what the program printed."
  `);
});

test('a replay shows a moment without a number together with the one before it', async () => {
  cluster.run('kubectl run again --image=nginx', 'sleep 10');
  const since = cluster.engine.now;
  cluster.run('kubectl exec again -- nginx -s stop', 'sleep 15');
  const picture = await drawForm('pod', contextOf(cluster, 'pod', { of: ['Pod/again'], since }), [
    'exited',
  ]);
  const { shapes } = layOutPicture(picture, pictureRooms.full, {});
  expect(shapes.find(({ id }) => id === 'container/again')?.addedIn).toBe('exited');
});

test('an API server without power is marked as not running', async () => {
  cluster.run('kubectl run alone --image=nginx', 'sleep 10');
  const since = cluster.engine.now;
  cluster.give({ type: 'fault', fault: { do: 'power-off', machine: 'control-plane' } });
  cluster.advance(2_000);
  expect(await print('Pod/alone', since, ['record', 'kubelet'])).toMatchInlineSnapshot(`
    "API server, not running
      record, Pod alone
    kubelet, on worker-1
    Pod alone
      container, image nginx, Running
    kubelet → Pod alone: watches
    API server does not reach kubelet"
  `);
});
