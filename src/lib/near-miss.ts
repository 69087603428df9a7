/** Finds the name that a misspelt word probably means. Simulated programs have their own rules. */
import { editDistance, hasSwappedLetters } from './suggestions.ts';

/** Longer texts are no names, and take too long to compare. */
const maxLength = 100;

const normalize = (name: string): string => name.toLowerCase().replaceAll(/[-_]|(?<=\D)\./g, '');
const withoutDigits = (name: string): string => name.replaceAll(/\d+/g, '');
const withoutSuffix = (name: string): string => name.replace(/-\w(?=(\.\w+)?$)/, '');

/** Returns how unlikely it is that `typed` is a typo of `name`; Infinity if it is another word. */
function cost(typed: string, name: string): number {
  if (typed.toLowerCase() === name.toLowerCase()) return 0;
  if (typed.length > maxLength) return Infinity;
  const [a, b] = [normalize(typed), normalize(name)];
  if (a === b) return a === '' ? Infinity : 0.25;
  // `web-1` and `web-2` are two names, and so are `team-a` and `team-b`.
  if (Math.abs(a.length - b.length) > 2 || withoutDigits(a) === withoutDigits(b)) return Infinity;
  if (withoutSuffix(typed) === withoutSuffix(name)) return Infinity;
  if (hasSwappedLetters(a, b)) return 0.5;
  const length = Math.max(a.length, b.length);
  if (length < 3 || (length < 5 && a[0] !== b[0])) return Infinity;
  const distance = editDistance(a, b);
  if (distance > (length >= 7 && a[0] === b[0] ? 2 : 1)) return Infinity;
  // A letter is more often left out than added, and more often added than replaced.
  if (a.length === b.length) return distance + 0.2;
  return a.length < b.length ? distance : distance + 0.1;
}

/** Whether a word is a name, or a typo of it. */
export const mayMean = (typed: string, name: string): boolean => cost(typed, name) < Infinity;

/**
 * Returns the one name that is closest to a word, unless the word is itself a name.
 * @param isStrict accepts only another case, two swapped letters, or one wrong letter in a long name.
 */
export function nearMiss(
  typed: string,
  names: Iterable<string>,
  isStrict = false,
): string | undefined {
  const all = new Set(names);
  if (all.has(typed)) return undefined;
  const strictLimit = typed.length >= 5 ? 2 : 1;
  const [best, second] = [...all]
    .map((name) => ({ name, cost: cost(typed, name) }))
    .filter((each) => each.cost < (isStrict ? strictLimit : Infinity))
    .sort((a, b) => a.cost - b.cost);
  if (second !== undefined && (isStrict || second.cost === best?.cost)) return undefined;
  return best?.name;
}
