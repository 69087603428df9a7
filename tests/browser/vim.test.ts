import * as monaco from 'monaco-editor/editor';
import { afterEach, describe, expect, it } from 'vitest';
import { cdp, userEvent } from 'vitest/browser';
import type { KeyMode, KeyModeFile } from '../../src/app/workspace/editor/key-mode.ts';
import { attach } from '../../src/app/workspace/editor/vim/index.ts';
import table from '../vim/cases.jsonl?raw';
import { differences } from '../vim/differences.ts';
import files from '../vim/files.json';

const sheet = document.body.appendChild(document.createElement('div'));
const status = document.body.appendChild(document.createElement('div'));
sheet.style.cssText = 'width: 600px; height: 200px';
const editor = monaco.editor.create(sheet, {
  editContext: false,
  minimap: { enabled: false },
  stickyScroll: { enabled: false },
  links: false,
  colorDecorators: false,
  lineHeight: 20,
  scrollBeyondLastLine: false,
  autoClosingQuotes: 'never',
});
let mode: KeyMode;
let disk: Record<string, string>;
/** The requests to run a command, open a file or quit. */
let requests: string[];

afterEach(() => mode.dispose());

function open(name: string, file: Partial<KeyModeFile> = {}): void {
  disk = { ...files };
  requests = [];
  const text = (): string => editor.getValue().replace(/.$/s, '$&\n');
  editor.setValue((file.text ?? disk[name] ?? '').replace(/\n$/, ''));
  mode = attach({
    editor,
    status,
    text,
    title: document.createElement('div'),
    file: {
      name,
      text: text(),
      args: [],
      rc: undefined,
      isNew: false,
      isReadable: true,
      isWritable: true,
      isViewOnly: false,
      names: [name],
      index: 0,
      ...file,
    },
    isModified: () => text() !== disk[name],
    write: async (options) =>
      file.isWritable === false
        ? 'Permission denied'
        : void (disk[options?.path ?? name] = options?.text ?? text()),
    read: async (path) =>
      disk[path] === undefined ? { error: 'No such file' } : { text: disk[path] },
    async run(command, input = '') {
      requests.push(`${command} < ${input.slice(0, 3)}`);
      return { output: input.toUpperCase(), status: 0 };
    },
    open: (path) => requests.push(`open ${path}`),
    quit: (code) => requests.push(`quit ${code}`),
    setInserting: () => {},
  });
  editor.focus();
}

const dispatch = (event: Event): unknown => document.activeElement?.dispatchEvent(event);

async function type(keys: string): Promise<void> {
  const names: Record<string, string> = {
    Esc: 'Escape',
    CR: 'Enter',
    BS: 'Backspace',
    Up: 'ArrowUp',
  };
  for (const [token, control, name = token] of keys.matchAll(/<C-(.)>|<(Esc|CR|BS|Tab|Up)>|./gu)) {
    dispatch(
      new KeyboardEvent('keydown', {
        key: control ?? names[name] ?? name,
        ctrlKey: Boolean(control),
      }),
    );
    // The frame holds keys during a file operation.
    if (/CR|Z/.test(name) && /:0?[rwx]|:%!|ZZ/.test(keys))
      await new Promise((resolve) => setTimeout(resolve));
  }
}

const firstLine = (): string | undefined => editor.getValue().split('\n')[0];

// One test for the whole table, so that the browser need not paint each case.
it('leaves the text and the cursor as the real vim does', { timeout: 180_000 }, async () => {
  for (const line of table.trim().split('\n')) {
    const { file, rc, keys, result } = JSON.parse(line);
    open(file, { rc });
    await type(`${keys}<Esc>`);
    const [text, at] = [editor.getValue(), editor.getModel()?.getOffsetAt(editor.getPosition()!)];
    const difference = differences[keys];
    expect
      .soft(`${text.slice(0, at)}§${text.slice(at)}\n`, keys)
      .toEqual(difference ? expect.stringContaining(difference) : result);
    mode.dispose();
  }
});

it('survives random keys, and can always be left', { timeout: 180_000 }, async () => {
  const printable = Array.from({ length: 95 }, (_, at) => String.fromCharCode(32 + at));
  const controls = Array.from('abdefgnoprtuvwxy', (letter) => `<C-${letter}>`);
  const pool = [
    ...printable,
    ...controls,
    ...Array.from('dcy><vVg'),
    '<Esc>',
    '<Esc>',
    '<CR>',
    '<CR>',
    '<BS>',
  ];
  let seed = 1;
  const pick = (): string => pool[(seed = (seed * 48_271) % 2_147_483_647) % pool.length]!;
  for (let round = 0; round < 200; round++) {
    open('p.yaml');
    let keys = '';
    for (const key of Array.from({ length: 8 }, pick).concat('<CR>')) {
      keys += key;
      await type(key);
      expect
        .soft(status.textContent, keys)
        .not.toMatch(/is not a function|Cannot (read|set)|not iterable/);
    }
    await new Promise((resolve) => setTimeout(resolve));
    await type('<Esc><Esc>:cq<CR>');
    expect.soft(requests, keys).toContain('quit 1');
    mode.dispose();
  }
});

describe('files and messages', () => {
  it.each([
    ['x:q<CR>', 'E37', []],
    ['xu:q<CR>', '', ['quit 0']],
    ['x:q!<CR>', '', ['quit 0']],
    ['x:qa!<CR>', '', ['quit 0']],
    ['Vj>>:q!<CR>', '', ['quit 0']],
    ['i<C-s>', 'To save, press Esc', []],
    ['xZQ', '', ['quit 0']],
    [':cq<CR>', '', ['quit 1']],
    ['x:e<CR>', 'E37', []],
    ['x:e!<CR>', '', ['open t.txt']],
    [':w p.yaml<CR>', 'E13', []],
    ['x:w %.bak<CR>', '"t.txt.bak" [New] 5L', []],
    [':r none<CR>', 'E484', []],
    [':Wq<CR>', 'E492: Not an editor command: Wq', []],
    [':vsp<CR>', 'Not simulated in this vim: :vsplit', []],
    ['/<b>x<CR>', 'E486: Pattern not found: <b>x', []],
    [':set ts? nu! nu?<CR>', 'tabstop=8  number', []],
    [':set nu<CR>:<Up>', ':set nu', []],
    [':nmap a b<CR>:nmap b a<CR>a', 'E169', []],
    ['j"a2d', '"a2d2,1', []],
    ['<C-c>', ':q!', []],
  ])('%s leaves the file unchanged, and shows "%s"', async (keys, message, expected) => {
    open('t.txt');
    await type(keys);
    expect(status.textContent).toContain(message);
    expect(requests).toEqual(expected);
    expect(disk).toMatchObject(files);
  });

  it.each([':x<CR>', 'ZZ', ':wqa<CR>', ':w|q<CR>'])('%s writes and quits', async (keys) => {
    open('t.txt');
    await type(`cGa<C-c>${keys}`);
    expect([disk['t.txt'], requests]).toEqual(['a\n', ['quit 0']]);
  });

  it('stays open if it may not write, and can write through sudo', async () => {
    open('t.txt', { isWritable: false });
    await type('x:wq<CR>');
    expect(status.textContent).toContain('E45');
    await type(':w!|q!<CR>');
    expect(status.textContent).toContain('E212');
    await type(':w !sudo tee % | cat<CR>');
    expect(requests).toEqual(['sudo tee t.txt | cat < ne ']);
  });

  it('filters lines through a command, as one undo step', async () => {
    open('t.txt');
    await type(':%!upper<CR>');
    expect(`${editor.getValue()}\n`).toBe(files['t.txt'].toUpperCase());
    await type('u');
    expect(`${editor.getValue()}\n`).toBe(files['t.txt']);
  });

  it.each([
    ['+3', 3],
    ['+', 8],
    ['+/image', 7],
  ])('vim %s starts in line %i', (argument, line) => {
    open('p.yaml', { args: [argument, 'p.yaml'] });
    expect(editor.getPosition()?.lineNumber).toBe(line);
  });

  it('names the lines of a vimrc that have no effect, applies the rest, and forgets it', async () => {
    open('t.txt', { rc: 'colorscheme desert\r\nset cuc sw=3\r\nnmap x dd\r\n' });
    expect(status.textContent).toContain('no effect here: colorscheme; set cuc');
    await type('>>yy');
    expect(firstLine()).toBe('   one two One three');
    mode.dispose();
    open('t.txt');
    await type('Px>>');
    expect(firstLine()).toBe('\tne two One three');
  });
});

describe('input', () => {
  const send = (method: string, parameters: object): Promise<unknown> =>
    (cdp() as any).send(method, parameters);

  async function compose(typed: string, text: string): Promise<void> {
    await send('Input.imeSetComposition', {
      text: typed,
      selectionStart: typed.length,
      selectionEnd: typed.length,
    });
    await send('Input.insertText', { text });
  }

  it.each([
    ['Go<Esc>', '{Control>}{Shift>}V{/Shift}{/Control}'],
    ['Gox<Esc>V', '{Shift>}{Insert}{/Shift}'],
    [':set paste<CR>Go', '{Control>}v{/Control}'],
  ])('after %s, %s pastes with the indentation unchanged', async (keys, shortcut) => {
    open('p.yaml');
    await type('5GVj');
    await userEvent.keyboard('{Control>}c{/Control}');
    await type(keys);
    await userEvent.keyboard(shortcut);
    expect(editor.getValue()).toBe(`${files['p.yaml']}  containers:\n  - name: web\n`);
  });

  it('takes composed text in insert mode and in the prompt, but not as commands', async () => {
    open('t.txt');
    await compose('dd', '等等');
    expect(firstLine()).toBe('one two One three');
    expect(status.textContent).toContain('input method');
    await type('i');
    await compose('nihao', '你好');
    await type('<Esc>:s/');
    await compose('hao', '好');
    await type('/!<CR>');
    expect(firstLine()).toBe('你!one two One three');
  });

  it("reads dead keys, AltGr and a phone's text as keys", async () => {
    open('t.txt');
    await type('wd');
    await compose('^', '^');
    for (const text of 'dwiO') await send('Input.insertText', { text });
    dispatch(
      new KeyboardEvent('keydown', {
        key: '[',
        ctrlKey: true,
        altKey: true,
        modifierAltGraph: true,
      }),
    );
    expect(firstLine()).toBe('O[One three');
  });

  it('selects a word on a double click', async () => {
    open('t.txt');
    await userEvent.dblClick(sheet, { position: { x: 20, y: 10 } });
    await type('d');
    expect(firstLine()).toBe(' two One three');
  });

  it('scrolls by pages, and moves within the window', async () => {
    open('long', { text: 'a\n'.repeat(100), rc: '' });
    await type('<C-f><C-d>');
    expect(editor.getPosition()?.lineNumber).toBe(14);
    await type('50GzzM');
    expect(editor.getPosition()?.lineNumber).toBe(50);
  });
});
