/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { charts } from '../../src/world/chart-list.ts';

const harness = new DiagramHarness();
const firstPod = '$(kubectl get pods -l app=web -o name | head -1)';

/** Runs a line, and returns the close-up some seconds later, without the random parts of names. */
async function after(line: string, seconds = 10, target = 'Deployment/web'): Promise<string> {
  const earlier = harness.keyOf(target);
  harness.run(line);
  harness.advance(seconds * 1_000);
  const of = earlier === target ? harness.keyOf(target) : earlier;
  const view = await queryPicture(harness.engine, { of, form: 'replicas' });
  if (view?.form !== 'replicas') throw new Error(`${target} has no such close-up`);
  for (const room of Object.values(pictureRooms))
    for (const words of [en, zh])
      expect
        .soft(flawsOf(view.picture, layOutPicture(view.picture, room, words)), `${room.width} px`)
        .toEqual([]);
  return printPicture(view.picture, en).replaceAll(/\bweb-…?\w{5,10}/g, 'web-*');
}

test('the gap stays visible after a deleted Pod is replaced', async () => {
  harness.run(
    'kubectl create namespace shop',
    'kubectl config set-context --current --namespace=shop',
  );
  await after('kubectl create deployment web --image=nginx:1.30 --replicas=3', 30);
  expect(await after(`kubectl delete ${firstPod}`)).toMatchInlineSnapshot(`
    "ReplicaSet web-*, selector app=web
      wanted, 3
      found, 3 → 2, 1 missing → 3, now
      Pod web-*, app=web, deleted
      Pod web-*, app=web, Running
      Pod web-*, app=web, Running
      Pod web-*, app=web, new Running
    ReplicaSet controller idle
    ReplicaSet web-* → Pod web-*: controller creates 1 Pod
    1. 1 Pod was deleted.
    2. 3 Pods were wanted, and 2 found.
    3. The ReplicaSet created 1 Pod.
    4. 1 Pod became ready."
  `);
});

test('a relabelled Pod is released, and adopted again', async () => {
  expect(await after(`kubectl label ${firstPod} app=debug --overwrite`)).toContain(
    '(was app=web), app=debug, Running, not counted',
  );
  const adopted = await after('kubectl label pods -l app=debug app=web --overwrite');
  expect(adopted).toContain('3 Pods were wanted, and 4 found.');
  expect(adopted).toContain('controller deletes 1 Pod');
});

test('a rolling update keeps its stages', async () => {
  expect(await after('kubectl set image deploy/web nginx=nginx:1.31', 40)).toMatchInlineSnapshot(`
    "Deployment web wanted 3 3 ready Pod template (was nginx:1.30) → nginx:1.31
    ReplicaSet web-*, revision 1, nginx:1.30, wanted 3 → 0, no Pods
    ReplicaSet web-*, revision 2, nginx:1.31, wanted 3
      Pod web-* ✓
      Pod web-* ✓
      Pod web-* ✓
    Pods, step by step always at least 3 ready, 1.30, 1.30, 1.30 → 1.31, 1.30, 1.30, 1.30 → 1.31, 1.30, 1.30 → 1.31, 1.31, 1.30, 1.30 → 1.31, 1.31, 1.30 → 1.31, 1.31, 1.31, 1.30 → 1.31, 1.31, 1.31
    Deployment controller will check again
    Deployment web wanted 3 3 ready Pod template (was nginx:1.30) → nginx:1.31 → ReplicaSet web-*: old
    Deployment web wanted 3 3 ready Pod template (was nginx:1.30) → nginx:1.31 → ReplicaSet web-*: creates
    1. The Pod template of the Deployment web changed.
    2. The ReplicaSet web-* was created.
    3. New Pods replaced old ones. The lowest number of ready Pods was 3."
  `);
});

test('a stuck rollout waits for the kubelet, until it is rolled back', async () => {
  const stuck = await after('kubectl set image deploy/web nginx=nginx:1.81');
  expect(stuck).toContain('1 Pod could not start.');
  expect(stuck).toContain('next: kubelet');
  expect(await after('kubectl rollout undo deploy/web')).toContain('revision 2 → 4');
});

test('a rollout that stops all Pods first says so', async () => {
  harness.run(
    "kubectl patch deploy web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'",
  );
  expect(await after('kubectl rollout restart deploy/web')).toContain('at times none ready');
});

test('a quota leaves the gap open, and the controller backs off', async () => {
  harness.run('kubectl create quota few --hard=pods=3');
  expect(await after('kubectl scale deploy web --replicas=5')).toMatchInlineSnapshot(`
    "ReplicaSet web-*, selector app=web
      wanted, 3 → 5
      found, 3, 2 missing
      Pod web-*, app=web, Running
      Pod web-*, app=web, Running
      Pod web-*, app=web, Running
      2 missing
    next: ReplicaSet controller back-off, will retry
    ReplicaSet web-* does not reach Pod web-*: quota refuses
    1. The Deployment web now wants 5 Pods.
    2. 5 Pods were wanted, and 3 found.
    3. The API server refused a new Pod."
  `);
  harness.run('kubectl scale deploy web --replicas=3', 'kubectl delete quota few');
});

test('many Pods with long names are folded, and wait for the scheduler', async () => {
  const name = 'a-very-long-name-for-the-checkout-of-the-shop';
  harness.run('kubectl cordon worker-1 worker-2');
  const picture = await after(
    `kubectl create deployment ${name} --image=nginx --replicas=30`,
    10,
    `Deployment/${name}`,
  );
  expect(picture).toContain('+19 more');
  expect(picture).toContain('next: scheduler no node fits');
  expect(await after(`kubectl delete deployment ${name}`, 10, `Deployment/${name}`)).toContain(
    '30 Pods were deleted with the owner.',
  );
});

test('without the controller manager, the next actor is not running', async () => {
  await after(
    'ssh control-plane sudo mv /etc/kubernetes/manifests/kube-controller-manager.yaml /tmp',
    30,
  );
  expect(await after(`kubectl delete ${firstPod}`)).toContain(
    'next: ReplicaSet controller not running',
  );
  expect(await after('kubectl delete deploy web')).toContain('next: garbage collector not running');
});

test.each(['work-queue-key', 'scheduler-pod', 'pod-worker'])(
  'every state of %s is translated',
  (id) => {
    const states = Object.keys(
      charts.find(({ machine }) => machine.id === id)?.machine.states ?? {},
    );
    expect(states).not.toEqual([]);
    expect(states.filter((state) => zh.replicas.state(state) === state)).toEqual([]);
  },
);
