/** Lesson prerequisites, step restrictions and sandboxes. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { coverageOf } from '../../src/cli/lesson/author/coverage.ts';
import { checkLesson } from '../../src/lesson/check/check.ts';
import { contentsOf, readerOf } from '../../src/cli/lesson/folder.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { type ReadFile, readCourse } from '../../src/lesson/read/index.ts';
import { quickGates } from './check-options.ts';

/** Returns a reader for the shipped lessons, with part of one lesson replaced. */
const changed =
  (id: string, old: string, by: string): ReadFile =>
  (path) => {
    const bytes = readerOf('lessons')(path);
    if (bytes === undefined || !path.startsWith(`${id}/`)) return bytes;
    return bytesOf(new TextDecoder().decode(bytes).replace(old, by));
  };

it('lessons/COVERAGE.md is what `lesson coverage` prints', () => {
  expect(readFileSync('lessons/COVERAGE.md', 'utf8')).toBe(
    coverageOf('lessons', contentsOf('lessons')),
  );
});

it('a course is invalid if a lesson comes before its prerequisite', () => {
  const read = changed('one-too-many', '[a-pod-drifts-away]', '[cut-off]');
  expect(readCourse(read, 'a-cluster-that-heals-itself').problems).toMatchObject([
    { cause: '"one-too-many" requires "cut-off", which comes after it' },
  ]);
});

it.each([
  ['one-too-many', '[a-pod-drifts-away]', '[nowhere]', '"nowhere" is not the id of another lesson'],
  [
    'one-too-many',
    'CKA: [workloads',
    'CKA: [workload',
    '(did you mean "workloads-and-scheduling"?)',
  ],
  ['one-too-many', 'kubectl edit pod', 'kubectl scale', 'does not allow `kubectl scale`'],
  ['one-too-many', 'kubectl edit pod', 'kubectl edt', 'unknown command "edt"'],
  ['one-too-many', 'cue: taken-in,', 'cue: taken-in, depth: 2,', 'depth must be'],
  [
    'one-goes-one-comes',
    "where, when: '",
    "where, when: 'false && ",
    'this cue is never triggered',
  ],
  [
    'one-too-many',
    '    camera:',
    '    diagram: {show: config, of: svc/web}\n    camera:',
    'the diagram config cannot show "svc/web"',
  ],
  [
    'one-goes-one-comes',
    '    camera:',
    '    diagram: {show: statechart, of: deploy/wbe}\n    camera:',
    '"deploy/wbe" never exists in this step',
  ],
  [
    'one-too-many',
    '    camera:',
    '    diagram: {show: statechart, of: controller/replicaset}\n    camera:',
    'the controller "replicaset" has no statechart',
  ],
  ['a-small-shop', 'minutes:', 'solutions: {}\nminutes:', 'a sandbox cannot have "solutions"'],
  ['a-small-shop', '--tail', '--tale', 'unknown flag: --tale'],
])('in %s, replacing %j with %j is reported', (id, old, by, cause) => {
  expect(checkLesson(changed(id, old, by), id, quickGates).problems[0]?.cause).toContain(cause);
});
