/** The forms of the tab "Diagram", read as text. */
import { describe, expect, test } from 'vitest';
import { messages as english } from '../../src/app/locales/en/picture-words.ts';
import type { DiagramKind } from '../../src/lesson/lesson.ts';
import { translatePhrase } from '../../src/lib/picture/phrase.ts';
import { drawDiagram, queryDiagram } from '../../src/views/diagrams/query.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import type { DiagramView } from '../../src/views/diagrams/types.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

function print({ picture, notes = [] }: DiagramView): string {
  const sentences = notes.map((note) => translatePhrase(note, english));
  const printed = [picture && printPicture(picture, english), ...sentences]
    .filter(Boolean)
    .join('\n');
  expect(printed).not.toContain('FLAW');
  return printed;
}

/** Returns undefined if selecting the target does not offer that diagram. */
async function shown(
  world: DiagramHarness,
  preferred: DiagramKind,
  target: string,
  option?: string,
) {
  const view = await queryDiagram(world.engine, {
    selected: world.keyOf(target),
    preferred,
    option,
  });
  return view?.kind === preferred ? print(view) : undefined;
}

describe('config', () => {
  const world = new DiagramHarness();
  const pod = (name: string, container: string, volumes = '') =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {volumes: [${volumes}],
    containers: [{name: app, image: nginx, ${container}}]}}`;
  const shop = '{name: shop, configMap: {name: shop}}';
  const envFrom = (...sources: string[]) => `envFrom: [${sources.join(', ')}]`;
  const [fromShop, fromLogin] = ['{configMapRef: {name: shop}}', '{secretRef: {name: login}}'];

  world.run(
    'kubectl create configmap shop --from-literal=COLOR=blue',
    `kubectl create configmap site --from-literal=conf=$'server {\\n  listen 80;\\n}'`,
    'kubectl create secret generic login --from-literal=COLOR=hunter2',
  );
  world.apply(pod('env', envFrom(fromShop)));
  world.apply(pod('file', 'volumeMounts: [{name: shop, mountPath: /etc/shop}]', shop));
  world.apply(pod('sub', 'volumeMounts: [{name: shop, mountPath: /color, subPath: COLOR}]', shop));
  world.apply(pod('secret', envFrom(fromShop, fromLogin)));
  world.apply(pod('waits', envFrom(fromShop, '{configMapRef: {name: absent}}')));
  world.advance(20_000);

  const textOf = (target: string) => shown(world, 'config', target);
  const patch = (name: string, data: object) =>
    world.run(`kubectl patch configmap ${name} -p '${JSON.stringify({ data })}'`);

  test.each([
    ['Pod/env', 'variable COLOR blue ✓ current'],
    ['Pod/file', 'file /etc/shop/COLOR blue ✓ current'],
    ['Pod/sub', 'subPath file /color blue ✓ current'],
    ['Pod/waits', 'variable COLOR not running'],
    ['Secret/login', 'variable COLOR •••••• ✓ current'],
    ['ConfigMap/site', 'No Pod uses it'],
  ])('shows what the containers see for %s', async (target, expected) => {
    expect(await textOf(target)).toContain(expected);
  });

  test('after a change, only a mounted directory gets the new value', async () => {
    patch('shop', { COLOR: 'green' });
    expect(await textOf('Pod/file')).toMatch(/COLOR blue ≠ old.*at its next sync/s);
    world.advance(100_000);
    expect(await textOf('Pod/env')).toMatch(/variable COLOR blue ≠ old.*set once/s);
    expect(await textOf('Pod/file')).toContain('/etc/shop/COLOR green ✓ current');
    expect(await textOf('Pod/sub')).toContain('/color blue ≠ old');
    expect(await textOf('ConfigMap/shop')).toMatch(
      /Pod env.*≠ old.*Pod file.*✓ current.*\+2 more/s,
    );
  });

  test('a long value is shown at the line that was changed', async () => {
    patch('site', { conf: 'server {\n  listen 8080;\n}' });
    expect(await textOf('ConfigMap/site')).toContain('conf … listen 8080; …');
  });

  test("a Secret's value is never included, even if it has replaced a ConfigMap's", async () => {
    const view = await drawDiagram('config', world.subjectOf('Secret/login'), world.engine);
    expect(JSON.stringify(view)).not.toMatch(/hunter2|aHVudGVyMg/);
    world.run('kubectl delete secret login');
    expect(await textOf('Pod/secret')).toContain('COLOR •••••• ≠ old');
  });
});

describe('volume', () => {
  const world = new DiagramHarness();
  const storage = (size: string) =>
    `accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}`;
  const claim = (name: string, size: string) =>
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {${storage(size)}}}`;
  const pod = (name: string, node: string, source: string) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {nodeName: ${node}, volumes: [{name: v, ${source}}],
    containers: [{name: app, image: nginx, volumeMounts: [{name: v, mountPath: /data}]}]}}`;
  const notes = 'persistentVolumeClaim: {claimName: notes}';

  world.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/notes}}}`);
  world.apply(claim('notes', '1Gi'));
  world.apply(claim('large', '9Gi'));
  world.apply(pod('writer', 'worker-1', notes));
  world.apply(pod('cache', 'worker-2', 'emptyDir: {}'));
  world.apply(pod('keys', 'worker-1', 'hostPath: {path: /etc/kubernetes/kubelet.conf}'));
  world.advance(20_000);
  for (const name of ['writer', 'cache'])
    world.run(`kubectl exec ${name} -- sh -c 'echo hi > /data/a'`);

  const textOf = (target: string) => shown(world, 'volume', target);
  const bound =
    /Pod writer.*\/data.*notes, Bound.*disk, Bound.*\/mnt\/notes\s+node worker-1, a hi/s;

  test.each([
    ['PersistentVolumeClaim/notes', bound],
    ['PersistentVolume/disk', bound],
    ['Pod/writer', bound],
    ['PersistentVolumeClaim/large', /No Pod uses it.*large, Pending.*No PersistentVolume/s],
    ['Pod/cache', /Pod cache.*emptyDir, deleted with the Pod.*node worker-2, a hi/s],
    ['Pod/keys', /Pod keys.*hostPath.*node worker-1, kubelet.conf$/ms],
  ])('shows the way to the files of %s', async (target, expected) => {
    expect(await textOf(target)).toMatch(expected);
  });

  test('the files stay on their node when the Pod moves', async () => {
    world.run('kubectl delete pod writer');
    world.apply(pod('reader', 'worker-2', notes));
    world.advance(5_000);
    expect(await textOf('Pod/reader')).toMatch(
      /worker-1, the Pod is not here, a hi\s+node worker-2, the Pod is here, No files/,
    );
  });

  test('a deleted claim is shown with its released volume', async () => {
    world.run('kubectl delete pod/reader pvc/notes');
    world.advance(2_000);
    const subject = { kind: 'PersistentVolumeClaim', name: 'notes' };
    expect(print(await drawDiagram('volume', subject, world.engine))).toMatch(
      /notes, does not exist.*disk, Released.*worker-1, a hi\s+node worker-2, No files/s,
    );
  });

  test('a volume with node affinity has only the disk of its node', async () => {
    world.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: tied},
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/notes},
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}}}`);
    world.advance(2_000);
    const text = await textOf('PersistentVolume/tied');
    expect(text).toMatch(/tied, Available.*worker-1, a hi/s);
    expect(text).not.toContain('worker-2');
  });

  test("a step's Pod without a volume is drawn with a PersistentVolume that no Pod uses", async () => {
    world.run('kubectl run bare --image=nginx');
    expect(await textOf('Pod/bare')).toBeUndefined();
    expect(print(await drawDiagram('volume', world.subjectOf('Pod/bare'), world.engine))).toMatch(
      /Pod bare, no volume for its data.*PersistentVolume disk/s,
    );
  });
});

describe('machine', () => {
  const world = new DiagramHarness();
  const pod = (name: string, image: string, more = '') =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {nodeName: worker-1, ${more}
    containers: [{name: app, image: ${image}, command: [sleep, "999"]}]}}`;
  world.apply(pod('small', 'alpine'));
  world.apply(pod('web', 'nginx', 'hostPID: true,'));
  world.advance(20_000);

  const textOf = async (option?: string) =>
    (await shown(world, 'machine', 'machine/worker-1', option)) ?? '';

  test("shows each container's distribution and PIDs over the node's kernel", async () => {
    const text = await textOf();
    const [, pid] = /small, Alpine.* sleep, PID 1 inside, (\d+) on the host/.exec(text) ?? [];
    const process = world.engine.machines.get('worker-1')?.processes.get(Number(pid));
    expect(process?.args).toEqual(['sleep', '999']);
    expect(text).toMatch(/web, Debian.*PID (\d+) inside, \1 on the host/);
    const kernel = world.engine.observer.nodeOn('worker-1')?.status?.nodeInfo?.kernelVersion;
    expect(text).toContain(`Linux ${kernel?.split('-')[0]}`);
    expect(text).toMatch(/Host programs.*kubelet/);
  });

  test.each([
    ['iaas', /^You.*kernel.*\nProvider\s+VM/s],
    ['paas', /^You.*\nProvider\s+Host programs/s],
    ['saas', /^Provider\s+small/],
  ])('divides the layers for %s', async (option, expected) => {
    expect(await textOf(option)).toMatch(expected);
  });

  test("shows Docker's containers, without a Pod", async () => {
    world.run('ssh worker-1 "apt-get install -y docker.io && docker run -d --name own nginx:1.28"');
    world.advance(20_000);
    expect(await textOf()).toMatch(/^own, .*nginx.*PID 1 inside/m);
  });

  test('a machine that is off runs nothing, and the laptop has no diagram', async () => {
    world.run('ipmitool -H worker-1 power off');
    world.advance(3_000);
    expect(await textOf()).toMatch(/^powered off\nVM/);
    expect(await queryDiagram(world.engine, { selected: 'machine/laptop' })).toBeUndefined();
  });
});

test('the layers of a built image are shown where they are, also after a rebuild', async () => {
  const world = new DiagramHarness();
  const textOf = (target: string) => shown(world, 'image-layers', target);
  expect(await textOf('machine/laptop')).toBeUndefined();
  world.run(
    'mkdir a; echo 1 > a/x; printf "FROM nginx:alpine\\nRUN rm /etc/group\\nCOPY x /" > a/Dockerfile',
    'docker build -t jane/a:1 a',
    `kubectl run a --image=jane/a:1 --overrides='{"spec":{"nodeName":"worker-2"}}'; sleep 4`,
  );
  expect(await textOf('Pod/a')).toMatchInlineSnapshot(`
    "jane/a:1 dabe8269ad8f 49.5MB
    2 COPY x / built 2B
    1 RUN rm /etc/group built 0B
    base FROM nginx:alpine layers: 7 49.5MB
    built on laptop, ✓ has the image
    No registry has this image
    node worker-1, lacks base 1 2
    node worker-2, lacks base 1 2, Pod ErrImagePull
    built on laptop can lead to No registry has this image: push
    No registry has this image can lead to node worker-1: pull
    Layer 1 hides /etc/group, which stays in a layer below."
  `);
  world.run(
    'docker login -u jane -p x; docker push jane/a:1; kubectl wait --for=condition=Ready pod/a --timeout=1m',
  );
  world.run('echo 2 > a/x; docker build -t jane/a:2 a; docker rmi jane/a:1');
  expect(await textOf('Pod/a')).toMatch(
    /laptop, has base 1, lacks 2\nregistry docker.io, ✓.*\nnode worker-1, lacks base 1 2\nnode worker-2, ✓.*Running/,
  );
  expect(await textOf('machine/laptop')).toMatch(
    /COPY x \/ built.*group cached.*laptop, ✓.*docker.io, has base 1, lacks 2.*worker-1, lacks base 1 2.*worker-2, has base 1, lacks 2/s,
  );
});

describe('scheduling', () => {
  const world = new DiagramHarness();
  const pod = (name: string, cpu: string, more = '') =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}},
    spec: {containers: [{name: web, image: nginx, resources: {requests: {cpu: ${cpu}}}}], ${more}}}`;
  world.apply(pod('placed', '1200m', 'nodeName: worker-1'));
  world.apply(pod('small', '100m'));
  world.apply(pod('large', '1000m'));
  world.apply(pod('huge', '9000m', 'volumes: [{name: v, emptyDir: {}}]'));
  world.apply(pod('picky', '0m', 'nodeSelector: {disk: ssd}'));
  world.advance(20_000);

  const textOf = (name: string) => shown(world, 'scheduling', `Pod/${name}`);

  test.each([
    [
      'large',
      /worker-2, ✓ Chosen, CPU.*worker-1, ✗ Insufficient cpu, CPU 1300m \+ 1000m > 2000m.*Only worker-2/s,
    ],
    ['huge', /worker-1, ✗ Insufficient cpu.*No node passed/s],
    ['picky', /worker-1, ✗ Node selector or affinity.*No node passed/s],
  ])('shows the filters and the choice for %s', async (name, expected) => {
    expect(await textOf(name)).toMatch(expected);
    expect(await textOf(name)).toContain('control-plane, ✗ Untolerated taint');
  });

  test('shows the scores that decided, the requests before the decision, and the usage', async () => {
    expect(await textOf('small')).toMatchInlineSnapshot(`
      "Pod small requests: CPU 100m, memory 0 21 s ago
      node worker-2, ✓ Chosen score 177, NodeResourcesFit 83, BalancedAllocation 94, CPU 200m + 100m ≤ 2000m, memory 120Mi + 0 ≤ 3.7Gi, used now: 6m, 50Mi
      node worker-1, ✓ Passed score 118, NodeResourcesFit 53, BalancedAllocation 65, CPU 1300m + 100m ≤ 2000m, memory 50Mi + 0 ≤ 3.7Gi, used now: 3m, 29Mi
      node control-plane, ✗ Untolerated taint, control-plane, CPU 850m + 100m ≤ 2000m, memory 220Mi + 0 ≤ 3.7Gi, used now: 94m, 429Mi
      requested before + this Pod, compared with allocatable"
    `);
    expect(await textOf('large')).toContain('Chosen, CPU 300m + 1000m');
  });

  test('a Pod that the scheduler did not place has no such diagram', async () => {
    expect(await textOf('placed')).toBeUndefined();
  });

  test('selecting an unschedulable Pod shows this diagram first', async () => {
    const view = await queryDiagram(world.engine, { selected: world.keyOf('Pod/huge') });
    expect(view).toMatchObject({ kind: 'scheduling', kinds: ['volume', 'scheduling'] });
  });
});

test('draws the latest request, or an earlier one', async () => {
  const world = new DiagramHarness();
  world.run(
    'kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=nginx; sleep 20',
    'kubectl exec client -- curl -s web',
    'kubectl exec client -- curl -s -m 2 web:81',
    'kubectl create role reader --verb=get --resource=pods',
    'kubectl create rolebinding read --role=reader --user=ann',
    'kubectl delete pod web --as=ann',
  );
  expect(await shown(world, 'request-path', 'Pod/client')).toContain('✗ No port 81');
  expect(await shown(world, 'request-path', 'Pod/client', '1')).toMatchInlineSnapshot(`
    "GET web/ ✓ 200 OK from web 3 s ago
    worker-2
      1. Pod client 10.244.2.3
      2. DNS lookup 10.96.0.10, web.default.svc.cluster.local ✓ 10.111.81.210
      3. Service web ClusterIP 10.111.81.210:80, → web
    worker-1
      4. Pod web 10.244.1.2:80
    worker-2 → worker-1: VXLAN"
  `);
  const server = 'component/control-plane/kube-apiserver';
  expect(await shown(world, 'api-request', server)).toMatchInlineSnapshot(`
    "kubectl delete pods web in default ✗ 403 Forbidden 0 s ago
    Authentication ✓ client certificate, kubernetes-admin, acts as, ann, group system:authenticated
    Authorization ✗ denied, no binding allows it, other bindings that do not allow it: 3
      User ann
      → RoleBinding read
      → Role reader
      ✓ apiGroups: "", ✓ resources: pods, ✗ verbs: get
    Admission not reached
    Authentication ✓ client certificate → Authorization ✗ denied
    Authorization ✗ denied can lead to Admission not reached"
  `);
  expect(await shown(world, 'api-request', server, '1')).toMatch(
    /create rolebindings.*201 Created saved in etcd/,
  );
});
