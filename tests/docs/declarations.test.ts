/** Rules for every declaration of settings. The programs' own tests check what the settings do. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { describeNotSimulated, parseSettingList } from '../../src/lib/settings.ts';
import { Player } from '../../src/session/player.ts';
import { declarations, root, sourceFiles } from './declarations.ts';

const titleOf = ({ program, name }: (typeof declarations)[number]) => `${program} (${name})`;
const namesIn = (list: string) => [...parseSettingList(list).keys()];

test('the main components declare their settings', () => {
  expect(declarations.map(({ program }) => program)).toEqual(
    expect.arrayContaining(
      'kubelet kube-proxy flanneld CoreDNS containerd ingress-nginx kube-apiserver kube-controller-manager kube-scheduler etcd journalctl'.split(
        ' ',
      ),
    ),
  );
});

test('each setting that is not simulated gives exactly one note, and a simulated one gives none', () => {
  const wrong = declarations.flatMap((declaration) => {
    const count = (name: string, value: string) =>
      describeNotSimulated(declaration, [
        [name, value],
        [name, value],
      ]).length;
    return [
      ...namesIn(declaration.notSimulated).filter((name) => count(name, 'x') !== 1),
      ...[...parseSettingList(declaration.simulated)]
        .filter(([name, { values }]) => count(name, values?.[0] ?? 'x') !== 0)
        .map(([name]) => name),
    ].map((name) => `${titleOf(declaration)}: ${name}`);
  });
  expect(wrong).toEqual([]);
});

test('each declaration is used by its program', () => {
  const code = sourceFiles
    .filter((file) => !file.endsWith('.test.ts'))
    .map((file) => readFileSync(path.join(root, file), 'utf8'))
    .join('\n');
  // The console's commands carry their own options. `commandSettings` only converts them.
  const names = new Set(
    declarations.map(({ name }) => name).filter((name) => name !== 'commandSettings'),
  );
  expect([...names].filter((name) => code.indexOf(name) === code.lastIndexOf(name))).toEqual([]);
});

test.each(['three-nodes', 'ha'])('the world %s starts without a note', (world) => {
  const notes: unknown[] = [];
  const sink = ({ record }) => void (record.type === 'not-simulated' && notes.push(record));
  new Player({ world, seed: 1, epoch: 1_767_600_000_000, sink }).advance(1000);
  expect(notes).toEqual([]);
});
