import { expect, it } from 'vitest';
import { encodeKey, keyOf, parseKeys } from './terminal-keys.ts';

it.each([
  ['Option+A on a Mac', 'å', 'KeyA', 'alt mac', '\x1ba'],
  ['Option+U, an accent', 'Dead', 'KeyU', 'alt mac', '\x1bu'],
  ['Option+}', '’', 'BracketRight', 'alt shift mac', '\x1b}'],
  ['a bracket on a German Mac', '[', 'Digit5', 'alt mac', '['],
  ['AltGr+W on a Czech keyboard', '|', 'KeyW', 'ctrl alt AltGraph', '|'],
  ['Ctrl+K on a Russian keyboard', 'л', 'KeyK', 'ctrl', '\x0b'],
  ['Ctrl+Alt+W', 'w', 'KeyW', 'ctrl alt', '\x17'],
  ['Cmd+V', 'v', 'KeyV', 'meta mac', undefined],
  ['F6', 'F6', 'F6', '', undefined],
])('reads %s', (_name, key, code, flags, sent) => {
  const has = (flag: string): boolean => flags.includes(flag);
  const modifiers = {
    ctrlKey: has('ctrl'),
    altKey: has('alt'),
    shiftKey: has('shift'),
    metaKey: has('meta'),
  };
  const found = keyOf({ key, code, ...modifiers, getModifierState: has }, has('mac'));
  expect(found && encodeKey(found)).toBe(sent);
});

it("splits a terminal's input into keys", () => {
  const keys = parseKeys('😀\x1b:\x1b[A\r\n\x12');
  expect(keys.map(({ key }) => key)).toEqual(['😀', 'Escape', ':', 'ArrowUp', 'Enter', 'r']);
  expect(keys.at(-1)?.ctrlKey).toBe(true);
});
