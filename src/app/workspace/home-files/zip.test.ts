import { strToU8, type Zippable, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { checkImport, ImportBudget, type ImportError } from '../../../lib/file-import.ts';
import { readZip, writeZip } from './zip.ts';

const zipOf = (files: Record<string, string>) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [path, strToU8(text)]),
    ) as Zippable,
  );
const read = (zip: Uint8Array, budget = new ImportBudget()) => readZip('App.ZIP', zip, budget);

/** Changes bytes of the first entry in the central directory. */
function patched(zip: Uint8Array, offset: number, bytes: number[]) {
  zip.set(bytes, Buffer.from(zip).indexOf('PK\x01\x02', 0, 'latin1') + offset);
  return zip;
}

function problemOf(run: () => unknown) {
  try {
    return run();
  } catch (error) {
    return (error as ImportError).problem.type;
  }
}

test('a downloaded folder comes back with its bytes, modes and empty folders', () => {
  const files = [
    { path: '笔记.txt', text: '\ufeff你好\r\n' },
    { path: 'logo.png', text: '\udc89PNG\0\udcff' },
    { path: 'bin/tool', text: 'echo hi', isExecutable: true as const },
    { path: 'empty/', text: '' },
  ];
  expect(read(writeZip('home', files))).toEqual(
    files.map((file) => ({ ...file, path: `home/${file.path}` })),
  );
});

test.each([
  ['loose files', zipOf({ a: '1', 'b/c': '2' }), ['App/a', 'App/b/c']],
  ['entries for folders', zipOf({ 'shop/': '', 'shop/b/': '', 'shop/b/c': '' }), ['shop/b/c']],
  ['backslashes', zipOf({ 'shop\\k8s\\a.yaml': '1' }), ['shop/k8s/a.yaml']],
  [
    "macOS's extra files",
    zipOf({ 'shop/a': '1', 'shop/.DS_Store': '', '__MACOSX/shop/._a': '' }),
    ['shop/a'],
  ],
  ['a GBK name', patched(zipOf({ 'xxxx/a': '1' }), 46, [0xd6, 0xd0, 0xce, 0xc4]), ['中文/a']],
])('reads a zip with %s', (_, zip, paths) => {
  expect(read(zip).map(({ path }) => path)).toEqual(paths);
});

test.each([
  ['damaged-zip', () => strToU8('not a zip')],
  ['damaged-zip', () => zipOf({ a: 'some text' }).slice(0, -10)],
  ['damaged-zip', () => patched(zipOf({ a: 'some text' }), 16, [1, 2, 3, 4])],
  ['encrypted-zip', () => patched(zipOf({ a: '1' }), 8, [1])],
  ['unsupported-zip', () => patched(zipOf({ a: '1' }), 10, [14])],
  ['unsafe-path', () => zipOf({ '../a': '1' })],
  ['too-large', () => patched(zipOf({ a: '1' }), 24, [1, 0, 0x40, 0])],
  [
    'too-many',
    () => zipOf(Object.fromEntries(Array.from({ length: 1_001 }, (_, i) => [`f${i}`, '']))),
  ],
])('refuses a zip as %s', (type, zip) => {
  expect(problemOf(() => read(zip()))).toBe(type);
});

test('an import names the files that it replaces, and cannot turn a file into a folder', () => {
  const file = (path: string, text = '') => ({ path, text });
  expect(
    checkImport([file('a', 'new'), file('b'), file('c')], [file('a', 'old'), file('b')]),
  ).toEqual(['a']);
  expect(problemOf(() => checkImport([file('a/b')], [file('a')]))).toBe('conflict');
  expect(problemOf(() => checkImport([file('a')], [file('a/')]))).toBe('conflict');
});
