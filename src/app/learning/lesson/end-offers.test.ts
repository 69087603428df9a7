import { expect, test } from 'vitest';
import { endOffers } from './end-offers.ts';

const ids = ['a', 'b', 'c', 'd', 'e'];
const newcomer = {
  finished: ['a'],
  course: ids.map((id) => ({ id })),
  hasReviewed: false,
  hasSeenStorageAdvice: false,
  hasStorageProblem: false,
};

test.each([
  ['the first lesson', {}, []],
  ['only the last lesson of a course', { finished: ['e'] }, []],
  ['the fourth lesson', { finished: ids.slice(0, 4) }, ['storage']],
  ['a course', { finished: ids, hasSeenStorageAdvice: true }, ['certificate', 'review']],
  ['an assignment', { course: undefined }, ['certificate']],
  ['a lesson, for a user of the review', { hasReviewed: true }, ['review']],
  ['unsaved work', { hasStorageProblem: true, hasSeenStorageAdvice: true }, ['storage']],
])('the offers after %s', (_, situation, offers) => {
  expect(endOffers({ ...newcomer, ...situation })).toEqual(offers);
});
