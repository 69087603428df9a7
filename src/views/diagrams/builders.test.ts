/** The builders share one file, because loading the simulation costs more than their scenarios. */
import { describe, expect, test } from 'vitest';
import { queryDiagram } from './query.ts';
import { DiagramHarness } from './testing.ts';
import type { ConfigData, ImageLayersData, MachineData, VolumeData } from './types.ts';
import { volume } from './volume.ts';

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

  const dataOf = (target: string) => world.dataOf<ConfigData>('config', target);
  const usesOf = async (target: string) =>
    (await dataOf(target))?.consumers.flatMap(({ uses }) =>
      uses.map(({ via, name, value, state }) => `${via} ${name}=${value} ${state}`),
    );
  const patch = (name: string, data: object) =>
    world.run(`kubectl patch configmap ${name} -p '${JSON.stringify({ data })}'`);

  test.each([
    ['Pod/env', ['env COLOR=blue current']],
    ['Pod/file', ['file /etc/shop/COLOR=blue current']],
    ['Pod/sub', ['subPath /color=blue current']],
    ['Pod/waits', ['env COLOR=undefined stopped']],
    ['Secret/login', ['env COLOR=undefined current']],
    ['ConfigMap/site', []],
  ])('shows what the containers see for %s', async (target, expected) => {
    expect(await usesOf(target)).toEqual(expected);
  });

  test('after a change, only a mounted directory gets the new value', async () => {
    patch('shop', { COLOR: 'green' });
    expect(await usesOf('Pod/file')).toEqual(['file /etc/shop/COLOR=blue outdated']);
    world.advance(100_000);
    expect(await usesOf('ConfigMap/shop')).toEqual([
      'env COLOR=blue outdated',
      'file /etc/shop/COLOR=green current',
      'subPath /color=blue outdated',
    ]);
  });

  test('a long value is shown at the line that was changed', async () => {
    patch('site', { conf: 'server {\n  listen 8080;\n}' });
    expect((await dataOf('ConfigMap/site'))?.entries).toEqual([
      { key: 'conf', value: '… listen 8080; …' },
    ]);
  });

  test("a Secret's value is never included, even if it has replaced a ConfigMap's", async () => {
    expect(JSON.stringify(await dataOf('Secret/login'))).not.toMatch(/hunter2|aHVudGVyMg/);
    world.run('kubectl delete secret login');
    expect(await usesOf('Pod/secret')).toEqual(['env COLOR=undefined outdated']);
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

  /** Returns the first chain as one line. */
  function textOf(data: VolumeData | undefined): string {
    const { type, pods = [], claim: used, volume: bound, disks = [] } = data?.chains[0] ?? {};
    const files = disks.map(
      ({ node, hasPod, directory }) =>
        `${node}${hasPod ? '*' : ''}[${directory?.files.map(({ name, lastLine }) => `${name}:${lastLine}`)}]`,
    );
    const parts = [...pods.map(({ name }) => name), used?.status ?? type, bound?.status, ...files];
    return parts.filter(Boolean).join(' ');
  }
  const chainOf = async (target: string) => textOf(await world.dataOf('volume', target));

  test.each([
    ['PersistentVolumeClaim/notes', 'writer Bound Bound worker-1*[a:hi]'],
    ['PersistentVolume/disk', 'writer Bound Bound worker-1*[a:hi]'],
    ['Pod/writer', 'writer Bound Bound worker-1*[a:hi]'],
    ['PersistentVolumeClaim/large', 'Pending'],
    ['Pod/cache', 'cache emptyDir worker-2*[a:hi]'],
    ['Pod/keys', 'keys hostPath worker-1*[kubelet.conf:]'],
  ])('shows the way to the files of %s', async (target, expected) => {
    expect(await chainOf(target)).toBe(expected);
  });

  test('the files stay on their node when the Pod moves', async () => {
    world.run('kubectl delete pod writer');
    world.apply(pod('reader', 'worker-2', notes));
    world.advance(5_000);
    expect(await chainOf('Pod/reader')).toBe('reader Bound Bound worker-1[a:hi] worker-2*[]');
  });

  test('a deleted claim is shown with its released volume', async () => {
    world.run('kubectl delete pod/reader pvc/notes');
    world.advance(2_000);
    const data = await volume.build({ kind: 'PersistentVolumeClaim', name: 'notes' }, world.engine);
    expect(textOf(data)).toBe('Missing Released worker-1[a:hi] worker-2[]');
  });

  test('a volume with node affinity has only the disk of its node', async () => {
    world.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: tied},
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/notes},
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}}}`);
    world.advance(2_000);
    expect(await chainOf('PersistentVolume/tied')).toBe('claim Available worker-1[a:hi]');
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

  const dataOf = (name: string) => world.dataOf<MachineData>('machine', `machine/${name}`);

  test("shows each container's distribution and PIDs over the node's kernel", async () => {
    const data = await dataOf('worker-1');
    const [small, web] = ['small', 'web'].map((name) =>
      data?.containers.find((c) => c.pod === name),
    );
    expect(small).toMatchObject({ command: 'sleep', pidInside: 1 });
    expect(small?.distribution).toContain('Alpine');
    expect(web?.distribution).toContain('Debian');
    expect(web?.pidInside).toBe(web?.pidOnHost);
    const process = world.engine.machines.get('worker-1')?.processes.get(small?.pidOnHost ?? 0);
    expect(process?.args).toEqual(['sleep', '999']);
    expect(data?.kernel).toBe(
      world.engine.observer.nodeOn('worker-1')?.status?.nodeInfo?.kernelVersion,
    );
    expect(data?.daemons.map(({ name }) => name)).toContain('kubelet');
  });

  test("shows Docker's containers, without a Pod", async () => {
    world.run('ssh worker-1 "apt-get install -y docker.io && docker run -d --name own nginx:1.28"');
    world.advance(20_000);
    const own = (await dataOf('worker-1'))?.containers.find(({ name }) => name === 'own');
    expect(own).toMatchObject({ pod: '', image: 'nginx:1.28', pidInside: 1 });
  });

  test('a machine that is off runs nothing, and the laptop has no diagram', async () => {
    world.run('ipmitool -H worker-1 power off');
    world.advance(3_000);
    expect(await dataOf('worker-1')).toMatchObject({ isOn: false, containers: [], daemons: [] });
    expect(await queryDiagram(world.engine, { selected: 'machine/laptop' })).toBeUndefined();
  });
});

test('the layers of a built image are shown where they are, also after a rebuild', async () => {
  const world = new DiagramHarness();
  const shown = async (target: string) => {
    const data = await world.dataOf<ImageLayersData>('image-layers', target);
    return [
      ...(data?.layers.map(({ origin, instruction }) => `${origin} ${instruction}`) ?? []),
      ...(data?.places.map(
        ({ name, has, pod }) => `${name} ${has.map(Number).join('')} ${pod?.status ?? '-'}`,
      ) ?? []),
    ];
  };
  expect(await shown('machine/laptop')).toEqual([]);
  world.run(
    'mkdir a; echo 1 > a/x; printf "FROM nginx:alpine\\nRUN rm /etc/group\\nCOPY x /" > a/Dockerfile',
    'docker build -t jane/a:1 a',
    `kubectl run a --image=jane/a:1 --overrides='{"spec":{"nodeName":"worker-2"}}'; sleep 4`,
  );
  expect(await shown('Pod/a')).toEqual([
    'base FROM nginx:alpine',
    'built RUN rm /etc/group',
    'built COPY x /',
    'laptop 111 -',
    'worker-1 000 -',
    'worker-2 000 ErrImagePull',
  ]);
  world.run(
    'docker login -u jane -p x; docker push jane/a:1; kubectl wait --for=condition=Ready pod/a --timeout=1m',
  );
  world.run('echo 2 > a/x; docker build -t jane/a:2 a; docker rmi jane/a:1');
  expect((await shown('Pod/a')).slice(3)).toEqual([
    'laptop 110 -',
    'docker.io 111 -',
    'worker-1 000 -',
    'worker-2 111 Running',
  ]);
  expect((await shown('machine/laptop')).slice(1)).toEqual([
    'cached RUN rm /etc/group',
    'built COPY x /',
    'laptop 111 -',
    'docker.io 110 -',
    'worker-1 000 -',
    'worker-2 110 -',
  ]);
});
