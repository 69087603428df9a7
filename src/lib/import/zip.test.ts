import { crc32 } from 'node:zlib';
import { strToU8, type ZipOptions, type Zippable, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { checkImport, type ImportError } from '../file-import.ts';
import { decodeAs } from '../text/decode-as.ts';
import type { Encoding } from '../text/encodings.ts';
import { ListingBudget, readHomeFile, type Reading } from './listing.ts';
import { selectFiles } from './select-files.ts';
import { listZip, listZipAsFolder, writeZip } from './zip.ts';

const zipOf = (files: Record<string, string>) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [path, strToU8(text)]),
    ) as Zippable,
  );

const gbk = (name: Uint8Array) => decodeAs(name, 'gb18030');

let bytesRead = 0;

function finish<Result>(reading: Reading<Uint8Array, Result>): Result {
  let step = reading.next();
  while (!step.done) {
    const { source, start, length } = step.value;
    bytesRead += length;
    step = reading.next(source.subarray(start, start + length));
  }
  return step.value;
}

function read(source: Uint8Array, budget = new ListingBudget(), size = source.length) {
  bytesRead = 0;
  const listed = finish(
    listZipAsFolder({ name: 'App.ZIP', size, source, decodeName: gbk }, budget),
  );
  return selectFiles(listed).files!.map((file) => finish(readHomeFile(file)));
}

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
    { path: 'bin/tool', text: 'echo hi', isExecutable: true as const },
    { path: 'empty/', text: '' },
    { path: 'logo.png', text: '\udc89PNG\0\udcff' },
    { path: '笔记.txt', text: '\ufeff你好\r\n' },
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
    zipOf({ 'shop/a': '1', 'shop/.DS_Store': '', 'shop/._a': '', '__MACOSX/shop/._a': '' }),
    ['shop/a'],
  ],
  ['a GBK name', patched(zipOf({ 'xxxx/a': '1' }), 46, [0xd6, 0xd0, 0xce, 0xc4]), ['中文/a']],
])('reads a zip with %s', (_, zip, paths) => {
  expect(read(zip).map(({ path }) => path)).toEqual(paths);
});

/** Returns a zip whose names are these bytes, in hexadecimal, followed by `.y`. It has no UTF-8 flag. */
function zipWithNames(names: string, options: ZipOptions = {}) {
  const all = names.split(' ').map((hex) => Buffer.from(hex, 'hex'));
  const placeholder = (at: number) => `${'QWXZ'[at]!.repeat(all[at]!.length)}.y`;
  const files = Object.fromEntries(all.map((_, at) => [placeholder(at), new Uint8Array()]));
  const zip = Buffer.from(zipSync(files, options));
  for (const [at, name] of all.entries()) zip.set(name, zip.lastIndexOf(placeholder(at)));
  return zip;
}

function pathsIn(source: Uint8Array, encoding: Encoding = 'gb18030'): string[] {
  const decodeName = (name: Uint8Array) => decodeAs(name, encoding);
  const zip = { name: 'a', size: source.length, source, decodeName };
  return finish(listZip(zip, new ListingBudget())).map(({ path }) => path);
}

const namesIn = (source: Uint8Array, encoding?: Encoding): string =>
  pathsIn(source, encoding).join(' ').replaceAll('.y', '');

const utf8 = (text: string) => Buffer.from(text).toString('hex');

test.each<[Encoding, string, string]>([
  // These are valid UTF-8 too.
  ['gb18030', 'd1a7cfb0 cfb5cdb3 6b3873c4bfc2bc', '学习 系统 k8s目录'],
  // The last byte is a backslash.
  ['gb18030', 'b2bfcaf0d55c', '部署誠'],
  ['utf-8', utf8('部署'), '部署'],
  ['cp850', '9a62756e67 63616682 b572626f6c 6ec66f', 'Übung café Árbol não'],
  ['cp866', 'afe0a8', 'при'],
])('reads undeclared names in the chosen encoding: %s %s', (encoding, bytes, names) => {
  expect(namesIn(zipWithNames(bytes), encoding)).toBe(names);
});

test('a name with the flag for UTF-8, or from Unix, needs no choice unless it is invalid', () => {
  expect(namesIn(zipOf({ 'ѧϰ.y': '' }))).toBe('ѧϰ');
  expect(namesIn(zipWithNames(`${utf8('еда')} d6d0cec4`, { os: 3 }))).toBe('еда 中文');
});

test('in a wrong encoding, each file keeps a path of its own and its extension', () => {
  expect(pathsIn(zipWithNames('fe ff d55c'), 'utf-8')).toEqual(['�.y', '� (2).y', '�_.y']);
});

test('no name keeps a zip from being read', () => {
  const names = ['../a.json', `${'b/'.repeat(50)}b.json`, `${'c'.repeat(2_000)}.json`, 'a.json'];
  expect(pathsIn(zipOf(Object.fromEntries(names.map((name) => [name, '']))))).toEqual([
    'a.json',
    `${'b/'.repeat(38)}…/b.json`,
    expect.stringMatching(/^c+…c+\.json$/),
    'a (2).json',
  ]);
});

test('a Unicode path counts only while it belongs to the name', () => {
  const withPath = (original: string) => {
    const field = Buffer.from('\u0001....при.y');
    field.writeUInt32LE(crc32(Buffer.from(`${original}2e79`, 'hex')), 1);
    return namesIn(zipWithNames('616263', { extra: { 0x7075: field } }));
  };
  expect([withPath('616263'), withPath('afe0a8')]).toEqual(['при', 'abc']);
});

test.each([
  ['damaged-zip', () => strToU8('not a zip')],
  ['damaged-zip', () => zipOf({ a: 'some text' }).slice(0, -10)],
  ['damaged-zip', () => patched(zipOf({ a: 'some text' }), 16, [1, 2, 3, 4])],
  ['encrypted-zip', () => patched(zipOf({ a: '1' }), 8, [1])],
  ['unsupported-zip', () => patched(zipOf({ a: '1' }), 10, [14])],
  // A megabyte claims to have 4,096 bytes.
  ['damaged-zip', () => patched(zipOf({ a: ' '.repeat(2 ** 20) }), 24, [0, 16, 0, 0])],
  ['long-path', () => zipOf({ ['a/'.repeat(41)]: '' })],
  ['unsafe-path', () => zipOf({ '../a': '1' })],
  ['too-large', () => patched(zipOf({ a: '1' }), 24, [1, 0, 0x40, 1])],
  [
    'too-many',
    () =>
      zipSync(Object.fromEntries(Array.from({ length: 2_001 }, (_, i) => [`f${i}`, strToU8('')])), {
        level: 0,
      }),
  ],
])('refuses a zip as %s', (type, zip) => {
  expect(problemOf(() => read(zip()))).toBe(type);
});

test('reads only the directory and the selected files, and nothing of a zip that is too large', () => {
  const zip = zipSync({ 'c/a.yaml': strToU8('a'), 'c/b.mp4': new Uint8Array(5e6) }, { level: 0 });
  expect(read(zip)).toEqual([{ path: 'c/a.yaml', text: 'a' }]);
  expect(bytesRead).toBeLessThan(70_000);
  expect([problemOf(() => read(zip, undefined, 3e9)), bytesRead]).toEqual(['large-zip', 0]);
});

test('a listing stops at its limit, which does not count the files of tools', () => {
  const budget = new ListingBudget();
  budget.reserve(49_999);
  expect(read(zipOf({ a: '', '.git/a': '' }), budget)).toHaveLength(1);
  expect(problemOf(() => read(zipOf({ a: '' }), budget))).toBe('too-many-entries');
});

test('a link becomes a copy, unless it is broken, loops or leads out', () => {
  const links = {
    'ch2/pod.yaml': '../ch1/pod.yaml',
    folder: 'ch2/',
    through: './folder/pod.yaml',
    broken: 'ch3',
    loop: 'loop',
    'ch1/up': '..',
    out: '../../c/ch1',
    absolute: '/ch1',
  };
  const entries: Zippable = { 'c/ch1/pod.yaml': strToU8('Pod') };
  for (const [path, target] of Object.entries(links))
    entries[`c/${path}`] = [strToU8(target), { os: 3, attrs: 0o120777 * 0x10000 }];
  const budget = new ListingBudget();
  expect(read(zipSync(entries), budget)).toEqual(
    ['c/ch1/pod.yaml', 'c/ch2/pod.yaml', 'c/folder/pod.yaml', 'c/through'].map((path) => ({
      path,
      text: 'Pod',
    })),
  );
  expect(budget.skippedLinks).toBe(5);
});

test('an import names the files that it replaces, and cannot turn a file into a folder', () => {
  const file = (path: string, text = '') => ({ path, text });
  expect(
    checkImport([file('a', 'new'), file('b'), file('c')], [file('a', 'old'), file('b')]),
  ).toEqual(['a']);
  expect(problemOf(() => checkImport([file('a/b')], [file('a')]))).toBe('conflict');
  expect(problemOf(() => checkImport([file('a')], [file('a/')]))).toBe('conflict');
});
