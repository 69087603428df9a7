/** Finds typed words that may be randomly generated names, addresses, ports or ids. */
import { suffixAlphabet } from '../../api/names.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { Ms } from '../../kernel/index.ts';

/** A typed word that may have been generated randomly. */
export interface TypedWord {
  readonly at: Ms;
  readonly word: string;
}

/** Matches a generated name, and captures its stem: `web-7f8c-` of `web-7f8c-x2k9p`. */
const generated = new RegExp(`^(.+-)[${suffixAlphabet}]{5}$`);
/** Matches the template hash at the end of a stem: `-7f8c9d6b5-`. */
const hash = new RegExp(`-[${suffixAlphabet}0-9]{6,10}-$`);

/** Returns the part before a generated suffix, or undefined if the word has none. */
export const stemOf = (word: string): string | undefined => generated.exec(word)?.[1];

/** Returns a stem without its template hash: `web-`. */
export const ownerOf = (stem: string): string => stem.replace(hash, '-');

export const isAddress = (word: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(word);

/** Whether a word is in the randomly assigned part of the node port range. */
export const isNodePort = (word: string): boolean =>
  /^\d{5}$/.test(word) && Number(word) > 30_085 && Number(word) < 32_768;

/** Whether a word is a container id, or the prefix that `crictl ps` shows. */
export const isContainerId = (word: string): boolean =>
  /^[\da-f]{12,64}$/.test(word) && /\d/.test(word);

/** Matches each name, address or number in a text. */
export const wordPattern = /[a-z\d](?:[a-z\d.-]*[a-z\d])?/gi;

/** Returns the distinct words of an input that may be generated values, in order. */
export function typedWords(input: Input): string[] {
  const text = textOf(input).replaceAll(tokenPattern, '');
  const words = text.match(wordPattern) ?? [];
  const isOfInterest = (word: string) =>
    stemOf(word) !== undefined || isAddress(word) || isNodePort(word) || isContainerId(word);
  return [...new Set(words)].filter(isOfInterest);
}

/** Matches a whole ServiceAccount token. */
export const tokenPattern = /eyJ[\w-]{10,200}\.eyJ[\w-]{10,4000}\.[\w-]{86}/g;

/** Whether an input has a token that the user copied from somewhere. */
export const hasToken = (input: Input): boolean => textOf(input).search(tokenPattern) >= 0;

/** Returns the typed text of an input. Files are skipped: manifests contain no generated values. */
function textOf(input: Input): string {
  switch (input.type) {
    case 'line':
      return input.text;
    case 'script':
      return `${input.script}\n${input.stdin ?? ''}`;
    case 'fault':
      return Object.values(input.fault).join(' ');
    case 'visit':
      return input.url;
    case 'api':
      return JSON.stringify(input.message);
    default:
      return '';
  }
}

/** Whether two words differ by one replaced, missing or extra letter. */
export function isTypo(one: string, other: string): boolean {
  if (one === other || Math.abs(one.length - other.length) > 1) return false;
  let start = 0;
  while (start < one.length && one[start] === other[start]) start += 1;
  let end = 0;
  const most = Math.min(one.length, other.length) - start;
  while (end < most && one.at(-1 - end) === other.at(-1 - end)) end += 1;
  return Math.max(one.length, other.length) - start - end <= 1;
}
