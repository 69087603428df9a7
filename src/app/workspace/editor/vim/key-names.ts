/** Keys in vim's notation: one character, or a name such as `<Esc>` and `<C-v>`. */
import type { Key } from '../key-mode.ts';

const EVENT_NAMES: Readonly<Record<string, string>> = {
  Escape: '<Esc>',
  Enter: '<CR>',
  Backspace: '<BS>',
  Delete: '<Del>',
  Insert: '<Ins>',
  Tab: '<Tab>',
  ArrowLeft: '<Left>',
  ArrowRight: '<Right>',
  ArrowUp: '<Up>',
  ArrowDown: '<Down>',
  Home: '<Home>',
  End: '<End>',
  PageUp: '<PageUp>',
  PageDown: '<PageDown>',
};

/** Each lower-case spelling of a key. A terminal sends the same byte for Ctrl+[ and Esc. */
const SPELLINGS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.values(EVENT_NAMES).map((name) => [name.toLowerCase(), name])),
  '<c-[>': '<Esc>',
  '<c-m>': '<CR>',
  '<c-j>': '<CR>',
  '<enter>': '<CR>',
  '<return>': '<CR>',
  '\n': '<CR>',
  '<c-h>': '<BS>',
  '<c-i>': '<Tab>',
  '\t': '<Tab>',
  '<space>': ' ',
  '<lt>': '<',
  '<bar>': '|',
};

export const isCharacter = (key: string): boolean => /^.$/su.test(key);

export function parseKeys(text: string): string[] {
  return (text.match(/<(C-.|\w+)>|./gisu) ?? []).flatMap((token) => {
    const lower = token.toLowerCase();
    if (/^<f\d+>$/.test(lower)) return token.toUpperCase();
    return (
      SPELLINGS[lower] ?? (lower.startsWith('<c-') ? `<C${lower.slice(2)}` : Array.from(token))
    );
  });
}

/** Returns the keys that vim gets for a key press. As in a terminal, Alt sends Esc first. */
export function keysOf({ key, ctrlKey, altKey }: Key): string[] {
  if (isCharacter(key))
    return [...(altKey ? ['<Esc>'] : []), ...parseKeys(ctrlKey ? `<C-${key}>` : key)];
  return parseKeys(EVENT_NAMES[key] ?? (/^F[1-47-9]$/.test(key) ? `<${key}>` : ''));
}
