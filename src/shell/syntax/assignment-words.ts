/** Recognizes and parses the words of a command that are assignments. */
import type { Assignment, Word } from './syntax.ts';

/** Whether the word names a declaration command, whose arguments are assignments. */
export function isDeclarationCommand(name: Word | undefined): boolean {
  const [first] = name ?? [];
  return (
    name?.length === 1 &&
    first?.type === 'text' &&
    /^(declare|export|local|readonly|typeset)$/.test(first.text)
  );
}

/** Parses `name=…`, `name+=…` or `name[index]=…`. Returns undefined for other words. */
export function parseAssignment(word: Word): Assignment | undefined {
  const first = word[0];
  if (first?.type !== 'text' || first.isQuoted) return undefined;
  const name = /^[A-Za-z_]\w*/.exec(first.text)?.[0];
  if (name === undefined) return undefined;
  const found = parseAfterName([
    { ...first, text: first.text.slice(name.length) },
    ...word.slice(1),
  ]);
  return found === undefined ? undefined : { name, ...found };
}

/** Parses `[key]=value` in a compound assignment. */
export const parseArrayElement = (word: Word): { index?: Word; value: Word } | undefined =>
  word[0]?.type === 'text' && word[0].text.startsWith('[') ? parseAfterName(word) : undefined;

/** Parses the text after the name: an optional subscript, `=` or `+=`, and the value. */
function parseAfterName(word: Word): Omit<Assignment, 'name'> | undefined {
  const [first] = word;
  if (first?.type !== 'text' || first.isQuoted) return undefined;
  const plain = /^(\+?)=/.exec(first.text);
  if (plain !== null) {
    const rest = first.text.slice(plain[0].length);
    const value = rest === '' ? word.slice(1) : [{ ...first, text: rest }, ...word.slice(1)];
    return { value, ...(plain[1] === '+' ? { isAppend: true } : {}) };
  }
  if (!first.text.startsWith('[')) return undefined;
  // The closing bracket may be in a later part: `m[$key]=…`.
  const inside: Word = [{ ...first, text: first.text.slice(1) }, ...word.slice(1)];
  for (const [number, part] of inside.entries()) {
    if (part.type !== 'text' || part.isQuoted) continue;
    const end = part.text.indexOf(']');
    if (end < 0) continue;
    const rest = parseAfterName([
      { ...part, text: part.text.slice(end + 1) },
      ...inside.slice(number + 1),
    ]);
    if (rest === undefined || rest.index !== undefined) return undefined;
    const last = { ...part, text: part.text.slice(0, end) };
    return { ...rest, index: [...inside.slice(0, number), last] };
  }
  return undefined;
}
