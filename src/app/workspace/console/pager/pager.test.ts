import { describe, expect, it } from 'vitest';
import type { TerminalPart } from '../../../../worker/protocol.ts';
import { messages } from '../../../locales/en/pager.ts';
import { Pager } from './pager.ts';
import { Paging } from './paging.ts';

const numbered = (length: number): string =>
  Array.from({ length }, (_, at) => `line ${at + 1}${at % 10 === 9 ? ' Word' : ''}\n`).join('');

/** Returns the seven rows after some keys, with inverse video in brackets. */
function play(text: string, keys: Iterable<string>, flags = '', columns = 40): string[] {
  const pager = new Pager({ title: 'f', flags }, messages);
  pager.resize(columns, 7);
  pager.append(text);
  pager.isComplete = true;
  for (const key of keys) pager.press(key);
  return pager.draw().map((row) => row.replaceAll('\x1b[7m', '[').replaceAll('\x1b[27m', ']'));
}

// The numbers are from the real less, in a terminal of the same size.
it.each([
  [' ', 7],
  ['ff', 13],
  ['ffb', 7],
  ['d', 5],
  ['ddu', 5],
  ['jjk', 2],
  ['\r\r', 3],
  ['3j', 4],
  ['7 ', 8],
  ['G', 45],
  ['Gj', 45],
  ['Gb', 39],
  ['Gg', 1],
  ['20g', 20],
  ['20G', 20],
  ['49g', 49],
  ['/Word\r', 10],
  ['/Word\rnn', 30],
  ['/Word\rnnN', 20],
  ['/Word\r2n', 30],
  ['/Word\r/\r', 20],
  ['/word\r', 1],
  ['-i\r/word\r', 10],
  ['/line 1\r', 1],
  ['/e (3|4)[[:digit:]]\r', 30],
  ['/50\r', 50],
  ['G?Word\r', 50],
  ['G?Word\rn', 40],
  ['&Word\r', 10],
])('%j puts line %i at the top', (keys, line) => {
  expect(play(numbered(50), keys)[0]?.match(/\d+/)?.[0]).toBe(String(line));
});

it.each([
  ['wraps a match', 'abcdefghijkl', '/jk\r', '', ['abcdefghi[j]', '[k]l']],
  ['wraps wide characters', 'a一二三四五', '', '', ['a一二三四', '五']],
  ['cuts lines', 'abcdefghijkl', '', 'S', ['abcdefghi[>]', '~']],
  ['scrolls sideways to a match', 'abcdefghijkl', '/l\r', 'S', ['ghijk[l]', '~']],
  ['keeps the numbers of filtered lines', 'a\nb\n', '&!a\r', 'N', ['      2 b', '~']],
  ['expands tabs and drops CR', 'a\tb\r\n\x01', '', '', ['a       b', '^A']],
  ['shows colour sequences as text', '\x1b[31ma', '', '', ['ESC[31ma', '~']],
  [
    'continues a colour in the next row',
    '\x1b[31mabcdefghijk',
    'j',
    'R',
    ['\x1b[31mabcdefghij\x1b[m', '\x1b[31mk\x1b[m'],
  ],
  ['passes on no other sequence', '\x1b[2J', '', 'R', ['ESC[2J', '~']],
  ['returns from the help', 'a', 'hq', '', ['a', '~']],
])('%s', (...[, text, keys, flags, rows]) => {
  expect(play(text, keys, flags, 10).slice(0, 2)).toEqual(rows);
});

it.each([
  ['G', 'f lines 49996-50001/50001 (END)'],
  ['99999g', 'f lines 49996-50001/50001 (END)'],
  ['/(\r', messages.invalidPattern],
  ['/^(a+)+$\r', messages.notFound],
  ['&none\rGjk', 'f &none lines 0-0/50001 (END)'],
  ['v', messages.unknownKey],
])('the status after %j in a long text', (keys, status) => {
  expect(play(`${'a'.repeat(60)}b\n${numbered(50_000)}`, keys).at(-1)).toBe(`[${status}]`);
});

describe('paging', () => {
  /** Plays the output of `less`, after a typed line and keys. Returns what the terminal gets. */
  async function page(
    line: string,
    keys: Iterable<string>,
    flags = '',
    text = 'a\n',
  ): Promise<object> {
    const seen = { output: '', typed: '', isOpen: false };
    const paging = new Paging({
      size: () => ({ columns: 40, rows: 7 }),
      write: (more) => (seen.output += more),
      show: (rows) => (seen.isOpen = rows !== undefined),
      type: (data) => (seen.typed += data),
      isAtPrompt: () => true,
      createPager: (options) => Promise.resolve(new Pager(options, messages)),
    });
    if (line !== '') paging.entered(line);
    for (const key of keys) paging.takeInput(key);
    const parts: TerminalPart[] = [
      { is: 'pager-start', options: { title: '', flags, keys: '' } },
      { is: 'pager-text', text },
      { is: 'pager-output', text },
      { is: 'pager-end' },
      { is: 'output', text: '$ ' },
    ];
    paging.takeOutput({ terminal: 'console', text: `${text}$ `, isAtPrompt: true, parts }, false);
    await Promise.resolve();
    return seen;
  }

  it.each<[string, Parameters<typeof page>, object]>([
    ['holds back later output', ['less f', ''], { output: '', isOpen: true }],
    [
      'divides early keys between pager and shell',
      ['less f', '/q\rqls'],
      { output: '$ ', typed: 'ls' },
    ],
    ['runs no part of a paste', ['less f', ['seq rm\r']], { typed: '' }],
    ['prints a replayed text', ['', ''], { output: 'a\n$ ' }],
    ['prints a short text with -F', ['less f', '', 'F'], { output: 'a\n$ ' }],
    ['leaves the text with -X', ['less f', 'q', 'X'], { output: 'a\n$ ' }],
    ['does not open without text', ['less f', '', '', ''], { output: '$ ' }],
  ])('%s', async (_, args, expected) => {
    expect(await page(...args)).toMatchObject({ isOpen: false, ...expected });
  });
});
