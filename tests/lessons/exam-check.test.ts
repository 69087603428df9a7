/** The reader of exams, and the gates that prove a task's scoring. */
import { describe, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { checkExam } from '../../src/lesson/exam/check/check-exam.ts';
import { checkTask } from '../../src/lesson/exam/check/check-task.ts';
import { readExam, readExamEntry, valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { scoreExam } from '../../src/lesson/exam/score.ts';

const lessons = readerOf('lessons');
const drill = `
minutes: 1
lesson: configmaps
world: one-node
vary: {name: [app, shop, blog], count: {from: 2, to: 4}}
wait: 6s
title: {en: Settings, zh: 设置}
text: {en: 'Create \`__name__\` with __count__.', zh: '创建 \`__name__\`，值为 __count__。'}
explanation: {en: So., zh: 如此。}
goals:
  - {id: map, points: 2, assert: {kind: ConfigMap, metadata: {name: __name__}}, en: Map, zh: 映射}
  - {id: value, points: 1, needs: [map], run: kubectl get cm -o yaml, prints: 'size: "__count__"', en: Value, zh: 值}
solutions:
  short: [kubectl create cm __name__ --from-literal=size=__count__]
  long: [kubectl create configmap __name__ --from-literal size=__count__]
wrong:
  other-name: {points: 0, run: [kubectl create cm other --from-literal=size=__count__]}
undo: [kubectl delete cm __name__]
`;
const withFile = (file, text) => (path) => (path === file ? Buffer.from(text) : lessons(path));
const name = { set: 'drill', id: 'settings' };
const changed = (from, to) => withFile('practice/drills/settings.yaml', drill.replace(from, to));
const findings = (read, isBrief = true) =>
  checkTask(read, name, { seeds: 0, isBrief }).problems.map(
    ({ gate = 'G1', cause }) => `${gate} ${cause}`,
  );

describe('lesson check of a task', () => {
  it.each([
    ['an unknown variable', 'with __count__', 'with __size__', /G1 __size__ is not under "vary"/],
    ['an unused variable', 'vary: {', 'vary: {a: [b, c], ', /G1 __a__ is not used/],
    ['an unknown lesson', 'configmaps', 'nothing', /G1 "nothing" is not the id of a lesson/],
    ['an unknown guard', 'needs: [map]', 'needs: [value]', /G1 "value" is not a goal above/],
    ['a solution named undo', 'long:', 'undo:', /G1 the name "undo" is reserved/],
    ['an attempt named nothing', 'other-name:', 'nothing:', /G1 the name "nothing" is reserved/],
    ['a name used twice', 'other-name:', 'long:', /G1 "long" is also the name of a solution/],
    ['texts that differ', '创建 `__name__`', '创建它', /G7 `\w+` is in only one language/],
    ['a single solution', /  long:.*\n/, '', /G3 a task needs two different solutions/],
    ['a setup that fails', 'wait: 6s', 'run: [cat /nothing]', /G1 .* the setup fails.*\/nothing/],
    ['points for nothing', 'points: 2, assert', 'points: 2, error', /G2 .* 2 points instead of 0/],
    ['a solution that fails', '=size=__count__]', '=size=9]', /G3 .*"short" earns 2 points/],
    ['points that stay', 'delete cm __name__', 'get cm', /G4 .*"undo" earns 3 points/],
  ])('reports %s', (_, from, to, finding) => {
    expect(findings(changed(from, to))).toEqual([expect.stringMatching(finding)]);
  });

  it('reports a wrong attempt with other points than stated', () => {
    expect(findings(changed('{points: 0', '{points: 1'), false)).toEqual([
      expect.stringMatching(/G5 .*"other-name" earns 0 points instead of 1.*value needs map/),
    ]);
  });
});

it('a seed chooses each of the values, and always the same', () => {
  const solutionOf = (seed) =>
    valueOf(readTask(changed('', ''), { ...name, seed })).solutions[0].actions[0].command;
  const commands = Array.from({ length: 60 }, (_, seed) => solutionOf(seed));
  expect(new Set(commands).size).toBe(9);
  expect(solutionOf(59)).toBe(commands[59]);
});

it('lesson check reports an exam whose points differ from the weights', () => {
  const file = 'practice/exams/cka-1.yaml';
  const text = Buffer.from(lessons(file)).toString().replace('  - allow-one-client\n', '');
  expect(checkExam(withFile(file, text), 'cka-1').problems.map(({ cause }) => cause)).toEqual([
    'services-and-networking has 14 points, not 20',
  ]);
});

it.each([
  ['ckad-2', 'services-and-networking'],
  ['cka-3', 'troubleshooting'],
])('in %s, a task of two certifications counts for %s', (id, domain) => {
  const scores = { 'publish-a-silent-service': { points: 6, goals: [] } };
  const { domains } = scoreExam(valueOf(readExam(lessons, id, 1)), scores, {});
  expect(domains.filter(({ points }) => points > 0)).toMatchObject([{ id: domain, points: 6 }]);
  expect(checkExam(lessons, id).problems).toEqual([]);
});

it('the note of cka-3 counts the tasks that it shares', () => {
  const entryOf = (id) => valueOf(readExamEntry(lessons, id));
  const others = ['cka-1', 'cka-2', 'ckad-1', 'ckad-2'].flatMap((id) => entryOf(id).taskIds);
  const { taskIds, note } = entryOf('cka-3');
  const shared = taskIds.filter((id) => others.includes(id));
  expect(note.en).toContain(`${shared.length} of its ${taskIds.length} tasks`);
});

describe('the KCNA exam', () => {
  const [first, second] = [1, 2].map((seed) => valueOf(readExam(lessons, 'kcna', seed)));
  const scoreWith = (right) =>
    scoreExam(
      first,
      {},
      Object.fromEntries(first.questions.map(({ id }, i) => [id, +(i >= right)])),
    );

  it('draws 60 questions by domain weight, and others for another seed', () => {
    expect(scoreWith(60).domains.map(({ points }) => points)).toEqual([26, 17, 10, 7]);
    const ids = new Set([...first.questions, ...second.questions].map(({ id }) => id));
    expect(ids.size).toBeGreaterThan(90);
  });

  it('shows the right option in every place', () => {
    const places = first.questions.map(({ options }) => options.findIndex(({ id }) => id === 0));
    expect(new Set(places).size).toBe(4);
  });

  it('is passed with 45 right answers, but not with 44', () => {
    expect(scoreWith(45)).toMatchObject({ percent: 75, isPassed: true });
    expect(scoreWith(44)).toMatchObject({ percent: 73, isPassed: false });
  });
});
