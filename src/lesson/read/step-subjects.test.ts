import { expect, it } from 'vitest';
import { readLessonFile } from './lesson-file.ts';
import { type Problem, Problems } from './problems.ts';

/** Reads a lesson of one step, with more keys for the lesson (line 1) and the step (line 2). */
function read(
  lessonKeys: string,
  stepKeys: string,
  solution = 'ls',
): { pane: string | undefined; problems: readonly Problem[] } {
  const text = `${lessonKeys}
steps: [{id: look, goals: [{id: done, cel: 'true'}], ${stepKeys}}]
format: 1
id: panes
kind: demo
minutes: 1
world: {name: three-nodes, seed: 1}
setup: {until: 'true'}
solutions: {first: {look: [${solution}]}}`;
  const problems = new Problems();
  const { lesson } = readLessonFile('lesson.yaml', text, () => '', problems);
  return { pane: lesson.steps[0]?.subject?.show, problems: problems.found };
}

const diagram = 'diagram: {show: statechart, of: pod/web}';
const visit = "{visit: 'http://worker-1'}";

it.each([
  ['', '', 'ls', 'nodes'],
  ['', '', '{wait: 5s}', 'nodes'],
  ['', diagram, visit, 'diagram'],
  ['', '', `{wait: 5s}, ${visit}`, 'browser'],
  ['', '', `ls, ${visit}`, 'nodes'],
  ['pane: application', diagram, 'ls', 'application'],
  ['pane: diagram', 'pane: browser', 'ls', 'browser'],
])('the lesson %j with the step %j, solved by %j, opens %s', (lesson, step, solution, pane) => {
  expect(read(lesson, step, solution)).toEqual({ pane, problems: [] });
});

const noDiagram = 'step "look" has no diagram to show: give it "diagram", or another "pane"';

it.each([
  ['', 'pane: node', 2, 'unknown pane "node" (did you mean "nodes"?)'],
  ['pane: editor', '', 1, 'unknown pane "editor"; available: nodes, application, diagram, browser'],
  ['', 'pane: diagram', 2, noDiagram],
  ['pane: diagram', '', 1, noDiagram],
])('the lesson %j with the step %j is reported on line %i', (lesson, step, line, cause) => {
  expect(read(lesson, step).problems).toMatchObject([{ line, cause }]);
});

it('takes only names in "reveal"', () => {
  expect(read('', 'reveal: [coredns, kube-dns]').problems).toEqual([]);
  expect(read('', 'reveal: [deploy/coredns]').problems).toMatchObject([{ line: 2 }]);
});
