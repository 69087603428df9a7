/** Quotas and style fail what is built in, and only warn an author. */
import { expect, it } from 'vitest';
import { checkById } from '../../src/lesson/check/check-by-id.ts';
import { createPack, readPack } from '../../src/lesson/pack.ts';
import { allGates, quickGates } from './check-options.ts';

const goal = 'id: made, assert: {kind: ConfigMap, metadata: {name: web}}';
const solution = '[kubectl create configmap web]';
const lesson = `format: 1
minutes: 1
world: {name: three-nodes, seed: 1}
setup: {}
steps: [{id: make, wait: 2s, goals: [{${goal}}]}]
solutions: {only: {make: ${solution}}}`;
const text = `# Title\n\nSummary.\n\n## step make\n\n${'Create `web`. '.repeat(70)}\n\n### goal made\n\nMade\n`;
const files: Record<string, string> = {
  'courses/ours.yaml': '{builtIn: true, lessons: [lesson], demos: [demo]}',
  'lesson/lesson.yaml': `id: lesson\n${lesson}`,
  'lesson/en.md': text,
  'demo/lesson.yaml': `id: demo\nkind: demo\n${lesson}`,
  'demo/en.md': text,
  'challenges/challenge.yaml': `minutes: 1
title: {en: Title}
complaint: {en: Create web.}
symptom: 'true'
wait: 2s
goals: [{${goal}, en: Made}]
hints: [{en: Look.}]
mended: {en: Done.}
repairs: [${solution}]`,
  'practice/drills/web.yaml': `minutes: 1
lesson: lesson
title: {en: Title, zh: 标题}
text: {en: Create web., zh: 创建它。}
explanation: {en: So., zh: 如此。}
goals: [{${goal}, points: 1, en: Made, zh: 已创建}]
solutions: {only: ${solution}}`,
};
const readerWith = (actions: string) => (path: string) =>
  path in files ? Buffer.from(files[path].replace(solution, actions)) : undefined;
const read = readerWith(solution);

it.each([
  ['lesson', ['## end', '### done', '2 solutions', '3 rejects', 'before the first action']],
  ['demo', ['## end', '### notes', '### done', 'before the first action']],
  ['challenge', ['3 hints', '2 rejects']],
  ['drills/web', ['vary', 'undo', 'two different solutions', 'wrong attempts']],
])('a minimal %s fails only if it is built in', { timeout: 120_000 }, (id, causes) => {
  const { problems, warnings } = checkById(read, [], id, allGates);
  expect(problems).toEqual([]);
  expect(warnings).toMatchObject(causes.map((each) => ({ cause: expect.stringContaining(each) })));
  expect(checkById(read, ['ours'], id, quickGates).problems).toEqual(
    expect.arrayContaining(warnings),
  );
});

it('still plays a lesson with warnings, and fails it if it cannot be solved', () => {
  const { problems } = checkById(readerWith('[ls]'), [], 'lesson', quickGates);
  expect(problems).toMatchObject([{ cause: expect.stringContaining('does not solve') }]);
}, 60_000);

it('packs and opens lessons with warnings', () => {
  const pack = createPack(read, ['lesson', 'demo', 'challenge']);
  expect(readPack(JSON.stringify(pack))).toHaveProperty('lessons.length', 3);
});
