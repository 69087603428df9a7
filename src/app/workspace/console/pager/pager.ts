/** The keys of `less`. It is independent of the terminal and the page: it takes keys and returns rows. */
import type { PagerOptions } from '../../../../worker/protocol.ts';
import type { messages } from '../../../locales/en/pager.ts';
import { LineEditor } from '../line-editor.ts';
import { fitEnd, inverse, parseLine } from './line-layout.ts';
import { Pattern } from './pattern.ts';
import { Viewport } from './viewport.ts';

/** The other keys for each command, as a terminal sends them. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  j: ['e', '\r', '\n', '\x05', '\x0e', '\x1b[B', '\x1bOB'],
  k: ['y', '\x0b', '\x10', '\x19', '\x1b[A', '\x1bOA'],
  f: [' ', 'z', '\x06', '\x16', '\x1b[6~'],
  b: ['w', '\x02', '\x1bv', '\x1b[5~'],
  d: ['\x04'],
  u: ['\x15'],
  g: ['<', '\x1b[H', '\x1bOH'],
  G: ['>', '\x1b[F', '\x1bOF'],
  p: ['%'],
  h: ['H'],
  q: ['Q', ':q', ':Q', 'ZZ'],
  right: ['\x1b[C', '\x1bOC'],
  left: ['\x1b[D', '\x1bOD'],
  redraw: ['r', 'R', '=', '\x07', '\x0c', '\x1b', '\x7f'],
};

export class Pager {
  /** False while a command still writes to it. */
  isComplete = false;
  hasQuit = false;
  readonly view: Viewport;
  readonly #title: string;
  readonly #words: typeof messages;
  readonly #editor = new LineEditor();
  #count = '';
  /** The first key of a longer command, such as `/` or `-`. */
  #prefix = '';
  #message = '';
  #search: { pattern: Pattern; direction: number } | undefined;
  #isHighlighting = true;
  #isFollowing = false;
  #help: Pager | undefined;

  constructor({ title, flags }: Omit<PagerOptions, 'keys'>, words: typeof messages) {
    this.view = new Viewport(flags);
    this.#title = title;
    this.#words = words;
  }

  append(text: string): void {
    this.view.append(text);
    if (this.#isFollowing) this.view.goToEnd();
  }

  resize(columns: number, rows: number): void {
    this.view.columns = columns;
    this.view.height = Math.max(1, rows - 1);
    this.#help?.resize(columns, rows);
  }

  /** Handles one key, as a terminal sends it. */
  press(key: string): void {
    if (this.#help !== undefined) {
      this.#help.press(key);
      if (this.#help.hasQuit) this.#help = undefined;
      return;
    }
    const hadMessage = this.#message !== '';
    const isBusy = this.#isFollowing || this.#prefix + this.#count !== '';
    this.#message = '';
    this.#isFollowing = false;
    if (/[/?&]/.test(this.#prefix)) this.#editPattern(key);
    else if (this.#prefix === '' && /^\d$/.test(key)) this.#count += key;
    else if (this.#prefix === '' && /^[-/?&:Z]$/.test(key)) this.#prefix = key;
    else {
      const { prefix, count } = this.#takePending();
      if (key === '\x03') this.hasQuit = !isBusy;
      else if (!hadMessage || key !== '\r') this.#run(prefix + key, count);
    }
  }

  #takePending(): { prefix: string; count: number | undefined } {
    const pending = { prefix: this.#prefix, count: Number(this.#count) || undefined };
    this.#prefix = this.#count = '';
    return pending;
  }

  #run(keys: string, count: number | undefined): void {
    const { view } = this;
    const { height, columns, lineCount } = view;
    const half = Math.ceil((height + 1) / 2);
    const shift = count ?? Math.floor(columns / 2);
    const commands: Record<string, () => unknown> = {
      j: () => this.#forward(count ?? 1),
      k: () => view.scroll(-(count ?? 1)),
      f: () => this.#forward(count ?? height),
      b: () => view.scroll(-(count ?? height)),
      d: () => this.#forward(count ?? half),
      u: () => view.scroll(-(count ?? half)),
      g: () => view.goTo((count ?? 1) - 1),
      G: () => (count === undefined ? this.#follow() : view.goTo(count - 1)),
      F: () => this.#follow(),
      p: () => view.goTo(Math.floor((lineCount * (count ?? 0)) / 100)),
      n: () => this.#findNext(1, count),
      N: () => this.#findNext(-1, count),
      h: () => this.#openHelp(),
      q: () => (this.hasQuit = true),
      right: () => (view.shift += shift),
      left: () => (view.shift = Math.max(0, view.shift - shift)),
      '\x1bu': () => (this.#isHighlighting = !this.#isHighlighting),
      redraw: () => undefined,
    };
    const command =
      commands[Object.keys(ALIASES).find((name) => ALIASES[name]?.includes(keys)) ?? keys];
    if (command !== undefined) command();
    else if (/^-[NSiIR]$/.test(keys)) this.#toggle(keys.slice(1));
    else this.#message = this.#words.unknownKey;
    if (keys === 'F' && this.isComplete) this.#message = this.#words.cannotFollow;
  }

  #forward(rows: number): void {
    const { view } = this;
    const wasAtEnd = view.isAtEnd;
    view.scroll(rows);
    this.hasQuit =
      this.isComplete && (view.flags.has('E') ? view.isAtEnd : view.flags.has('e') && wasAtEnd);
  }

  #follow(): void {
    this.view.goToEnd();
    this.#isFollowing = !this.isComplete;
  }

  #toggle(letter: string): void {
    const { flags } = this.view;
    if (!flags.delete(letter)) flags.add(letter);
    if (this.#search) this.#search.pattern = new Pattern(this.#search.pattern.source, flags);
    this.#message = this.#words.option(letter, flags.has(letter));
  }

  #openHelp(): void {
    this.#help = new Pager({ title: this.#words.helpTitle, flags: '' }, this.#words);
    this.#help.append(this.#words.help);
    this.#help.isComplete = true;
    this.#help.resize(this.view.columns, this.view.height + 1);
  }

  #editPattern(key: string): void {
    const isCancel = key === '\x1b' || (key === '\x7f' && this.#editor.line.text === '');
    const action = this.#editor.key(isCancel ? '\x03' : key);
    if (action.do === 'interrupt') this.#takePending();
    if (action.do === 'send') this.#applyPattern(action.lines[0] ?? '');
  }

  #applyPattern(source: string): void {
    const { view } = this;
    const { prefix, count } = this.#takePending();
    let typed: Pattern | undefined;
    try {
      typed = source === '' ? undefined : new Pattern(source, view.flags);
    } catch {
      this.#message = this.#words.invalidPattern;
      return;
    }
    if (prefix === '&') {
      view.filter = typed;
      return;
    }
    const pattern = typed ?? this.#search?.pattern;
    this.#search = pattern && { pattern, direction: prefix === '/' ? 1 : -1 };
    // A new search includes the whole screen.
    this.#findNext(1, count, typed && view.range[prefix === '/' ? 0 : 1]);
  }

  /** Goes to a match. `sense` is -1 for the opposite of the search's direction. */
  #findNext(sense: number, count = 1, from?: number): void {
    if (this.#search === undefined) {
      this.#message = this.#words.noPattern;
      return;
    }
    const { pattern } = this.#search;
    const direction = this.#search.direction * sense;
    let line = this.view.find(from ?? this.view.range[0] + direction, direction, pattern);
    for (let found = 1; found < count && line !== undefined; found += 1)
      line = this.view.find(line + direction, direction, pattern);
    this.#isHighlighting = true;
    if (line === undefined) this.#message = this.#words.notFound;
    else this.view.goTo(line, pattern);
  }

  /** Returns all rows of the screen. The last one is the status line. */
  draw(): string[] {
    if (this.#help !== undefined) return this.#help.draw();
    const { view } = this;
    const rows = view.draw(this.#isHighlighting ? this.#search?.pattern : undefined);
    const typed = this.#count + this.#prefix + this.#editor.line.text;
    const { text } = parseLine(typed || this.#message || this.#status(), false);
    const status = text.slice(0, fitEnd(text, 0, view.columns - 1));
    return [
      ...Array.from({ length: view.height }, (_, row) => rows[row] ?? '~'),
      typed ? status : inverse(status),
    ];
  }

  #status(): string {
    const { range, lineCount, isAtEnd, filter } = this.view;
    const end = this.isComplete ? '(END)' : this.#words.waiting;
    const position = this.#words.position(range[0] + 1, range[1] + 1, lineCount);
    const title = this.#title.replaceAll(/\S*\//g, '');
    return [title, filter && `&${filter.source}`, position, isAtEnd && end]
      .filter(Boolean)
      .join(' ');
  }
}
