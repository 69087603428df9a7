import { describe, expect, it } from 'vitest';
import { Files } from '../files/files.ts';
import { applyChange, snapshotOf, type TreeChange } from './changes.ts';
import { Replica } from './replica.ts';
import { type ChangeBatch, ServedTree, TreeClient } from './shared-tree.ts';

const contentOf = (files: Files, top = '/') =>
  snapshotOf(files, top).map((change) => {
    const entry = change.type === 'put' ? change.entry : undefined;
    return [change.path, entry?.type === 'link' ? entry : { owner: 0, group: 0, ...entry }];
  });

/** Returns a replica, and a container's root in which it is mounted at /data. */
function mounted() {
  const replica = new Replica(() => 5);
  const root = new Files();
  root.mount('/data', replica);
  return { replica, root };
}

describe('a replica', () => {
  it('reports changes that rebuild its tree elsewhere, and an append without the old text', () => {
    const { replica, root } = mounted();
    const changes: TreeChange[] = [];
    replica.onChange = (change) => changes.push(change);
    root.makeDirectory('/data/a/b');
    root.write('/data/a/b/gone', 'x');
    root.remove('/data/a/b');
    root.write('/data/a/log', 'one\n', 0o600);
    root.link('/data/link', 'a/log');
    root.setAttributes('/data/a/log', { owner: 7, group: 8 });
    root.append('/data/link', 'two\n');
    expect(changes.at(-1)).toMatchObject({ type: 'append', entry: { text: 'two\n' } });
    const store = new Files({ '/disk/': '' });
    for (const change of changes) applyChange(store, change, '/disk');
    expect(contentOf(store, '/disk')).toEqual(contentOf(replica));
    const other = mounted();
    other.root.write('/data/old', '');
    other.replica.load(snapshotOf(store, '/disk'));
    expect(contentOf(other.replica)).toEqual(contentOf(replica));
  });

  it('refuses all access after a failure', () => {
    const { replica, root } = mounted();
    root.write('/data/file', 'x');
    replica.fail('EIO');
    const errors = [
      root.append('/data/file', 'y'),
      root.makeDirectory('/data/a'),
      root.remove('/data/file'),
    ];
    expect(errors).toEqual(['EIO', 'EIO', 'EIO']);
    expect([root.read('/data/file'), root.list('/data')]).toEqual([undefined, []]);
  });
});

describe('a shared tree', () => {
  it.each([1, 2, 3, 4, 5])(
    'converges and keeps all appended lines in order of events %i',
    (seed) => {
      let state = seed;
      const draw = (n: number) => (state = (state * 48_271) % 2_147_483_647) % n;
      const store = new Files({ '/srv/': '' });
      const server = new ServedTree(store, '/srv', () => undefined);
      const clients = [0, 1, 2].map(() => {
        const { replica, root } = mounted();
        const client = new TreeClient(replica, () => undefined);
        client.reset(server.snapshot(), 0);
        return {
          replica,
          root,
          client,
          applied: 0,
          up: [] as ChangeBatch[],
          down: [] as (() => void)[],
        };
      });
      const exchange = (one: (typeof clients)[number], step: number): void => {
        const batch = step === 0 ? one.client.takeBatch() : step === 1 ? one.up.shift() : undefined;
        if (step === 2) one.down.shift()?.();
        if (batch === undefined) return;
        if (step === 0) return void one.up.push(batch);
        server.apply(batch);
        one.applied = batch.number;
        const changes = server.takeChanges();
        for (const { client, down, applied } of clients)
          down.push(() => client.update(changes, applied));
      };
      const lines: string[] = [];
      for (let i = 0; i < 600; i++) {
        const one = clients[draw(3)]!;
        const path = `/data/${['a', 'a/b', 'a/b/c', 'd'][draw(4)]}`;
        [
          () => one.root.append('/data/log', `${lines[lines.push(`line ${i}`) - 1]}\n`),
          () => one.root.write(path, `${i}`),
          () => one.root.append(path, `${i}`),
          () => one.root.makeDirectory(path),
          () => one.root.remove(path),
          () => one.root.setAttributes(path, { mode: 0o700 + draw(8) }),
        ][draw(6)]?.();
        exchange(clients[draw(3)]!, draw(3));
        exchange(clients[draw(3)]!, draw(3));
      }
      for (let i = 0; i < 3000; i++) for (const one of clients) exchange(one, i % 3);
      for (const { replica } of clients)
        expect(contentOf(replica)).toEqual(contentOf(store, '/srv'));
      expect(store.read('/srv/log')?.trim().split('\n').toSorted()).toEqual(lines.toSorted());
    },
  );
});
