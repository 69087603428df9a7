/** Compares names and identifiers that people and platforms write in different ways. */
import { editDistance } from '../../lib/suggestions.ts';

/** Letters that Unicode does not split into a plain letter and an accent. */
const plainLetters = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' }),
);

/** Returns the words of a name, in lower case and without accents on Latin letters. */
export const wordsOf = (name: string): string[] =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[\u0300-\u036f'’\p{Cf}]/gu, '')
    .replaceAll(/[ßæœøłđı]/g, (letter) => plainLetters.get(letter) ?? letter)
    .normalize()
    .match(/[\p{L}\p{M}\p{N}]+/gu)
    ?.slice(0, 12) ?? [];

/** Returns a name without spaces, with the family name at either end. */
function formsOf(name: string): string[] {
  const words = wordsOf(name);
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
}

export function isSameName(a: string, b: string): boolean {
  const forms = formsOf(a);
  return formsOf(b).some((form) => forms.includes(form));
}

/** Returns how far apart two similar names are, from 0 to 1, or undefined if they are not similar. */
export function nameDistance(a: string, b: string): number | undefined {
  const [ours, theirs] = [wordsOf(a), wordsOf(b)];
  const joined = ours.join('').slice(0, 80);
  const spelling = Math.min(
    ...formsOf(b).map((form) => editDistance(joined, form) / Math.max(joined.length, form.length)),
  );
  // A name in Chinese characters has only two or three.
  if (spelling <= (/\p{sc=Han}/u.test(joined) ? 0.5 : 0.3)) return spelling;
  const shared = ours.filter((word) => word.length > 1 && theirs.includes(word)).length;
  const isPart = shared > 0 && shared === Math.min(ours.length, theirs.length);
  return isPart ? 0.3 : shared > 0 ? 0.8 : undefined;
}

/** Returns an identifier without the letter case, separators and leading zeros that get lost. */
export function plainId(id: string): string {
  const plain = id
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s#\p{Cf}]/gu, '');
  if (plain.includes('@')) return plain;
  // A spreadsheet may format a student number as 2,027,001 or 2027001.0.
  const whole = /^[\d.,]+$/.test(plain)
    ? plain.replace(/[.,]0{1,2}$/, '').replaceAll(/[.,]/g, '')
    : plain;
  return whole.replaceAll('-', '').replace(/^0+(?=\d+$)/, '');
}
