import { expect, it } from 'vitest';
import { exams } from '../../../worker/for-lessons.ts';
import { topicsOf } from './exam-coverage.ts';
import { entry, learner } from './testing.ts';

const path = [
  entry('volumes', { bullets: ['A1.2', 'A1.3'] }),
  entry('classes', { bullets: ['A1.2', 'K2.4'] }),
];

it.each([
  [[], ['no-lesson', 'new', 'new']],
  [['classes'], ['no-lesson', 'started', 'new']],
  [['volumes'], ['no-lesson', 'started', 'covered']],
  [
    ['volumes', 'classes'],
    ['no-lesson', 'covered', 'covered'],
  ],
])('after %j, the storage topics of the CKA are %j', (finished, states) => {
  const storage = exams.CKA.find(({ id }) => id === 'storage')!;
  const topics = topicsOf(storage, path, learner(finished).isFinished);
  expect(topics.map(({ state }) => state)).toEqual(states);
});

it("the weights of each exam's domains add up to 100", () => {
  for (const domains of Object.values(exams)) {
    expect(domains.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
  }
});
