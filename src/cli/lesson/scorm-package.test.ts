import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strFromU8 } from 'fflate';
import { afterAll, expect, it } from 'vitest';
import { scormFiles, writeScormPackage } from './scorm-package.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium-scorm-'));
afterAll(() => rmSync(root, { recursive: true }));

const options = { built: join(root, 'built'), bundled: 'lessons', folder: join(root, 'own') };
cpSync('public', options.built, { recursive: true });
mkdirSync(join(options.built, 'assets'));
const builtFiles = [
  'licences.txt',
  'assets/a.js',
  'assets/a.js.map',
  'assets/a.js.br',
  'assets/a.js.gz',
];
for (const path of builtFiles) writeFileSync(join(options.built, path), path);
const pack = JSON.parse(readFileSync('tests/fixtures/pack-version-1.json', 'utf8'));
for (const [path, text] of Object.entries(pack.files)) {
  if (!path.startsWith('scale-web/')) continue;
  mkdirSync(dirname(join(options.folder, path)), { recursive: true });
  writeFileSync(join(options.folder, path), text);
}

it("lists every file in the manifest, and packs only the teacher's own lessons", () => {
  const { 'imsmanifest.xml': bytes, ...files } = scormFiles(
    ['your-first-pod', 'scale-web', 'scale-web'],
    options,
  );
  const manifest = strFromU8(bytes);
  const all = (pattern) => [...manifest.matchAll(pattern)].map(([, value]) => value);
  expect(all(/<file href="(.*?)"/g)).toEqual(Object.keys(files));
  expect(all(/"sco" href="(.*?)"/g)).toEqual([
    'launch-your-first-pod.html',
    'launch-scale-web.html',
  ]);
  const [packFile] = JSON.parse(strFromU8(files['packs.json']));
  expect(JSON.parse(strFromU8(files[packFile])).lessons).toEqual(['scale-web']);
});

it('packs the licences, and leaves out source maps and compressed copies', () => {
  const files = scormFiles(['your-first-pod'], options);
  expect(builtFiles.filter((path) => path in files)).toEqual(['licences.txt', 'assets/a.js']);
});

it('gives exams and practice sets the seed, and refuses one that has no effect', () => {
  const pageOf = (id, seed) =>
    strFromU8(scormFiles([id], { ...options, seed })[`launch-${id}.html`]);
  expect(pageOf('cka-practice-15')).toContain(' data-exam>');
  expect(pageOf('cka-practice-15', 42)).toMatch(/ data-seed="42" data-set-code="[A-Z]{6}">/);
  expect(pageOf('kcna', 0)).toContain(' data-exam data-seed="0">');
  expect(() => pageOf('kcna', 1e9)).toThrow('at most nine digits');
  expect(() => pageOf('your-first-pod', 42)).toThrow('only for mock exams and practice sets');
});

it('packs the address for bug reports', () => {
  const files = scormFiles(['your-first-pod'], { ...options, bugAddress: 'it@example.org' });
  expect(JSON.parse(strFromU8(files['bug-reports.json']))).toEqual({ address: 'it@example.org' });
});

it('does not overwrite another file', () => {
  const file = join(root, 'homework.zip');
  writeFileSync(file, 'mine');
  expect(() => writeScormPackage(['your-first-pod'], file, options)).toThrow('it exists');
});
