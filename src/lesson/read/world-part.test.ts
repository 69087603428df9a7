import { expect, it } from 'vitest';
import { latestRelease } from '../../lib/kubernetes/releases.ts';
import { isInLessonWorld, lessonWorldAt } from '../lesson-world.ts';
import { Problems } from './problems.ts';
import { readWorld, worldKeys } from './world-part.ts';
import { parseYamlFile } from './yaml-part.ts';

function read(yaml: string, name = 'ha') {
  const problems = new Problems();
  const fields = parseYamlFile('lesson.yaml', `{${yaml}}`, problems).fields([], worldKeys);
  return { world: readWorld(name, 1, fields), causes: problems.found.map(({ cause }) => cause) };
}

it.each([
  ['', 'ha', ['ha', 'ha@1.33.1'], ['ha@1.33.0', 'ha@1.34.3']],
  ['version: 1.34', 'ha@1.34.3', ['ha@1.34.0'], ['ha', 'bare@1.34.3', 'ha@1.34.99']],
  ['version: v1.34.1', 'ha@1.34.1', ['ha@1.34.1'], ['ha@1.34.3']],
  ['version: 1.34, earlierVersions: [1.33]', 'ha@1.34.3', ['ha'], ['ha@1.35.0']],
  ['version: 1.34, earlierVersions: [1.33.0]', 'ha@1.34.3', ['ha@1.33.0'], ['ha']],
  ['version: latest', `ha@${latestRelease.slice(1)}`, ['ha@1.36.0'], ['bare']],
])('{%s} starts %s, and accepts %j but not %j', (yaml, name, accepted, refused) => {
  const { world, causes } = read(yaml);
  expect([world.name, causes]).toEqual([name, []]);
  const counts = (each: string): boolean => isInLessonWorld({ world: each, seed: 1 }, world);
  expect([...accepted, ...refused].filter(counts)).toEqual(accepted);
  expect(isInLessonWorld({ world: name, seed: 2 }, world)).toBe(false);
});

it.each([
  ['version: 1.90', 'ha', 'does not simulate Kubernetes 1.90; available: 1.33, 1.34'],
  ['earlierVersions: [1.33.9]', 'ha', 'Kubernetes 1.33.9; available: 1.33.0, 1.33.1'],
  ['version: 1.34', 'ha@1.35', 'already names a version'],
])('reports {%s} for %s', (yaml, name, cause) => {
  expect(read(yaml, name).causes).toEqual([expect.stringContaining(cause)]);
});

it("opens a task on its paper's release only if it accepts that", () => {
  const { world } = read('version: 1.34, earlierVersions: [1.33]');
  expect(lessonWorldAt(world, 'v1.33.1')).toBe('ha');
  expect(lessonWorldAt(world, 'v1.35.0')).toBe('ha@1.34.3');
});
