import { expect, test } from 'vitest';
import { bytesOf } from '../../kernel/bytes.ts';
import { readLesson } from '../read/index.ts';

test.each([
  ['isReady(deploy["api"])', 'Repair `api`.', '', 'picture'],
  ['isReady(deploy["api"])', 'One Deployment fails rapidly. Repair it.', '', 'nodes'],
  ['isReady(deploy["api"])', 'Repair it.', 'diagnosis: automatic', 'picture'],
  ['isReady(deploy["api"])', 'Repair it.', 'subject: {of: deploy/api}', 'picture'],
  ['!("web-2" in po)', 'Delete the `web` Pod that logs errors.', '', 'nodes'],
  ['isReady(odd)', 'Repair the odd Pod.', '', 'nodes'],
  ['isReady(odd)', 'Repair `{odd}`.', '', 'picture'],
])('a last task with the goal %s, the text %j and %j shows %s', (goal, task, keys, show) => {
  const files: Record<string, string> = {
    'find/lesson.yaml': `format: 1
id: find
minutes: 1
world: {name: three-nodes, seed: 1}
setup: {}
names: {odd: 'pods.filter(p, "odd" in p.metadata.labels)'}
steps: [{id: task, goals: [{id: fixed, cel: '${goal}'}], ${keys}}]
solutions: {first: {task: [ls]}}`,
    'find/en.md': `# Find\n\nAbout.\n\n## step task\n\n${task}\n\n### goal fixed\n\nAll is well\n\n### done\n\nDone.\n\n## end\n\nBye.\n`,
  };
  const { value, problems } = readLesson(
    (path) => (files[path] ? bytesOf(files[path]) : undefined),
    'find',
  );
  expect(problems).toEqual([]);
  expect(value?.lesson.steps[0]?.subject?.show).toBe(show);
});
