import { afterEach, describe, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../kernel/index.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import type { SessionFile, SavedState } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';
import { migrateSession } from './migrate-session.ts';

/** Imitates another release, which draws one more random number for each object. */
function drawOneMore(): void {
  const { uuid } = SeededRandom.prototype;
  vi.spyOn(SeededRandom.prototype, 'uuid').mockImplementation(function (this: SeededRandom) {
    this.next();
    return uuid.call(this);
  });
}
afterEach(() => vi.restoreAllMocks());

/** Returns a saved session in which these lines were typed. */
async function saved(...lines: string[]): Promise<{ session: SessionFile; seen: string[] }> {
  const bench = new DirectorHarness();
  await bench.director.open({ world: 'three-nodes', seed: 5 });
  await bench.director.setPace(10);
  for (const text of lines) {
    await bench.director.act({ type: 'line', terminal: 'console', text });
    await bench.playTo(bench.now + 15_000);
  }
  return { session: await bench.director.export(), seen: await visibleNames(bench) };
}

async function opened(session: SessionFile): Promise<DirectorHarness> {
  const bench = new DirectorHarness();
  expect(await bench.director.open({ session })).toBeUndefined();
  return bench;
}

/** Returns the names and addresses that a user could read and type again. */
async function visibleNames(bench: DirectorHarness): Promise<string[]> {
  const { pods, services } = await bench.snapshot();
  return [
    ...pods
      .filter(({ namespace }) => namespace === 'default')
      .map(({ name, ip, node }) => `${name} ${ip} ${node}`),
    ...services.map(({ name, clusterIP }) => `${name} ${clusterIP}`),
  ].toSorted();
}

const shop = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl expose deployment web --port=80 --type=NodePort',
];

describe('a session saved by the page', () => {
  test('replays to the same history in the release that saved it', async () => {
    const { session, seen } = await saved(...shop);
    const bench = await opened(session);
    const { book, record: savedState } = await bench.director.export();
    expect(book).toBeUndefined();
    expect(savedState?.mark).toEqual(session.record?.mark);
    expect(await bench.director.differences()).toEqual([]);
    expect(await visibleNames(bench)).toEqual(seen);
  });

  test('keeps its names and addresses in a release with other random values', async () => {
    const { session, seen } = await saved(...shop);
    drawOneMore();
    const bench = await opened(session);
    expect(await visibleNames(bench)).toEqual(seen);
    expect(await bench.director.differences()).toEqual([]);
    // They also survive another export.
    const again = await opened(await bench.director.export());
    expect(await visibleNames(again)).toEqual(seen);
  });

  test('reports a command that worked when it was saved and fails now', async () => {
    const { session } = await saved(...shop, 'kubectl get nothing');
    expect(session.record?.failed).toEqual([session.inputs.at(-1)?.at]);
    const bench = await opened(fromOtherRelease(session, { failed: [] }));
    expect(await bench.director.differences()).toEqual([
      { what: 'fails', command: 'kubectl get nothing' },
    ]);
    // The session is saved with a record of this release.
    const { record: savedState } = await bench.director.export(true);
    expect(savedState).toMatchObject({
      mark: session.record?.mark,
      failed: session.record?.failed,
    });
    // The next session starts without differences.
    const { record: _, ...plain } = session;
    await bench.director.open({ session: { ...plain, inputs: [] } });
    expect(await bench.director.differences()).toEqual([]);
  });

  test('restores missing objects and files, keeps extra objects, and reports each', async () => {
    const { session } = await saved('kubectl create configmap extra', 'echo hello > notes.txt');
    const end = {
      objects: [
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } },
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'settings', namespace: 'team' },
          data: { colour: 'blue' },
        },
      ],
      files: { '/home/learner/notes.txt': 'good morning\n' },
    } as unknown as NonNullable<SavedState['end']>;
    const bench = await opened(fromOtherRelease(session, { end }));
    expect(await bench.director.differences()).toEqual([
      { what: 'restored', object: 'Namespace team' },
      { what: 'restored', object: 'ConfigMap team/settings' },
      { what: 'extra', object: 'ConfigMap default/extra' },
      { what: 'reverted', object: '/home/learner/notes.txt' },
    ]);
    expect(await bench.director.readFile('notes.txt')).toBe('good morning\n');
    const { record: savedState } = await bench.director.export();
    expect(savedState?.end?.objects.map(({ metadata }) => metadata.name)).toEqual([
      'extra',
      'team',
      'settings',
    ]);
  });

  test('reports a command that prints something else or works now, also inside ssh', async () => {
    const { session } = await saved('ls notes.txt', 'ssh worker-1', 'echo a', 'hostname');
    const bench = await opened(retyped(session, { 'ls notes.txt': 'ls', 'echo a': 'echo b' }));
    expect(await bench.director.differences()).toEqual([
      { what: 'succeeds', command: 'ls' },
      { what: 'output', command: 'echo b' },
    ]);
  });

  test('reports no output that differs only in its ids and times', async () => {
    const { session } = await saved(
      ...shop,
      'kubectl get all -o wide',
      'kubectl get pods -o yaml',
      'kubectl describe service web',
      'kubectl logs deploy/web',
      'ping -c 2 worker-1',
    );
    drawOneMore();
    expect(await (await opened(session)).director.differences()).toEqual([]);
  });

  test("keeps the replay's key, password and volume, which its cluster uses", async () => {
    const { session } = await saved(
      'kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml',
      'curl -sL https://k8s.io/examples/pods/storage/pv-claim.yaml | sed s/manual/local-path/ | kubectl apply -f - -f https://k8s.io/examples/pods/storage/pv-pod.yaml',
      'openssl genrsa -out a.key 2048; kubectl create secret generic db --from-literal=a=$(openssl rand -hex 4)',
    );
    expect(session.record.end.objects.map(({ kind }) => kind)).toContain('PersistentVolume');
    const { director } = await opened({ ...session, seed: 6 });
    expect(await director.differences()).toEqual([
      { what: 'changed', object: 'Secret default/db' },
      { what: 'file', object: '/home/learner/a.key' },
    ]);
  });

  describe('whose first command no longer creates its Deployment', () => {
    const scale = (at) => ({
      at,
      input: {
        type: 'line',
        terminal: 'console',
        text: 'kubectl scale deployment web --replicas=5',
      },
    });
    async function openWithInputAfter(ms) {
      const session = retyped((await saved(shop[0])).session, {
        [shop[0]]: 'echo deployment.apps/web created',
      });
      const at = Math.ceil(session.until + ms);
      const { director } = await opened({
        ...session,
        inputs: [...session.inputs, scale(at)],
        until: at + 5_000,
      });
      return { differences: await director.differences(), ...(await director.export()) };
    }

    test('gets it back before an input that came after the record', async () => {
      const { differences, record: savedState } = await openWithInputAfter(3_000);
      expect(differences).toEqual([{ what: 'restored', object: 'Deployment default/web' }]);
      expect(savedState.end.objects).toMatchObject([{ spec: { replicas: 5 } }]);
    });

    test('only reports it if restoring would overlap that input', async () => {
      const { differences, inputs } = await openWithInputAfter(2);
      expect(differences).toEqual([{ what: 'missing', object: 'Deployment default/web' }]);
      expect(inputs).toHaveLength(2);
    });
  });

  test('keeps the work of a running command that is further than it was', async () => {
    const slow = 'sleep 20; kubectl scale deployment web --replicas=5; kubectl delete service web';
    const { session } = await saved(...shop, slow);
    const { director } = await opened(retyped(session, { [slow]: slow.replace('20', '10') }));
    expect((await director.export()).record.end.objects).toMatchObject([{ spec: { replicas: 5 } }]);
  });

  test('of an earlier revision finds a name that was typed after an unchanged record', async () => {
    const { session } = await saved('echo hi');
    const later = [shop[0], 'kubectl delete pod web-796cf5c97c-2btpz'].map((text, i) => ({
      at: Math.ceil(session.until) + 1_000 + i * 10_000,
      input: { type: 'line', terminal: 'console', text },
    }));
    const { director } = await opened({
      ...session,
      record: { ...session.record, revision: 4 },
      inputs: [...session.inputs, ...later],
      until: session.until + 30_000,
    });
    expect((await director.export()).record).toMatchObject({ failed: [], outputs: { length: 3 } });
  });
});

describe('a session of the first release, which has no record', () => {
  const typed = 'web-796cf5c97c-2btpz';
  const lines = ['kubectl create deployment web --image=nginx:1.27', `kubectl delete pod ${typed}`];
  const session: SessionFile = {
    format: 'kubarium-session',
    version: 1,
    world: 'three-nodes',
    seed: 1,
    epoch: 1_767_268_680_000,
    inputs: lines.map((text, i) => ({
      at: 121_000 + i * 10_000,
      input: { type: 'line', terminal: 'console', text },
    })),
    until: 140_000,
  };

  const migrated = () => migrateSession(session, (history) => new HeadlessEngine(history)).session;

  test('assigns a typed name to an existing Pod', () => {
    const book = { 'name Pod default/web-796cf5c97c- 1': typed };
    expect(migrated()).toEqual({ ...session, book });
  });

  test('assigns the typed name in a release with other random values too', () => {
    drawOneMore();
    expect(migrated().book).toEqual({ 'name Pod default/web-796cf5c97c- 1': typed });
  });
});

/** Returns a session as if some of its commands had another effect in this release. */
const retyped = (session: SessionFile, lines: Record<string, string>): SessionFile => ({
  ...session,
  inputs: session.inputs.map(({ at, input }) => ({
    at,
    input: { ...input, text: lines[input.text] ?? input.text },
  })),
});

/** Returns a session as if saved by a release with a different history. */
const fromOtherRelease = (session: SessionFile, record: Partial<SavedState>): SessionFile => ({
  ...session,
  record: { ...session.record!, mark: { ...session.record!.mark, hash: '0' }, ...record },
});
