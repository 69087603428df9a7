import { expect, it } from 'vitest';
import { createReadlineKeys } from './readline-keys.ts';

const plain = { key: '', code: '', altKey: false, ctrlKey: false, metaKey: false, timeStamp: 0 };

it.each<[string, Partial<typeof plain>[], string | undefined]>([
  ['Option+. on a Mac', [{ key: '≥', code: 'Period', altKey: true }], '\x1b.'],
  ['Option+7 types a bar on a German Mac', [{ key: '|', code: 'Digit7', altKey: true }], undefined],
  ['Esc, then _', [{ key: 'Escape' }, { key: 'Shift' }, { key: '_' }], '\x1b.'],
  ['a dot long after Esc', [{ key: 'Escape' }, { key: '.', timeStamp: 5000 }], undefined],
  ['Ctrl+Alt+W', [{ key: 'w', altKey: true, ctrlKey: true }], '\x17'],
  ['AltGr+N', [{ key: 'ń', code: 'KeyN', altKey: true, ctrlKey: true }], undefined],
])('%s', (_, presses, expected) => {
  const read = createReadlineKeys();
  expect(presses.map((press) => read({ ...plain, ...press })).at(-1)).toBe(expected);
});
