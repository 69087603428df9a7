/**
 * The line editor: text, cursor, history and search. It is independent of the terminal and the
 * page: it takes keys and returns actions.
 */
import { historyWords } from '../../../lib/terminal/history-words.ts';
import type { Line } from '../../../lib/terminal/tab-completion.ts';
import { cleanPastedText } from '../../../worker/protocol.ts';

export type EditorAction =
  | { readonly do: 'nothing' | 'redraw' | 'clear' | 'complete' | 'interrupt' | 'end-of-file' }
  | { readonly do: 'send'; readonly lines: readonly string[] };

const HISTORY_MAX = 500;

export class LineEditor {
  #text = '';
  #cursor = 0;
  #history: string[] = [];
  /** The position in the history. The history's length means the new line. */
  #at = 0;
  #draft = '';
  #cut = '';
  #undoStack: Line[] = [];
  #lastMethod: Method | 'type' | undefined;
  /** The line before the first Alt+., and the position in the history that the last one reached. */
  #yanked = { line: this.line, at: 0 };
  #search: { query: string; from: number } | undefined;

  constructor(history: readonly string[] = []) {
    this.history = history;
  }

  get line(): Line {
    return { text: this.#text, cursor: this.#cursor };
  }

  get history(): readonly string[] {
    return this.#history;
  }

  set history(lines: readonly string[]) {
    this.#history = [...lines];
    this.#at = lines.length;
  }

  /** Replaces a line such as `sudo !!` in the history with what the shell has made of it. */
  replaceInHistory(typed: string, expanded: string): void {
    const at = this.#history.lastIndexOf(typed);
    if (at >= 0) this.#history[at] = expanded;
  }

  /** The prompt shown before the line during a history search. */
  get searchPrompt(): string | undefined {
    return this.#search && `(reverse-i-search)\`${this.#search.query}': `;
  }

  set(text: string, cursor = text.length): void {
    this.#text = text;
    this.#cursor = Math.min(text.length, Math.max(0, cursor));
  }

  insert(text: string): void {
    const { head, tail } = this.#parts();
    this.set(head + text + tail, this.#cursor + text.length);
  }

  /** Handles one key or escape sequence as a terminal sends it, or a run of printable text. */
  key(data: string): EditorAction {
    if (this.#search !== undefined) return this.#searchKey(data);
    const method = methodOf(data);
    if (!method && (data.startsWith('\x1b') || (data.length === 1 && data < ' ')))
      return { do: 'nothing' };
    const before = this.line;
    const action = method ? this[method]() : this.#type(data);
    const isTypingOn = !method && this.#lastMethod === 'type';
    if (action.do === 'send' || /interrupt|older|newer/.test(method ?? '')) this.#undoStack = [];
    else if (before.text !== this.#text && method !== 'undo' && !isTypingOn)
      this.#undoStack.push(before);
    this.#lastMethod = action.do === 'send' ? 'submit' : (method ?? 'type');
    return action;
  }

  /** Inserts text. Complete lines are sent; the text after the last line break stays editable. */
  #type(data: string): EditorAction {
    // `<<-` drops leading tabs, but not the spaces that they would become.
    const text = data.includes('<<-') ? data.replaceAll(/^\t+/gm, '') : data;
    const pieces = text.replaceAll('\r\n', '\n').replaceAll('\r', '\n').split('\n');
    const rest = pieces.pop() ?? '';
    if (pieces.length === 0) {
      this.insert(printable(rest));
      return { do: 'redraw' };
    }
    const { head, tail } = this.#parts();
    const lines = pieces.map((piece, index) => (index === 0 ? head : '') + printable(piece));
    for (const line of lines) this.#remember(line);
    this.set(printable(rest) + tail, printable(rest).length);
    return { do: 'send', lines };
  }

  submit(): EditorAction {
    const text = this.#text;
    this.#remember(text);
    this.set('');
    return { do: 'send', lines: [text] };
  }

  #remember(text: string): void {
    this.#draft = '';
    if (text.trim() !== '' && this.#history.at(-1) !== text) this.#history.push(text);
    if (this.#history.length > HISTORY_MAX) this.#history.shift();
    this.#at = this.#history.length;
  }

  #parts(): { head: string; tail: string } {
    return { head: this.#text.slice(0, this.#cursor), tail: this.#text.slice(this.#cursor) };
  }

  move(to: number): EditorAction {
    this.#cursor = Math.min(this.#text.length, Math.max(0, to));
    return { do: 'redraw' };
  }

  left = (): EditorAction => this.move(this.#cursor - lastGrapheme(this.#parts().head).length);
  right = (): EditorAction => this.move(this.#cursor + firstGrapheme(this.#parts().tail).length);
  home = (): EditorAction => this.move(0);
  end = (): EditorAction => this.move(this.#text.length);
  wordLeft = (): EditorAction => this.move(wordStart(this.#text, this.#cursor));
  wordRight = (): EditorAction => this.move(wordEnd(this.#text, this.#cursor));

  erase(from: number, to: number): EditorAction {
    const cut = this.#text.slice(from, to);
    // Ctrl+Y brings back consecutive erasures together.
    const kept = cut === '' || this.#lastMethod?.startsWith('erase') ? this.#cut : '';
    this.#cut = from < this.#cursor ? cut + kept : kept + cut;
    this.set(this.#text.slice(0, from) + this.#text.slice(to), from);
    return { do: 'redraw' };
  }

  backspace(): EditorAction {
    if (this.#cursor === 0) return { do: 'nothing' };
    const { head, tail } = this.#parts();
    const kept = head.slice(0, head.length - lastGrapheme(head).length);
    this.set(kept + tail, kept.length);
    return { do: 'redraw' };
  }

  delete(): EditorAction {
    const { head, tail } = this.#parts();
    this.set(head + tail.slice(firstGrapheme(tail).length), this.#cursor);
    return { do: 'redraw' };
  }

  eraseWordLeft = (): EditorAction => this.erase(wordStart(this.#text, this.#cursor), this.#cursor);
  eraseWordRight = (): EditorAction => this.erase(this.#cursor, wordEnd(this.#text, this.#cursor));
  eraseToSpace = (): EditorAction => this.erase(spaceStart(this.#text, this.#cursor), this.#cursor);
  eraseToStart = (): EditorAction => this.erase(0, this.#cursor);
  eraseToEnd = (): EditorAction => this.erase(this.#cursor, this.#text.length);

  yank(): EditorAction {
    this.insert(this.#cut);
    return { do: 'redraw' };
  }

  /** Inserts the last word of the previous command. Each repetition takes an older command. */
  yankLastWord(): EditorAction {
    const { line, at } =
      this.#lastMethod === 'yankLastWord' ? this.#yanked : { line: this.line, at: this.#at };
    this.#yanked = { line, at: at - 1 };
    this.set(line.text, line.cursor);
    this.insert(historyWords(this.#history[at - 1] ?? '').at(-1) ?? '');
    return { do: 'redraw' };
  }

  /** Swaps the characters around the cursor, or the last two at the end of the line. */
  transpose(): EditorAction {
    if (this.#cursor === 0) return { do: 'nothing' };
    this.right();
    const { head, tail } = this.#parts();
    const second = lastGrapheme(head);
    const first = lastGrapheme(head.slice(0, -second.length));
    this.set(head.slice(0, -(first + second).length) + second + first + tail, head.length);
    return { do: 'redraw' };
  }

  undo(): EditorAction {
    const { text, cursor } = this.#undoStack.pop() ?? this.line;
    this.set(text, cursor);
    return { do: 'redraw' };
  }

  complete = (): EditorAction => ({ do: 'complete' });
  clear = (): EditorAction => ({ do: 'clear' });

  interrupt(): EditorAction {
    this.set('');
    this.#at = this.#history.length;
    return { do: 'interrupt' };
  }

  endOfFile = (): EditorAction => (this.#text === '' ? { do: 'end-of-file' } : this.delete());

  older(): EditorAction {
    if (this.#at === 0) return { do: 'nothing' };
    if (this.#at === this.#history.length) this.#draft = this.#text;
    this.#at -= 1;
    this.set(this.#history[this.#at] ?? '');
    return { do: 'redraw' };
  }

  newer(): EditorAction {
    if (this.#at === this.#history.length) return { do: 'nothing' };
    this.#at += 1;
    this.set(this.#at === this.#history.length ? this.#draft : (this.#history[this.#at] ?? ''));
    return { do: 'redraw' };
  }

  search(): EditorAction {
    this.#search = { query: '', from: this.#history.length };
    return { do: 'redraw' };
  }

  #searchKey(data: string): EditorAction {
    const search = this.#search as { query: string; from: number };
    if (data === '\x12') return this.#find(search.query, search.from);
    if (data === '\x7f') return this.#find(search.query.slice(0, -1), this.#history.length);
    if (data === '\x07' || data === '\x03') {
      this.#search = undefined;
      this.set('');
      return { do: 'redraw' };
    }
    if (data >= ' ' && !data.startsWith('\x1b')) {
      return this.#find(search.query + data, this.#history.length);
    }
    this.#search = undefined;
    return data === '\x1b' ? { do: 'redraw' } : this.key(data);
  }

  #find(query: string, before: number): EditorAction {
    for (let index = before - 1; index >= 0; index -= 1) {
      const text = this.#history[index] as string;
      if (query === '' || !text.includes(query)) continue;
      this.set(text, text.indexOf(query));
      this.#search = { query, from: index };
      return { do: 'redraw' };
    }
    this.#search = { query, from: before };
    return { do: 'redraw' };
  }
}

const printable = (text: string): string =>
  // Tabs in pasted manifests become indentation, and other control characters are dropped.
  // Non-breaking spaces from web pages would otherwise be part of a word.
  [...cleanPastedText(text).replaceAll('\t', '  ')]
    .filter((each) => each >= ' ' && each !== '\x7f')
    .join('');

/** Splits text into graphemes, since an emoji may be several code points. */
const graphemes = new Intl.Segmenter();
const firstGrapheme = (text: string): string =>
  [...graphemes.segment(text.slice(0, 40))][0]?.segment ?? '';
const lastGrapheme = (text: string): string =>
  [...graphemes.segment(text.slice(-40))].at(-1)?.segment ?? '';

const isWord = (letter: string | undefined): boolean =>
  letter !== undefined && /[\p{L}\p{N}]/u.test(letter);

function wordStart(text: string, from: number): number {
  let at = from;
  while (at > 0 && !isWord(text[at - 1])) at -= 1;
  while (at > 0 && isWord(text[at - 1])) at -= 1;
  return at;
}

function wordEnd(text: string, from: number): number {
  let at = from;
  while (at < text.length && !isWord(text[at])) at += 1;
  while (at < text.length && isWord(text[at])) at += 1;
  return at;
}

function spaceStart(text: string, from: number): number {
  let at = from;
  while (at > 0 && text[at - 1] === ' ') at -= 1;
  while (at > 0 && text[at - 1] !== ' ') at -= 1;
  return at;
}

/** The keys of each editing method, as a terminal sends them. */
const KEYS = {
  submit: '\r \n',
  complete: '\t',
  backspace: '\x7f \x08',
  delete: '\x1b[3~',
  home: '\x01 \x1b[H \x1bOH',
  end: '\x05 \x1b[F \x1bOF',
  left: '\x02 \x1b[D \x1bOD',
  right: '\x06 \x1b[C \x1bOC',
  wordLeft: '\x1bb \x1b[1;5D \x1b[1;3D',
  wordRight: '\x1bf \x1b[1;5C \x1b[1;3C',
  eraseToStart: '\x15',
  eraseToEnd: '\x0b',
  eraseToSpace: '\x17',
  eraseWordLeft: '\x1b\x7f',
  eraseWordRight: '\x1bd \x1b[3;5~',
  yank: '\x19',
  yankLastWord: '\x1b. \x1b_',
  transpose: '\x14',
  undo: '\x1f',
  clear: '\x0c',
  interrupt: '\x03',
  endOfFile: '\x04',
  older: '\x10 \x1b[A \x1bOA',
  newer: '\x0e \x1b[B \x1bOB',
  search: '\x12',
};

type Method = keyof typeof KEYS;

const methodOf = (data: string): Method | undefined =>
  (Object.keys(KEYS) as Method[]).find((name) => KEYS[name].split(' ').includes(data));
