/** Finds the name that a misspelt word probably means. */
import { editDistance } from '../../lib/suggestions.ts';

const normalize = (name: string): string => name.toLowerCase().replaceAll(/[-_]/g, '');
const withoutDigits = (name: string): string => name.replaceAll(/\d+/g, '');

/** Whether two words differ only in the order of two neighbouring letters. */
function isSwap(a: string, b: string): boolean {
  const at = a.split('').findIndex((letter, index) => letter !== b[index]);
  return at >= 0 && a.slice(0, at) + a.charAt(at + 1) + a.charAt(at) + a.slice(at + 2) === b;
}

/** Returns how unlikely it is that `typed` is a typo of `name`; Infinity if it is another word. */
function cost(typed: string, name: string): number {
  if (typed.toLowerCase() === name.toLowerCase()) return 0;
  const [a, b] = [normalize(typed), normalize(name)];
  if (a === b) return a === '' ? Infinity : 0.25;
  // `web-1` and `web-2` are two names, and so are `team-a` and `team-b`.
  if (Math.abs(a.length - b.length) > 2 || withoutDigits(a) === withoutDigits(b)) return Infinity;
  if (typed.replace(/-\w$/, '') === name.replace(/-\w$/, '')) return Infinity;
  if (isSwap(a, b)) return 0.5;
  const length = Math.max(a.length, b.length);
  if (length < 3 || (length < 5 && a[0] !== b[0])) return Infinity;
  const distance = editDistance(a, b);
  if (distance > (length >= 7 && a[0] === b[0] ? 2 : 1)) return Infinity;
  // A letter is more often left out than added, and more often added than replaced.
  if (a.length === b.length) return distance + 0.2;
  return a.length < b.length ? distance : distance + 0.1;
}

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

/** Returns the element of a list that has exactly one. */
export const only = <T>(list: readonly T[]): T | undefined =>
  list.length === 1 ? list[0] : undefined;
