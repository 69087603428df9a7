import { expect, test } from 'vitest';
import { selectFiles } from './select-files.ts';

/** Lists files in a top folder. Sizes are in kB. */
const listing = (sizes: Record<string, number>) =>
  Object.entries(sizes).map(([path, size]) => ({ path: `c/${path}`, size: size * 1024 }));
const kept = (sizes: Record<string, number>, chosen?: string[]) =>
  selectFiles(listing(sizes), chosen).files?.map(({ path }) => path.slice(2));

test('keeps everything that fits, even if the copies for links do not', () => {
  const files = listing({ 'a.mp4': 3096, 'b.yaml': 1000 });
  expect(selectFiles(files)).toMatchObject({ files, leftOut: [] });
  expect(
    selectFiles([...files, { path: 'c/l.yaml', size: 20 * 2 ** 20, isLinked: true }]),
  ).toMatchObject({
    files,
    leftOut: [{ kind: 'linked', count: 1 }],
  });
});

test('keeps what exercises need, and counts the rest by kind', () => {
  const needed = {
    '.env': 40,
    'CRDS.YML': 1500,
    Dockerfile: 40,
    'app.zig': 40,
    'chart/Chart.yaml': 1,
    'chart/charts/db.tgz': 300,
    'chart/files/logo.png': 300,
    'tls.crt': 40,
  };
  const all = {
    ...needed,
    'a.PNG': 900,
    'b.mp4': 90_000,
    'dump.sql': 300,
    'huge.yaml': 21_000,
    'vendor/a.go': 50,
  };
  expect(kept(all)).toEqual(Object.keys(needed));
  expect(selectFiles(listing(all)).leftOut).toMatchObject([
    { kind: 'media', count: 2, bytes: 90_900 * 1024 },
    { kind: 'large', count: 2, largest: 'huge.yaml' },
    { kind: 'generated', count: 1 },
  ]);
});

test('keeps large manifests without large pictures, and a large file that comes alone', () => {
  expect(kept({ 'a.png': 900, 'crds/a.yaml': 6000, 'crds/b.yaml': 6000 })).toEqual([
    'crds/a.yaml',
    'crds/b.yaml',
  ]);
  expect(kept({ 'dump.sql': 6000 })).toEqual(['dump.sql']);
});

test('fills the room with READMEs, then with small files', () => {
  expect(kept({ 'a.yaml': 20_384, 'a.png': 20, 'b.png': 10, 'z/README.md': 80 })).toEqual([
    'a.yaml',
    'b.png',
    'z/README.md',
  ]);
});

const course = {
  env: 1,
  'Ch10/a.yaml': 1,
  'ch1/a.yaml': 1,
  'ch1/a.png': 500,
  'ch2/a.sh': 1,
  'ch2/x/a.yaml': 11_000,
  'ch2/y/a.yaml': 11_000,
};

test('asks for chapters in natural order, and splits one that is too large', () => {
  const { files, chapters } = selectFiles(listing(course));
  expect(files).toBeUndefined();
  expect(chapters.map(({ name }) => name).join(' ')).toBe('. ch1 ch2/. ch2/x ch2/y Ch10');
});

test.each([
  [
    ['ch1', './c/ch1/'],
    ['ch1/a.png', 'ch1/a.yaml'],
  ],
  [
    ['.', 'ch2/.', 'ch2\\x'],
    ['ch2/a.sh', 'ch2/x/a.yaml', 'env'],
  ],
  [['ch2'], undefined],
])('the choice %j selects %j', (chosen, paths) => {
  expect(kept(course, chosen)).toEqual(paths);
});

test('refuses an unknown chapter, and files that no choice makes fit', () => {
  expect(() => kept(course, ['ch'])).toThrow('no-chapter');
  expect(() => kept({ 'a.yaml': 11_000, 'b.yaml': 11_000 })).toThrow('too-large');
});
