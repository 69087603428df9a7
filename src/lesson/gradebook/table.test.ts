import { describe, expect, it } from 'vitest';
import type { CoursePlan } from '../plan/plan.ts';
import type { ListedLearner } from './learner.ts';
import { cellNotes, gradebookCsv } from './table-csv.ts';
import { keyOfSender, type Owner, rosterOf } from './table-learners.ts';
import { buildTable, type Override } from './table.ts';

const plan = {
  weeks: [
    {
      due: '2027-03-07',
      tasks: [
        { id: 'demo', kind: 'demo', lesson: 'demo', points: 0 },
        { id: 'a', kind: 'assignment', lesson: 'web-2', earlier: ['web'], points: 10 },
        { id: 'b', kind: 'lesson', lesson: 'helm', points: 0 },
      ],
    },
    { due: '2027-03-14', tasks: [{ id: 'c', kind: 'exam', exam: 'set', seed: 7, points: 30 }] },
  ],
  retired: [{ id: 'd', kind: 'lesson', lesson: 'old', points: 5 }],
} as CoursePlan;

const ada = { key: 'id:007', name: 'Ada Lovelace', id: '007', email: 'ada@school.example' };
const ming = { key: 'id:008', name: '王小明', id: '008' };

let count = 0;
function file(name: string, lesson: string, points: number, more = {}) {
  const { day = 1, seed, isReplayed = true, id, earlierScore } = more as Record<string, never>;
  const comparison = { isReplayed, counted: points, differences: [], conflictingGoals: [] };
  const score = { points, maxPoints: 4 };
  const mark = seed ? { exam: { ...score, comparison } } : { mark: { score, comparison } };
  const path = `${++count}.json`;
  const at = `2027-03-${String(day).padStart(2, '0')}T12:00:00Z`;
  const row = { file: path, lesson, at, ...mark } as never;
  return { id: path, sender: { name, id, path }, seed, earlierScore, row };
}

function tableOf(
  files: ReturnType<typeof file>[],
  {
    list = [ada, ming] as ListedLearner[],
    owners = [] as Owner[],
    overrides = [] as Override[],
    hasPlan = true,
  } = {},
) {
  const roster = rosterOf(
    files,
    list,
    owners,
    overrides.map(({ learner }) => learner),
  );
  const times = { dayOf: (at: string) => at.slice(0, 10), today: '2027-03-10' };
  const input = { roster, files, overrides, titleOf: (id: string) => id.toUpperCase(), ...times };
  return { roster, ...buildTable({ ...input, plan: hasPlan ? plan : undefined }) };
}

const firstCell = (...given: Parameters<typeof tableOf>) => tableOf(...given).rows[0].cells[0];

describe('the mark of a cell', () => {
  it('is the best result of any version, scaled to the points of the plan', () => {
    const files = [file(ada.name, 'web', 3), file(ada.name, 'web-2', 1, { day: 2 })];
    expect(firstCell(files)).toMatchObject({ points: 7.5, state: 'verified', isLate: false });
  });

  it('is late only if no equal result was on time', () => {
    const [onTime, late] = [7, 8].map((day) => file(ada.name, 'web', 3, { day }));
    expect([[late], [late, onTime]].map((files) => firstCell(files).isLate)).toEqual([true, false]);
  });

  it('is not late while the equal result that was on time waits for its replay', () => {
    const onTime = file(ada.name, 'web', 3, { day: 7, isReplayed: false });
    expect(firstCell([onTime, file(ada.name, 'web-2', 3, { day: 8 })]).isLate).toBe(false);
  });

  it('is late if more was earned after the due date, and never without points', () => {
    const work = (points: number, day: number) => file(ada.name, 'web', points, { day });
    const cells = [[work(2, 7), work(3, 8)], [work(0, 8)]].map((files) => firstCell(files));
    expect(cells.map(({ isLate }) => isLate)).toEqual([true, false]);
  });

  it('is not verified while a higher claim waits, and an earlier replay replaces that claim', () => {
    const claim = (more = {}) => file(ada.name, 'web', 4, { isReplayed: false, ...more });
    const verified = file(ada.name, 'web', 2);
    expect(firstCell([verified, claim()])).toMatchObject({ points: 10, state: 'unverified' });
    const earlierScore = { points: 1, maxPoints: 4 };
    expect(firstCell([verified, claim({ earlierScore })])).toMatchObject({
      points: 5,
      state: 'verified',
    });
  });

  it('is the first attempt at an exam, and never one with another seed', () => {
    const attempts = [
      file(ada.name, 'set', 4, { seed: 7, day: 5 }),
      file(ada.name, 'set', 1, { seed: 7, day: 4 }),
      file(ada.name, 'set', 3, { seed: 8, day: 3 }),
    ];
    expect(tableOf(attempts).rows[0].total).toBe(7.5);
  });

  it("keeps the teacher's mark when a class list and a plan are added later", () => {
    const files = [file(ada.name, 'web', 1)];
    const { rows, columns } = tableOf(files, { list: [], hasPlan: false });
    const { id: column, work } = columns[0];
    const override = { learner: rows[0].learner, column, work, points: 2, maxPoints: 4, note: '' };
    expect(firstCell(files, { overrides: [override] })).toMatchObject({
      points: 5,
      state: 'overridden',
    });
  });
});

describe('a mark by hand stays in the table and the CSV file', () => {
  const mark = (column: string, lesson: string, more = {}): Override => ({
    ...{ learner: ada, column, work: { lesson }, points: 3, maxPoints: 5, note: 'seen' },
    ...more,
  });
  const shown = (...given: Parameters<typeof tableOf>) => {
    const table = tableOf(...given);
    expect(gradebookCsv(table)).toContain('set by the teacher, seen');
    return table.rows.flatMap(({ learner, cells, total }) =>
      cells.flatMap(({ override, column, points }) =>
        override ? [[learner.name, column.id, points, total]] : [],
      ),
    );
  };

  it.each([
    ['was removed', mark('d', 'old'), ['d', 3, 0]],
    ['is in no plan', mark('x', 'gone'), ['work:gone', 3, 0]],
    ['has become a demo', mark('demo', 'demo'), ['work:demo', 3, 0]],
    ['has the id of another task of this plan', mark('a', 'gone'), ['work:gone', 3, 0]],
    ['was reworded', mark('a', 'web'), ['a', 6, 6]],
    ['has no full mark', mark('b', 'helm', { maxPoints: 0 }), ['b', 3, 0]],
  ])('if its task %s', (_, override, cell) => {
    expect(shown([], { overrides: [override] })).toEqual([[ada.name, ...cell]]);
  });

  it.each([[[ming]], [[]]])('if the class list loses its learner (case %#)', (list) => {
    expect(shown([], { list, overrides: [mark('a', 'web')] })).toEqual([[ada.name, 'a', 6, 6]]);
  });

  it('if its sender is identified later', () => {
    const files = [file('Ada Lovelase', 'web', 1)];
    const overrides = [mark('a', 'web', { learner: tableOf(files).rows[2].learner })];
    const owners = [{ of: keyOfSender(files[0].sender), learner: ada }];
    expect(shown(files, { owners, overrides })).toEqual([[ada.name, 'a', 6, 6]]);
  });
});

it("a cell's notes name a watched solution and the review's verdict", () => {
  const work = file(ada.name, 'web', 4);
  const help = { used: [{ step: 'task', help: { show: 1 } }] };
  Object.assign(work.row['mark'], { help, review: { verdict: 'not-lasting' } });
  expect(cellNotes(firstCell([work]))).toEqual(['watched the solution', 'review: does not last']);
});

describe('the rows', () => {
  it('keep an unclear sender apart until the teacher answers, also after the list is replaced', () => {
    const files = [file('Ada Lovelase', 'web', 4)];
    const asked = tableOf(files);
    expect(asked.rows.map(({ total }) => total)).toEqual([0, 0, 10]);
    expect(asked.roster.questions).toMatchObject([{ match: { candidates: [ada.key] } }]);
    const owners = [{ of: keyOfSender(files[0].sender), learner: ada }];
    const answered = tableOf(files, { owners, list: [ming, { key: 'new', name: ada.name }] });
    expect(answered.rows.map(({ total }) => total)).toEqual([0, 10]);
    expect(answered.roster.questions).toEqual([]);
  });

  it('separate two senders of one name by the numbers in their folders', () => {
    const list = ['2027001', '2027002'].map((id) => ({ key: id, name: '张伟', id }));
    const files = list.map(({ id }, i) => ({
      ...file('张伟', 'web', i + 1),
      sender: { name: '张伟', id: undefined, path: `${id}-张伟.zip/work.json` },
    }));
    expect(tableOf(files, { list }).rows.map(({ total }) => total)).toEqual([2.5, 5]);
  });

  it('without a list join equal names, unless their numbers differ', () => {
    const files = [
      ...[file('Bo', 'web', 1, { id: '1' }), file(' bo ', 'helm', 1)],
      ...[file('Li', 'web', 1, { id: '2' }), file('Li', 'web', 2, { id: '3' })],
    ];
    const { rows } = tableOf(files, { list: [], hasPlan: false });
    expect(rows.map(({ learner, total }) => [learner.id, total]).toSorted()).toEqual([
      ['1', 2],
      ['2', 1],
      ['3', 2],
    ]);
  });
});

it('the CSV file has every learner, and totals of only the required tasks', () => {
  const files = [
    file(ada.name, 'web', 3, { day: 9, isReplayed: false }),
    ...['helm', 'old'].map((lesson) => file(ada.name, lesson, 4)),
    file('=1+1', 'other', 2),
  ];
  expect(gradebookCsv(tableOf(files)).split('\r\n')).toEqual([
    '\ufeff"Name","Student number","Email","WEB-2 (of 10)","HELM (of 4), not in the total","SET (of 30)","OLD (of 5), not in the total","OTHER (of 4), not in the total","Total (of 40)","Percent","All marks verified","Notes"',
    '"Ada Lovelace","007","ada@school.example",7.5,4,,5,,7.5,18.8,"no","WEB-2: not verified, late"',
    '"王小明","008",,,,,,,0,0,,"no file handed in"',
    `"'=1+1",,,,,,,2,0,0,"yes","not in the class list | missing: WEB-2"`,
    '',
  ]);
});
