import { expect, test } from 'vitest';
import { editionAfter, lessonInEdition, stepsOfEdition } from '../results/editions.ts';
import { findEditionProblem, newestEdition } from './step-editions.ts';

const lesson = newestEdition({
  steps: [
    { id: 'a' },
    { id: 'b', edition: 3 },
    { id: 'c', lastEdition: 3 },
    { id: 'd', edition: 2 },
  ],
});

test('each edition has its own steps, and the lesson those of the newest', () => {
  expect([1, 2, 3, 4, 5].map((each) => stepsOfEdition(lesson, each).join(''))).toEqual([
    'ac',
    'acd',
    'abcd',
    'abd',
    'abd',
  ]);
  expect(lesson.steps.map(({ id }) => id)).toEqual(['a', 'b', 'd']);
  expect(lessonInEdition(lessonInEdition(lesson, 1), 4)).toEqual(lesson);
});

test.each([
  ['', 4],
  ['aab', 4],
  ['abc', 3],
  ['ac', 2],
  ['ad', 4],
  ['c', 3],
  ['x', 4],
])('a session that began "%s" follows edition %i', (begun, edition) => {
  expect(editionAfter(lesson, begun.split(''))).toBe(edition);
});

test.each([
  [{ edition: 2, lastEdition: 1 }, /before its "edition"/],
  [{ lastEdition: 1 }, /at least one step without/],
  [{ lastEdition: 1e9 }, /at most 100 editions/],
])('a lesson whose only step has %j is refused', (keys, message) => {
  expect(findEditionProblem([{ id: 'a', ...keys }])).toMatch(message);
});
