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

const task = (id, lesson, points, kind = 'lesson') => ({ id, kind, lesson, points });
const set = { id: 'c', kind: 'exam', exam: 'cka-practice-15', seed: 4, tasks: ['x'], points: 100 };
const plan = {
  id: 'term',
  revision: 1,
  language: 'en',
  title: '<b> & \u0001',
  weeks: [
    { id: 'one', title: 'One', outcomes: [], tasks: [task('a', 'scale-web', 60)] },
    {
      id: 'two',
      title: 'Two',
      outcomes: [],
      tasks: [task('b', 'incident-1-1-monday', 40, 'incident'), set],
    },
  ],
};

function filesOfPlan(changes, packChanges) {
  const file = join(root, 'plan.json');
  const whole = { ...pack, version: 3, plan: { ...plan, ...changes }, ...packChanges };
  writeFileSync(file, JSON.stringify(whole));
  const files = scormFiles([file], options);
  return (path) => strFromU8(files[path]);
}

const itemsIn = (read) =>
  read('imsmanifest.xml')
    .match(/(?<=<item identifier=")[^"]+/g)
    .join(' ');

it("groups a plan's tasks by week, and scales more than 100 points", () => {
  const read = filesOfPlan();
  expect(itemsIn(read)).toBe(
    'item-plan group-week-one item-task-a group-week-two item-task-b item-task-c',
  );
  expect(read('imsmanifest.xml')).toContain('<title>&#60;b&#62; &#38;  </title>');
  expect(read('launch-task-a.html')).toContain('data-plan="term" data-max-score="30"');
  expect(read('launch-task-c.html')).toMatch(/data-seed="4" data-tasks="x" data-set-code="\w{6}"/);
  expect(JSON.parse(read('lessons.json')).plan.id).toBe('term');
});

it('keeps the item of a task that was moved, replaced or removed', () => {
  const weeks = [{ ...plan.weeks[1], tasks: [task('a', 'helm', 10)] }];
  const read = filesOfPlan({ weeks, retired: plan.weeks[1].tasks });
  expect(itemsIn(read)).toBe(
    'item-plan group-week-two item-task-a group-retired item-task-b item-task-c',
  );
  expect(read('launch-task-a.html')).toContain('data-max-score="10"');
  expect(read('launch-task-b.html')).toContain('data-max-score="0"');
});

it("refuses the teacher's copy of a plan, and a pack without a plan", () => {
  expect(() => filesOfPlan({}, { teacher: {} })).toThrow('use the file for learners');
  expect(() => filesOfPlan({}, { version: 1 })).toThrow('no course plan');
});
