import { expect, it } from 'vitest';
import { challengeOfTheDay, randomChallenge } from './challenge-picks.ts';

const all = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ id }));
const never = (): boolean => false;

it('the challenge of the day repeats only after all others, and is the same all day', () => {
  // Day 20,440 since 1970 is where a round of five begins.
  const days = Array.from({ length: 10 }, (_, i) => new Date(2025, 11, 18 + i, i, 30));
  const ids = days.map((day) => challengeOfTheDay(all, day)?.id);
  expect(ids.slice(0, 5).toSorted()).toEqual(['a', 'b', 'c', 'd', 'e']);
  expect(ids.slice(5).toSorted()).toEqual(['a', 'b', 'c', 'd', 'e']);
  expect(ids.slice(5)).not.toEqual(ids.slice(0, 5));
  expect(challengeOfTheDay(all, new Date(2025, 11, 18, 23, 59))?.id).toBe(ids[0]);
});

it('Surprise me picks an unsolved challenge, not the current one', () => {
  const isSolved = (id: string): boolean => id !== 'b' && id !== 'd';
  expect(randomChallenge(all, isSolved, undefined, 0.9)?.id).toBe('d');
  expect(randomChallenge(all, isSolved, 'd', 0.9)?.id).toBe('b');
  expect(randomChallenge(all, () => true, 'e', 0.99)?.id).toBe('d');
  expect(randomChallenge(all, never, undefined, 0)?.id).toBe('a');
});
