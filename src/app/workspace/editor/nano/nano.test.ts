import { expect, it } from 'vitest';
import type { Key } from '../key-mode.ts';
import type { NanoHost } from './files.ts';
import { Nano } from './nano.ts';
import { keyOfEntry } from './prompt.ts';

const TEXT = 'one: 1\n  two: 2\nthree: One\n';

function keysOf(word: string): Key[] {
  if (/^(\^|M-)/.test(word)) return [keyOfEntry(`${word} `)];
  if (/^[A-Z]/.test(word)) return [{ key: word.replace(/Up|Down|Right/, 'Arrow$&') }];
  return word.split('').map((key) => ({ key }));
}

/** Opens the file `f` and presses keys. Files under /etc cannot be written. */
async function edit(args: string, keys: string, rc?: string) {
  const disk: Record<string, string> = { f: TEXT, other: 'other\n' };
  const noop = (): void => undefined;
  const area = {
    ...{ text: TEXT, cursor: 0, anchor: 0, rows: 20, endUndoGroup: noop, undo: noop, redo: noop },
    select: (anchor: number, cursor: number): void => void Object.assign(area, { anchor, cursor }),
    replace(from: number, to: number, text: string): void {
      area.text = area.text.slice(0, from) + text + area.text.slice(to);
    },
  };
  let isOpen = true;
  const flags = { isNew: false, isReadable: true, isWritable: true, isViewOnly: args === '-v' };
  const host: NanoHost = {
    file: { name: 'f', names: ['f'], index: 0, text: TEXT, args: args.split(' '), rc, ...flags },
    text: () => area.text,
    isModified: () => area.text !== disk['f'],
    read: async (path) => (path in disk ? { text: disk[path]! } : { error: 'No such file' }),
    write: async ({ path = 'f' } = {}) =>
      path.startsWith('/etc') ? 'Permission denied' : void (disk[path] = area.text),
    quit: () => (isOpen = false),
    open: noop,
    redraw: noop,
  };
  const nano = new Nano(host, area);
  for (const key of keys.split(' ').flatMap(keysOf)) {
    nano.press(key);
    await new Promise((resolve) => setTimeout(resolve));
  }
  return {
    ...disk,
    isOpen,
    text: area.text,
    status: nano.status.prompt?.label ?? nano.status.message,
  };
}

// GNU nano 7.2 gave these texts for the same keys.
it.each([
  ['', '^K ^K Down ^U ^U', 'three: One\none: 1\n  two: 2\none: 1\n  two: 2\n'],
  ['', '^K Down ^K Up ^U', 'three: One\n  two: 2\n'],
  ['', 'M-6 M-6 ^U', 'one: 1\n  two: 2\none: 1\n  two: 2\nthree: One\n'],
  ['', 'Right M-A Down ^K ^E ^U', 'o two: 2ne: 1\n \nthree: One\n'],
  ['', '^6 ^E M-6 ^U', 'one: 1one: 1\n  two: 2\nthree: One\n'],
  ['', '^V x Down y', 'one: 1\n  two: 2\nthree: One\nx\ny\n'],
  ['', '^E Down Down x ^A ^D ^Y z', 'zone: 1\n  two: 2\nhree:x One\n'],
  ['-ET2', 'M-A Down Down Tab M-} ^K ^V ^U', 'three: One\n    one: 1\n      two: 2\n'],
  ['-T2', 'Right M-A Down Down M-{ M-3', '#one: 1\n#two: 2\n#three: One\n'],
  ['-E -T 4', 'x Tab', 'x   one: 1\n  two: 2\nthree: One\n'],
  ['', 'Tab', '\tone: 1\n  two: 2\nthree: One\n'],
  ['-i +2', '^E Enter Enter x', 'one: 1\n  two: 2\n\n  x\nthree: One\n'],
  ['+2,5', 'Enter Backspace Backspace', 'one: 1\n  to: 2\nthree: One\n'],
  ['', '^W one Enter x M-W M-W y', 'one: 1\n  two: 2\nthree: xyOne\n'],
  ['', '^_ 3,2 Enter x', 'one: 1\n  two: 2\ntxhree: One\n'],
  ['', 'Down ^\\ one Enter four Enter y n x', 'one: 1\nx  two: 2\nthree: four\n'],
  ['', '^\\ e Enter ee Enter a', 'onee: 1\n  two: 2\nthreeee: Onee\n'],
  ['', 'M-A Down ^\\ o Enter Enter a', 'ne: 1\n  two: 2\nthree: One\n'],
  ['', 'x ^X ^C y', 'xyone: 1\n  two: 2\nthree: One\n'],
])('nano %s: %s', async (args, keys, text) => {
  expect((await edit(args, keys)).text).toBe(text);
});

it.each([
  ['x ^X y Enter', { f: `x${TEXT}`, isOpen: false }],
  ['x ^X n', { f: TEXT, isOpen: false }],
  ['x ^O 2 Enter y', { f: TEXT, f2: `x${TEXT}`, status: 'Wrote 3 lines' }],
  ['^O ^K other Enter', { other: 'other\n', status: 'File "other" exists; OVERWRITE?' }],
  ['x ^X y ^A /etc/ Enter y', { isOpen: true, status: 'Error writing /etc/f: Permission denied' }],
  ['^R other Enter', { text: `other\n${TEXT}` }],
  ['^F [ Enter', { status: '"[" not found' }],
  ['^J', { status: '^J is not simulated in Kubarium' }],
])('answers %s', async (keys, result) => {
  expect(await edit('', keys)).toMatchObject(result);
});

it('applies ~/.nanorc, and names the lines that it cannot', async () => {
  const rc = '# mine\r\nset tabsize 2\r\nset tabstospaces\r\nset backup\r\n';
  expect((await edit('', 'Tab', rc)).text).toBe(`  ${TEXT}`);
  expect((await edit('', '', rc)).status).toBe('.nanorc: not simulated in Kubarium: set backup');
});

it('changes nothing with -v', async () => {
  expect((await edit('-v', 'x ^K')).text).toBe(TEXT);
});
