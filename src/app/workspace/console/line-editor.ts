/**
 * The line editor: text, cursor, history and search. It is independent of the terminal and the
 * page: it takes keys and returns actions.
 */
import type { Line } from '../../../lib/tab-completion.ts';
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
    const bound = KEYS[data];
    if (bound !== undefined) return bound.call(this);
    if (data.startsWith('\x1b') || (data.length === 1 && data < ' ')) return { do: 'nothing' };
    return this.#type(data);
  }

  /** Inserts text. Complete lines are sent; the text after the last line break stays editable. */
  #type(data: string): EditorAction {
    const pieces = data.replaceAll('\r\n', '\n').replaceAll('\r', '\n').split('\n');
    const rest = pieces.pop() ?? '';
    if (pieces.length === 0) {
      this.insert(printable(rest));
      return { do: 'redraw' };
    }
    const { head, tail } = this.#parts();
    const lines = pieces.map((piece, index) => (index === 0 ? head : '') + printable(piece));
    for (const line of lines) this.#remember(line);
    this.set(printable(rest) + tail, rest.length);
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
    this.#cut = this.#text.slice(from, to) || this.#cut;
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

  eraseWord = (): EditorAction => this.erase(spaceStart(this.#text, this.#cursor), this.#cursor);
  eraseToStart = (): EditorAction => this.erase(0, this.#cursor);
  eraseToEnd = (): EditorAction => this.erase(this.#cursor, this.#text.length);

  yank(): EditorAction {
    this.insert(this.#cut);
    return { do: 'redraw' };
  }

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

const KEYS: Readonly<Record<string, (this: LineEditor) => EditorAction>> = {
  '\r': LineEditor.prototype.submit,
  '\n': LineEditor.prototype.submit,
  '\t': () => ({ do: 'complete' }),
  '\x7f': LineEditor.prototype.backspace,
  '\x08': LineEditor.prototype.backspace,
  '\x1b[3~': LineEditor.prototype.delete,
  '\x01': function home() {
    return this.home();
  },
  '\x1b[H': function home() {
    return this.home();
  },
  '\x1bOH': function home() {
    return this.home();
  },
  '\x05': function end() {
    return this.end();
  },
  '\x1b[F': function end() {
    return this.end();
  },
  '\x1bOF': function end() {
    return this.end();
  },
  '\x02': function left() {
    return this.left();
  },
  '\x1b[D': function left() {
    return this.left();
  },
  '\x1bOD': function left() {
    return this.left();
  },
  '\x06': function right() {
    return this.right();
  },
  '\x1b[C': function right() {
    return this.right();
  },
  '\x1bOC': function right() {
    return this.right();
  },
  '\x1bb': function wordLeft() {
    return this.wordLeft();
  },
  '\x1b[1;5D': function wordLeft() {
    return this.wordLeft();
  },
  '\x1bf': function wordRight() {
    return this.wordRight();
  },
  '\x1b[1;5C': function wordRight() {
    return this.wordRight();
  },
  '\x15': function eraseToStart() {
    return this.eraseToStart();
  },
  '\x0b': function eraseToEnd() {
    return this.eraseToEnd();
  },
  '\x17': function eraseWord() {
    return this.eraseWord();
  },
  '\x1b\x7f': function eraseWord() {
    return this.eraseWord();
  },
  '\x19': LineEditor.prototype.yank,
  '\x0c': () => ({ do: 'clear' }),
  '\x03': LineEditor.prototype.interrupt,
  '\x04': function endOfFile() {
    return this.endOfFile();
  },
  '\x10': LineEditor.prototype.older,
  '\x1b[A': LineEditor.prototype.older,
  '\x1bOA': LineEditor.prototype.older,
  '\x0e': LineEditor.prototype.newer,
  '\x1b[B': LineEditor.prototype.newer,
  '\x1bOB': LineEditor.prototype.newer,
  '\x12': LineEditor.prototype.search,
};
