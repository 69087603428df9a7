/** The library, from its source. package.test.ts uses the packed package. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { createCluster } from '../../src/library/index.ts';
import type { Cluster } from '../../src/library/kubarium.d.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { worldByName } from '../../src/world/index.ts';

let cluster: Cluster;
const output = async (command: string): Promise<string> => (await cluster.run(command)).stdout;

beforeAll(async () => {
  cluster = await createCluster({ world: 'three-nodes@1.37' });
  await cluster.run('kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web');
});
afterAll(() => cluster.close());

describe('commands', () => {
  test('read stdin, and return both streams and the exit code', async () => {
    expect(await cluster.run('cat; echo no >&2; exit 3', { stdin: '你好' })).toEqual({
      stdout: '你好',
      stderr: 'no\n',
      code: 3,
    });
  });

  test('share files and background jobs, but no shell', async () => {
    await cluster.run('cd /tmp; export A=1; (sleep 5; echo late > job) &');
    expect(await output('sleep 6; echo "$PWD,$A"; cat /tmp/job')).toBe('/home/learner,\nlate\n');
  });

  test('are stopped at their limit, even if they ignore Ctrl-C', async () => {
    const script = 'trap "" INT; echo started; sleep 777 & while true; do sleep 777; done';
    expect(await cluster.run(script, { timeoutMs: 2_000 })).toEqual({
      stdout: 'started\n',
      stderr: expect.stringContaining('stopped after 2000 ms'),
      code: 124,
    });
    expect(await output('ps aux')).not.toContain('sleep 777');
  });

  test('get a note from between two commands', async () => {
    await cluster.run('kubectl create deployment shop --image=jane/shop:1 -n kube-public');
    await cluster.advance(10_000);
    expect((await cluster.run('true')).stderr).toContain('standin --all-tags jane/shop:1');
  });
});

test('calls run in order, also after one that rejects', async () => {
  const results = await Promise.allSettled([
    cluster.write('a/log', '1'),
    cluster.run('sleep 3; echo 2 >> a/log'),
    cluster.read('missing'),
    cluster.run('echo 3 >> a/log'),
    cluster.read('~/a/log'),
  ]);
  expect(results.at(-1)).toEqual({ status: 'fulfilled', value: '12\n3\n' });
});

test('files can be binary, and on other machines', async () => {
  await cluster.write('bytes', Uint8Array.of(0, 255, 128), { machine: 'worker-1' });
  expect(await output('ssh worker-1 base64 /root/bytes')).toBe('AP+A\n');
  expect(await cluster.read('/etc/hostname', { machine: 'worker-2' })).toBe('worker-2\n');
});

test("time advances exactly, and is the machines' time", async () => {
  const before = await cluster.now();
  await cluster.advance(1_234);
  expect(await cluster.now()).toBe(before + 1_234);
  expect(Number(await output('date +%s'))).toBe(Math.floor((before + 1_234) / 1_000));
});

test('objects are copies of what kubectl shows', async () => {
  (await cluster.get('po', 'web')).spec.containers.pop();
  (await cluster.list('pods'))[0].metadata.labels.run = 'changed';
  expect(await cluster.list('Pod')).toEqual([
    JSON.parse(await output('kubectl get pod web -o json')),
  ]);
  expect(await cluster.get('pod', 'web', { namespace: 'kube-system' })).toBeUndefined();
  const all = await cluster.list('services', { allNamespaces: true });
  expect(all.map(({ metadata }) => metadata.name)).toEqual(['kubernetes', 'kube-dns']);
});

test('a custom kind is kept apart from a built-in one of the same name', async () => {
  const stdin = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: services.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Service, plural: services}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`;
  await cluster.run('kubectl create -f -; sleep 2', { stdin });
  const own = { apiVersion: 'example.com/v1', kind: 'Service', metadata: { name: 'own' } };
  await cluster.run('kubectl create -f -', { stdin: JSON.stringify(own) });
  expect(await cluster.list('services.example.com')).toMatchObject([own]);
  expect(await cluster.get('Service', 'own')).toBeUndefined();
});

test('faults reach containers, units and the network', async () => {
  await cluster.fault({ do: 'kill-container', pod: 'web', container: 'web' });
  await cluster.advance(15_000);
  expect((await cluster.get('pod', 'web')).status.containerStatuses[0].restartCount).toBe(1);
  const unit = { machine: 'control-plane', unit: 'kubelet' };
  await cluster.fault({ do: 'stop-unit', ...unit });
  expect(await output('sleep 2; ssh control-plane systemctl is-active kubelet')).toBe('inactive\n');
  await cluster.fault({ do: 'start-unit', ...unit });
  await cluster.fault({ do: 'partition', machine: 'laptop', other: 'worker-1' });
  expect((await cluster.run('ping -c1 worker-1')).code).toBe(1);
  await cluster.fault({ do: 'reunite', machine: 'worker-1', other: 'laptop' });
  expect((await cluster.run('ping -c1 worker-1')).code).toBe(0);
});

test.each([
  ['unknown world "big"; available: ', () => createCluster({ world: 'big' })],
  ['is too large', () => createCluster({ world: 'nodes-9999' })],
  ['seed must be a whole number from 0, not 1.5', () => createCluster({ seed: 1.5 })],
  ["the options must be an object, not 'ha'", () => createCluster('ha')],
  ['unknown option "cwd"; available: stdin, timeoutMs', () => cluster.run('ls', { cwd: '/' })],
  ['the command must be a string', () => cluster.run(['ls'])],
  ['not NaN', () => cluster.advance(Number.NaN)],
  ['the limit is 10 years', () => cluster.advance(1e15)],
  ['cannot read /home/learner/no: no such file', () => cluster.read('no')],
  ['cannot write /tmp: it is a folder', () => cluster.write('/tmp', '')],
  ['/etc/hosts is not a folder', () => cluster.write('/etc/hosts/a', '')],
  ['the limit is 20 MB', () => cluster.write('large', 'x'.repeat(21e6))],
  ['unknown kind "pots"', () => cluster.list('pots')],
  ['has only one', () => cluster.list('pods', { cluster: 'b' })],
  ['the fault must be an object such as', () => cluster.fault('power-off')],
  ['unknown fault "burn"', () => cluster.fault({ do: 'burn' })],
  ['machine must be a string', () => cluster.fault({ do: 'power-off' })],
  ['unknown machine "w"', () => cluster.fault({ do: 'power-off', machine: 'w' })],
  ['no unit "u"', () => cluster.fault({ do: 'stop-unit', machine: 'worker-1', unit: 'u' })],
  ['no process', () => cluster.fault({ do: 'kill-process', machine: 'laptop', pid: 1e9 })],
  ['no Pod "p"', () => cluster.fault({ do: 'kill-pause', pod: 'p' })],
  ['container "c"', () => cluster.fault({ do: 'kill-container', pod: 'web', container: 'c' })],
  ['from 0 to 65535', () => cluster.serve({ port: 70_000 })],
])('a wrong call rejects, and changes nothing: %s', async (message, call) => {
  const before = await cluster.save();
  await expect(call()).rejects.toThrow(message);
  expect(await cluster.save()).toBe(before);
});

describe('serving', () => {
  test('a command keeps the served speed, also after a jump', async () => {
    const server = await cluster.serve({ http: true, speed: 2 });
    await cluster.advance(600_000);
    const startedAt = performance.now();
    await cluster.run('sleep 1');
    expect(performance.now() - startedAt).toBeGreaterThan(300);
    await server.close();
  });

  test('closing ends upgraded connections, frees the port and deletes the kubeconfig', async () => {
    const server = await cluster.serve({ http: true });
    await expect(cluster.serve()).rejects.toThrow(`already served at ${server.url}`);
    const exec = '/api/v1/namespaces/default/pods/web/exec?command=cat&stdin=true&stdout=true';
    const socket = new WebSocket(server.url + exec, 'v5.channel.k8s.io');
    await once(socket, 'open');
    await Promise.all([once(socket, 'close'), server.close()]);
    expect(existsSync(server.kubeconfig)).toBe(false);

    const next = await cluster.serve({
      http: true,
      speed: 0,
      port: Number(new URL(server.url).port),
    });
    await server.close();
    expect(await output('sleep 5; echo done')).toBe('done\n');
    expect(await (await fetch(`${server.url}/livez`)).text()).toBe('ok');
    await next.close();
  });
});

test('the session of all calls so far replays to its record', async () => {
  const session = JSON.parse(await cluster.save());
  const engine = new HeadlessEngine({ ...session, definition: worldByName(session.world) });
  engine.advance(session.until);
  expect({ at: engine.now, hash: engine.world.hash }).toEqual(session.record.mark);
});

test('a second world is independent, and closes after its earlier calls', async () => {
  const other = await createCluster({ world: 'two-clusters@1.37' });
  await other.run('kubectl run web --image=nginx --context member2');
  expect(await other.list('pods')).toEqual([]);
  expect(await other.list('pods', { cluster: 'member2' })).toHaveLength(1);
  const port = Number(new URL((await other.serve()).url).port);
  await expect(cluster.serve({ port })).rejects.toThrow(/in use; choose another port$/);

  const [last] = await Promise.all([
    other.run('echo last'),
    other.close(),
    other[Symbol.asyncDispose](),
  ]);
  expect(last.stdout).toBe('last\n');
  await expect(other.run('true')).rejects.toThrow('the cluster is closed');
  expect(await output('kubectl get pods -o name')).toBe('pod/web\n');
});
