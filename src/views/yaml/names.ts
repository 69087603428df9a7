/** Finds the name that was probably meant. */
import { editDistance } from '../../lib/suggestions.ts';
import type { YamlCause } from './problem.ts';

const sortedLetters = (word: string): string => word.split('').toSorted().join('');

/** Returns the only name that is nearest to a word, if it is near enough to be a typing error. */
export function nearestName(word: string, names: Iterable<string>): string | undefined {
  const typed = word.toLowerCase();
  const limit = typed.length < 3 ? 0 : typed.length < 8 ? 1 : 2;
  const [first, second] = [...new Set(names)]
    .filter((name) => Math.abs(name.length - typed.length) <= limit)
    .map((name) => {
      const distance = editDistance(typed, name.toLowerCase());
      const isSwap = distance === 2 && sortedLetters(typed) === sortedLetters(name.toLowerCase());
      return { name, distance: isSwap ? 1 : distance };
    })
    .filter(({ distance }) => distance <= limit)
    .toSorted((a, b) => a.distance - b.distance);
  return first?.distance === second?.distance ? undefined : first?.name;
}

export const misspelling = (found: string, wanted: string): YamlCause => ({
  key: found.toLowerCase() === wanted.toLowerCase() ? 'wrongCase' : 'misspelt',
  found,
  wanted,
});
