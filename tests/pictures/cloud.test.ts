import { expect, test } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import type { Picture } from '../../src/lib/picture/picture.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { contextOf, type FormRequest } from './print-form.ts';

const world = new DiagramHarness('cloud');
const { observer } = world.engine;

const draw = (request: FormRequest, numbers?: readonly string[]): Promise<Picture> =>
  drawForm('cloud', { ...contextOf(world, 'cloud', request), since: request.since }, numbers);

/** Returns the text form and the flaws on a laptop, without the values that are random. */
async function print(request: FormRequest, numbers?: readonly string[]): Promise<string> {
  const picture = await draw(request, numbers);
  const flaws = flawsOf(picture, layOutPicture(picture, pictureRooms.full, zh));
  return [printPicture(picture, en), ...flaws]
    .join('\n')
    .replaceAll(/web-(…|\w{8,10}-)\w{5}/g, 'web-POD')
    .replaceAll(/\d+ s\b/g, 'N s');
}

function run(...lines: readonly string[]): number {
  const since = world.engine.now;
  world.run(...lines);
  return since;
}

function waitUntil(holds: () => unknown): void {
  for (let seconds = 0; !holds(); seconds += 1) {
    expect(seconds).toBeLessThan(1_800);
    world.advance(1_000);
  }
}

const db = { of: ['StatefulSet/db'], fields: ['disks', 'claims', 'times'] };

test('each of the learner’s objects is above what the provider runs for it', async () => {
  const since = world.engine.now;
  world.apply(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {
    selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {
      nodeSelector: {topology.kubernetes.io/zone: zone-a},
      containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`);
  run('kubectl create service loadbalancer db --tcp 6379', 'sleep 60');
  const fields = ['control-plane', 'load-balancer', 'pool', 'disks'];
  const request = { of: [...db.of, 'Service/db'], since, fields, path: 'provider' };
  expect(await print(request, ['address', 'provisioned'])).toMatchInlineSnapshot(`
    "You manage
      kubectl
      Service db, LoadBalancer
      StatefulSet db
        db-0
      claim data-db-0, 1Gi
    The provider runs
      control plane, apiserver etcd scheduler controllers, not a node, no login
      load balancer, 192.168.56.201
      node pool
        worker-1, zone-a
        worker-2, zone-b
        worker-3, zone-c
      disk 1Gi zone-a, attached to worker-1
    kubectl → control plane
    Service db → load balancer
    db-0 → worker-1
    claim data-db-0 → disk 1Gi zone-a
    1. The provider created a load balancer for db, with the address 192.168.56.201.
    2. The provider created a disk in zone-a."
  `);
});

test('a disk follows its Pod to a new node of its zone', async () => {
  const since = run('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data');
  waitUntil(() => observer.provider?.membershipOf('worker-4'));
  expect(await print({ ...db, since }, [])).toMatch(
    /db-0, Pending for N s, its disk is in zone-a[^]*worker-4, being created/,
  );
  waitUntil(() => observer.provider?.disks[0]?.state === 'attaching');
  expect(await print({ ...db, since }, [])).toMatch(
    /db-0, waits for its disk[^]*attaching to worker-4…, db-0 waits for it/,
  );
  world.advance(30_000);
  const numbers = ['evicted', 'pending', 'node-requested', 'attached', 'started'];
  expect(await print({ ...db, since }, numbers)).toMatchInlineSnapshot(`
    "db-0, waited N s
    zone-a
      worker-1, cordoned
        db-0, evicted
      worker-4, new
        db-0, started after N s
      disk 1Gi, claim data-db-0, detached from worker-1, attached to worker-4
    zone-b
      worker-2
    zone-c
      worker-3
    disk 1Gi does not reach worker-1
    disk 1Gi → worker-4
    1. The Pod db-0 was evicted.
    2. The scheduler found no node for db-0.
    3. The pool added worker-4 in zone-a.
    4. The disk was attached to worker-4.
    5. The container of db-0 started."
  `);
});

test('a disk stays attached to a node without power', async () => {
  const since = run('kubectl uncordon worker-1');
  world.give({ type: 'fault', fault: { do: 'power-off', machine: 'worker-4' } });
  run('sleep 60', 'kubectl delete pod db-0 --force', 'sleep 20');
  expect(await print({ ...db, since }, ['failed', 'not-ready'])).toMatch(
    /worker-1\n +db-0, waits for its disk[^]*worker-4, power off for N s, NotReady[^]*attached to worker-4/,
  );
  run('kubectl delete sts,svc,pvc -l app=db --wait=false', 'kubectl delete sts db --wait=false');
  run('nodepool resize 1 --zone zone-a');
});

const web = ['Deployment/web', 'Service/web'];

test('a shared volume lies across the zones whose Pods use it', async () => {
  const since = world.engine.now;
  world.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {
    storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}`);
  for (const zone of ['b', 'c'])
    world.apply(`{apiVersion: v1, kind: Pod, metadata: {name: reader-${zone}}, spec: {
      nodeSelector: {topology.kubernetes.io/zone: zone-${zone}},
      volumes: [{name: files, persistentVolumeClaim: {claimName: files}}],
      containers: [{name: nginx, image: nginx, volumeMounts: [{name: files, mountPath: /files}]}]}}`);
  run('sleep 40');
  const request = { of: ['Pod/reader-b', 'Pod/reader-c'], since, fields: ['disks', 'claims'] };
  const picture = await print(request, []);
  expect(picture).toContain('shared volume (NFS) claim files used on 2 nodes');
  expect(picture.match(/(?<=nodes → )zone-\w/g)).toEqual(['zone-b', 'zone-c']);
  expect(picture).not.toContain('FLAW');
  run('kubectl delete pod/reader-b pod/reader-c pvc/files');
});

test('a replacement shows each node’s revision, and keeps the deleted nodes', async () => {
  run(
    'kubectl create deploy web --image=nginx --replicas=3',
    'kubectl expose deploy web --port=80 --type=LoadBalancer',
    'sleep 30',
  );
  const since = run(
    'kubectl create pdb web --selector app=web --min-available 3',
    'nodepool replace > /dev/null &',
  );
  waitUntil(() => JSON.stringify(observer.provider?.pool?.status).includes('Pod default/web-'));
  const blocked = { of: [...web, 'PodDisruptionBudget/web'], since, fields: ['budget'] };
  expect(await print(blocked, ['refused'])).toMatch(
    /0 may be evicted[^]*draining\n +web-POD, ✗ eviction refused[^]*1\. The budget did not allow/,
  );
  run('kubectl delete pdb web', 'wait');
  const numbers = ['node-requested', 'node-ready', 'cordoned', 'evicted', 'node-removed'];
  const picture = await print({ of: web, since, fields: ['revisions', 'pool'] }, numbers);
  expect(picture.match(/revision 1.* deleted/g)).toHaveLength(3);
  expect(picture.match(/worker-\d+ revision 2/g)).toHaveLength(3);
  expect(picture).toMatch(/1\. The pool added[^]*5\. The provider deleted worker-\d\.$/);
});

test('a node shows its use beside its requests', async () => {
  const since = run('kubectl run busy --image=polinux/stress -- stress --cpu 2', 'sleep 30');
  const picture = await print({ of: ['Pod/busy'], since, fields: ['requests', 'usage'] }, []);
  run('kubectl delete pod busy --now');
  expect(picture.match(/(9\d|100)% of CPU in use/g)).toHaveLength(1);
  expect(picture.match(/ \d% of CPU in use/g)).toHaveLength(2);
});

test('seven nodes fit a laptop with all that explains the autoscaler', async () => {
  run(
    'nodepool autoscale --min 3 --max 7',
    'kubectl set resources deploy web --requests=cpu=800m',
    'kubectl rollout status deploy web',
  );
  world.give({
    type: 'visitors',
    to: { kind: 'Service', namespace: 'default', name: 'web' },
    rate: 1,
  });
  const since = run('kubectl autoscale deploy web --min 16 --max 20', 'sleep 200');
  const fields = ['visitors', 'rate', 'node-hours', 'hpa', 'pool', 'requests', 'verdicts'];
  const request = { of: [...web, 'HorizontalPodAutoscaler/web'], since, fields };
  const numbers = ['pending', 'node-requested', 'node-ready', 'scheduled'];
  const text = await print(request, numbers);
  expect(text).toMatch(/✕ 0 failed 0\.3\d node-hours/);
  expect(text).toContain('nodes (was 3) → 7');
  expect(text).toContain('Pending, Insufficient cpu, pool at its maximum');
  expect(text).toMatch(/4\. The Pod web-POD was placed on worker-\d+\.$/);
  const picture = await draw(request, numbers);
  for (const words of [en, zh]) {
    const { shapes } = layOutPicture(picture, pictureRooms.full, words);
    const nodes = shapes.filter(({ id }) => /^machine\/worker-\d+$/.test(id));
    expect(nodes.filter(({ removedIn }) => !removedIn)).toHaveLength(7);
  }
});

test('existing disks are drawn before deleted ones, and a replaced claim is left out', async () => {
  const create = (name: string): void =>
    void world.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {
      storageClassName: at-once, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`);
  world.apply(`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: at-once},
    provisioner: disk.csi.kubarium.dev}`);
  for (const name of ['forgotten', 'shop']) {
    create(name);
    run('sleep 15');
  }
  const since = run('kubectl delete pvc shop', 'sleep 20');
  create('shop');
  run('sleep 15');
  const of = ['PersistentVolumeClaim/shop'];
  const picture = await print({ of, since, fields: ['disks'], path: 'provider' }, []);
  expect(picture).toContain('claim forgotten, 1Gi');
  expect(picture).toContain('billed to you');
  expect(picture).not.toContain('deleted');
});
