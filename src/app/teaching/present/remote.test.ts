import { expect, it } from 'vitest';
import { remoteCommandOf, type ConsoleState } from './remote.ts';

const notTyping: ConsoleState = { hasText: false, hasBorrowedFocus: true };

/** Simulates a key press inside elements that match the selectors in `inside`. */
const press = (key: string, inside: readonly string[] = [], typing = notTyping, held = {}) =>
  remoteCommandOf(
    {
      ...{ key, altKey: false, ctrlKey: false, metaKey: false, shiftKey: false, ...held },
      target: {
        closest: (selector: string) =>
          selector.split(/,\s*/).some((each) => inside.includes(each)) ? {} : null,
      },
    } as unknown as KeyboardEvent,
    typing,
  );

it('recognizes the keys that presentation remotes send', () => {
  const sent = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', ' ', 'b', '.', 'F5'];
  expect(sent.map((key) => press(key))).toEqual([
    'forward',
    'back',
    'forward',
    'back',
    'forward',
    'black',
    'black',
    'start',
  ]);
  expect(['a', 'Enter', 'Escape', 'constructor'].map((key) => press(key))).toEqual(
    Array(4).fill(undefined),
  );
  expect(press('ArrowLeft', [], notTyping, { altKey: true })).toBeUndefined();
});

it('ignores keys while the user is typing', () => {
  const isTyping = { hasText: true, hasBorrowedFocus: false };
  for (const key of ['PageDown', 'ArrowLeft', ' ', 'b', '.']) {
    expect(press(key, ['#pane-console', 'textarea'], isTyping)).toBeUndefined();
    expect(press(key, ['.monaco-editor'])).toBeUndefined();
  }
  // The user has clicked into the console and starts typing `bash`.
  const begins = { hasText: false, hasBorrowedFocus: false };
  expect(press('b', ['#pane-console', 'textarea'], begins)).toBeUndefined();
  expect(press('PageDown', ['#pane-console', 'textarea'], begins)).toBe('forward');
});

it('leaves arrows and Space to lists and buttons', () => {
  expect(press('ArrowRight', ['[role=tree]'])).toBeUndefined();
  expect(press(' ', ['button'])).toBeUndefined();
  expect(press('PageDown', ['button', '[role=tree]'])).toBe('forward');
});
