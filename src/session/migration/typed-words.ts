/** Words of what was typed that may be a name, an address or a port which chance once chose. */
import { suffixAlphabet } from '../../api/names.ts';
import type { Input } from '../../world/inputs/input.ts';

/** `web-7f8c-` and `x2k9p`. */
const generated = new RegExp(`^(.+-)[${suffixAlphabet}]{5}$`);
/** What a template's hash looks like in a name: `7f8c9d6b5-`. */
const hash = new RegExp(`-[${suffixAlphabet}0-9]{6,10}-$`);

/** What comes before a generated suffix; undefined when the word has none. */
export const stemOf = (word: string): string | undefined => generated.exec(word)?.[1];

/** The stem without its template's hash: `web-`. */
export const ownerOf = (stem: string): string => stem.replace(hash, '-');

export const isAddress = (word: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(word);

/** A number out of the part of the node ports that is given by chance. */
export const isNodePort = (word: string): boolean =>
  /^\d{5}$/.test(word) && Number(word) > 30_085 && Number(word) < 32_768;

/** A container's id, or as much of it as `crictl ps` shows. */
export const isContainerId = (word: string): boolean =>
  /^[\da-f]{12,64}$/.test(word) && /\d/.test(word);

/** Each once, in their order. */
export function typedWords(input: Input): string[] {
  const words = textOf(input).match(/[a-z\d](?:[a-z\d.-]*[a-z\d])?/gi) ?? [];
  const isOfInterest = (word: string) =>
    stemOf(word) !== undefined || isAddress(word) || isNodePort(word) || isContainerId(word);
  return [...new Set(words)].filter(isOfInterest);
}

/** What a manifest says is no choice of chance: files are left aside. */
function textOf(input: Input): string {
  switch (input.type) {
    case 'line':
      return input.text;
    case 'script':
      return `${input.script}\n${input.stdin ?? ''}`;
    case 'fault':
      return Object.values(input.fault).join(' ');
    case 'api':
      return JSON.stringify(input.message);
    default:
      return '';
  }
}

/** Whether one is the other with one letter typed wrong, left out or too many. */
export function isTypo(one: string, other: string): boolean {
  if (one === other || Math.abs(one.length - other.length) > 1) return false;
  let start = 0;
  while (start < one.length && one[start] === other[start]) start += 1;
  let end = 0;
  const most = Math.min(one.length, other.length) - start;
  while (end < most && one.at(-1 - end) === other.at(-1 - end)) end += 1;
  return Math.max(one.length, other.length) - start - end <= 1;
}
