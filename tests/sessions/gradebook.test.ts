/** The plans, hand-ins and gradebook that release 1.2.0 stored, and what must not change their marks. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { unpackText } from '../../src/app/session/share.ts';
import { descriptions } from '../../src/cli/descriptions.ts';
import { readPack } from '../../src/lesson/pack.ts';
import { tasksOf } from '../../src/lesson/plan/plan.ts';
import { maxPointsOf } from '../../src/lesson/results/points.ts';
import { createMarker, type Marker } from '../../src/worker/sessions/marker.ts';
import { resultsOf, writeFiles } from '../lessons/printed-results.ts';

vi.setConfig({ testTimeout: 240_000 });

const formats = join(import.meta.dirname, '266323ca/formats');
const pathOf = (name: string): string => join(formats, name);
const textOf = (name: string): string => readFileSync(pathOf(name), 'utf8');
const stored = (name: string) => JSON.parse(textOf(`${name}.json`));
const root = mkdtempSync(join(tmpdir(), 'kubarium-gradebook-'));
afterAll(() => rmSync(root, { recursive: true }));

const real = createMarker(descriptions);
const verified = new Map<string, ReturnType<Marker['verify']>>();

/** Marks a folder with these files. Equal texts are really replayed only once in this file. */
async function mark(files: Record<string, object>, plan = 'plan-v1', marker?: Marker) {
  const folder = mkdtempSync(join(root, 'class-'));
  writeFiles(folder, files);
  const verify = vi.fn<Marker['verify']>((path, text, by) => {
    if (!verified.has(text)) verified.set(text, real.verify(path, text, by));
    return verified.get(text)!;
  });
  const [gradebook, struggles] = ['gradebook', 'struggles'].map((name) => `${folder}-${name}.csv`);
  const { code, printed, errors } = await resultsOf([folder, pathOf(`${plan}.json`)], {
    ...{ gradebook, struggles },
    marker: marker ?? { ...real, verify, reviewResult: () => undefined },
  });
  const local = (text: string): string => text.replaceAll(`${folder}/`, '');
  const [results, table] = local(printed).trim().split('\n\n');
  return {
    ...{ code, results: results.split('\n').slice(1), replays: verify.mock.calls.length },
    table: table.split('\n').map((line) => line.split(/ {3,}/)),
    errors: errors.map(local).filter((line) => !/^(found the|using|wrote)/.test(line)),
    gradebook: readFileSync(gradebook, 'utf8'),
    struggles: readFileSync(struggles, 'utf8'),
  };
}

const recorded = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [`${name}.json`, stored(`learner-${name}`)]));
const totalsOf = ({ table }: { table: string[][] }): string[] => table.map((row) => row[2]);
const three = stored('learner-three-v1');
const changed = (session: object, result = {}, more = {}) => ({
  ...three,
  work: [{ ...three.work[0], ...session, result: { ...three.work[0].result, ...result } }],
  ...more,
});

describe('the recordings', () => {
  it.each([
    ['plan-v1', 1, 215, '2027-01-04'],
    ['plan-v1.teacher', 1, 215, '2027-01-04'],
    ['plan-v2', 2, 192, '2027-01-08'],
    ['plan-v2.teacher', 2, 192, '2027-01-08'],
  ])('%s opens', (name, revision, points, due) => {
    const { plan } = readPack(textOf(`${name}.json`));
    expect([plan.title, plan.revision, plan.weeks[0].due]).toEqual([
      'Cloud 101, spring',
      revision,
      due,
    ]);
    expect(tasksOf(plan)).toHaveLength(revision === 1 ? 86 : 84);
    expect(tasksOf(plan).reduce((sum, task) => sum + task.points, 0)).toBe(points);
  });

  it.each(['plan-v1', 'plan-v2', 'assignment-v1'])('the link of %s has its pack', (name) => {
    const text = unpackText(
      textOf(`${name}.link.txt`)
        .trim()
        .replace(/.*#pack=/, ''),
    );
    expect(JSON.parse(text as string)).toEqual(stored(name));
  });

  it('assignment-v1 opens', () => {
    const { lessons } = readPack(textOf('assignment-v1.json'));
    expect(lessons.map(({ lesson }) => maxPointsOf(lesson))).toEqual([8]);
  });

  it('have their totals in version 1 of the plan', async () => {
    const marked = await mark(recorded('one-v1', 'two-v1', 'three-v1'));
    expect(totalsOf(marked)).toEqual(['TOTAL (of 215)', '16', '10.75', '6.25']);
    expect(marked.table[1].slice(4).toSorted()).toEqual(['-', '10', '6, late']);
    expect(marked.gradebook).toContain(',16,7.4,"yes",');
    expect([marked.code, marked.errors]).toEqual([0, []]);
  });

  it('have their totals in version 2, with one replay for each piece of work', async () => {
    const marked = await mark(
      recorded('one-v1', 'two-v1', 'two-v2', 'three-v1', 'three-v2'),
      'plan-v2',
    );
    expect(totalsOf(marked)).toEqual(['TOTAL (of 192)', '14', '3.75', '8.75']);
    expect(marked.table[0].at(-1)).toBe('graded-web-service (of 20, not in the total)');
    expect(marked.table[2].at(-1)).toBe('7');
    expect([marked.results.length, marked.replays, marked.code]).toEqual([6, 6, 0]);
    const steps = marked.struggles.matchAll(
      /^"(\S+)","Three Pods.*?,(\d),\d,"\S+",".*",(\d),(\d),\d,\d,\d,,/gm,
    );
    // The lesson, and how many learners handed it in, reached each step and solved it.
    expect([...steps].map((found) => found.slice(1).join(' '))).toEqual(
      ['3 3 2', '3 3 2', '3 2 1'].map((counts) => `assignment-8056ad1d0ef5 ${counts}`),
    );
  });

  it("are found in a live class's zip", async () => {
    const { code, rows } = await resultsOf([pathOf('live-class-sessions.zip')]);
    expect(rows.slice(1)).toEqual([
      expect.stringMatching(/^Live One +what-is-kubernetes +2 of 6 /),
      expect.stringMatching(/^Live Two +what-is-kubernetes +1 of 6 /),
    ]);
    expect(code).toBe(0);
  });
});

describe('a duplicate', () => {
  const late = { at: '2027-01-20T12:00:00.000Z' };
  const resize = {
    at: 260_000,
    input: { type: 'resize', terminal: 'console', columns: 90, rows: 20 },
  };
  const duplicates = {
    'is the same file': three,
    'has a later time': changed({}, late),
    'has more idle time and no saved state': changed({ until: 300_000, record: undefined }, late),
    'was reopened in another window': changed(
      { inputs: [...three.work[0].inputs, resize], record: undefined },
      late,
    ),
  };

  it.each(Object.entries(duplicates))('that %s is counted and replayed once', async (_, other) => {
    for (const [a, b] of [
      [three, other],
      [other, three],
    ]) {
      const { table, results, replays, code } = await mark({ 'a.json': a, 'b.json': b });
      expect([table[1].at(-1), replays, code]).toEqual(['6.25', 1, 0]);
      expect(results).toEqual([
        expect.stringContaining('Not counted again: the same work in b.json'),
      ]);
    }
  });

  it('that ends too early does not replace the whole work', async () => {
    const inputs = three.work[0].inputs.slice(0, 3);
    const lesson = { ...three.work[0].lesson, moves: three.work[0].lesson.moves.slice(0, 1) };
    const [cut, whole] = [233_000, 249_000].map((until) =>
      changed({ inputs, lesson, until, record: undefined }, { release: '9.0.0' }),
    );
    expect((await mark({ 'a.json': cut })).table[1].at(-1)).not.toBe('6.25');
    expect((await mark({ 'a.json': cut, 'b.json': whole })).table[1].at(-1)).toBe('6.25');
  });

  it('of another learner counts for both', async () => {
    const marked = await mark({
      'a.json': three,
      'b.json': changed({}, {}, { name: 'Bo', learnerId: '9' }),
    });
    expect([totalsOf(marked).slice(1), marked.replays]).toEqual([['6.25', '6.25'], 1]);
  });
});

describe('a replay', () => {
  const until = 5 * 86_400_000;
  const { record } = three.work[0];

  it.each([
    ['without a saved state', undefined],
    ['with a saved state at their end', { ...record, mark: { ...record.mark, at: until } }],
  ])('leaves out five idle days %s', async (_, savedState) => {
    // An idle hour has more events.
    const marker = createMarker(descriptions, 100_000);
    const { table, code } = await mark(
      { 'a.json': changed({ until, record: savedState }) },
      'plan-v1',
      marker,
    );
    expect([table[1].at(-1), code]).toEqual(['6.25', 0]);
  });

  it('that reaches its limit of events leaves the claimed points as not verified', async () => {
    const marked = await mark({ 'a.json': three }, 'plan-v1', createMarker(descriptions, 100));
    expect([marked.table[1].at(-1), marked.code]).toEqual(['6.25, not verified', 1]);
    expect(marked.results[0]).toMatch(/5 of 8 points .*NOT VERIFIED/);
    expect(marked.errors).toEqual([expect.stringContaining('too many simulated events')]);
  });

  it('exposes edited points', async () => {
    const { grade } = stored('learner-one-v1').work[1].result;
    const marked = await mark({ 'a.json': changed({}, { grade, release: '9.0.0' }) });
    expect([marked.table[1].at(-1), marked.code]).toEqual(['6.25', 1]);
    expect(marked.errors[0]).toContain('Stored mark: 8. Replayed mark: 5.');
  });
});

it("finds hand-ins in the platforms' layouts, and lists every other file", async () => {
  const work = (name: string) => strToU8(JSON.stringify(changed({}, {}, { name, learnerId: '' })));
  const plan = strToU8(textOf('plan-v2.json'));
  const marked = await mark({
    'moodle.ZIP': zipSync({
      'Ada_11_assignsubmission_file/WORK.JSON': work('a'),
      'Ada_11_assignsubmission_file/plan.json': plan,
      '__MACOSX/Ada_11_assignsubmission_file/._WORK.JSON': strToU8('x'),
      'Bo_12_assignsubmission_file/photo.png': strToU8('x'),
    }),
    '2027004.zip': zipSync({ 'plan.json': plan }),
    'canvas/cy_LATE_13_567890_work-1.json': work('c'),
    'blackboard.zip': zipSync({
      'Week 1_di_attempt_2027-01-05-09-30-00.txt': strToU8('Name: Di'),
      'Week 1_di_attempt_2027-01-05-09-30-00_work.json.txt': work('d'),
    }),
    'Classroom/Week 1/work.json(1)': work('Ed'),
    '作业.zip': zipSync({
      '2027001-张三.zip': zipSync({
        '附件.zip': zipSync({ 作业: work('张三') }),
        'plan.json': plan,
      }),
      '2027002-李四.rar': strToU8('Rar!'),
      '2027003-王五.zip': strToU8('PK'),
    }),
  });
  expect(marked.table.slice(1).map(([name, , total]) => `${name} ${total}`)).toEqual(
    ['Ada', 'cy', 'di', 'Ed', '张三'].map((name) => `${name} 6.25`),
  );
  expect(marked.errors).toEqual([
    'left out as files of the system or the platform: *_attempt_*.txt, __MACOSX',
    expect.stringMatching(/^2027004.zip.plan.json is a course plan/),
    expect.stringMatching(/^moodle.ZIP.Ada.*plan.json is a course plan/),
    'moodle.ZIP/Bo_12_assignsubmission_file/photo.png is not a result',
    expect.stringMatching(/^作业.zip.2027001-张三.zip.plan.json is a course plan/),
    expect.stringMatching(/李四.rar is an archive, but not a zip/),
    expect.stringMatching(/王五.zip was not unpacked/),
  ]);
  expect(marked.code).toBe(1);
});
