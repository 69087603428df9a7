/**
 * Decides whether a terminal's output and keys belong to its shell or to a pager. In the simulation
 * `less` has already exited, so the output of later commands waits here until the user quits.
 */
import type { PagerOptions, TerminalPart, TerminalText } from '../../../../worker/protocol.ts';
import type { Pager } from './pager.ts';

export interface PagingHost {
  size(): { readonly columns: number; readonly rows: number };
  write(text: string, isWhole: boolean): void;
  /** Shows the pager's rows, or the shell again. */
  show(rows: readonly string[] | undefined): void;
  /** Passes input to the shell. */
  type(data: string): void;
  /** Whether the shell, also a remote one, waits for a command. */
  isAtPrompt(): boolean;
  createPager(options: PagerOptions): Promise<Pager>;
}

/** One run of `less`. */
interface Run {
  /** Undefined until its code has loaded. */
  pager?: Pager;
  /** The text that the pager has not got yet. */
  text: string;
  /** The keys of `+G` or `+/word`, until they have been pressed. */
  keys: string;
  isComplete: boolean;
  /** Whether it has stopped waiting for the end of its text. */
  isStreaming: boolean;
  isShown: boolean;
  /** The output after its start. */
  output: string;
}

/** Real ms for which a pager waits for its whole text, and for which keys wait for a pager. */
const STREAM_MS = 1500;
const START_MS = 5000;

const PAGER_COMMAND = /(?:^|[|;&]|\bsudo|--|\bssh -t \S+)\s*(?:less|more|pager|man)(?:\s|$)/;
// oxlint-disable-next-line no-control-regex
const KEY = /^(?:\x1b(?:\[[\d;]*[A-Z~]|O[A-Z]|[^])?|[^])/u;

export class Paging {
  readonly #host: PagingHost;
  /** The first run has the screen. */
  #runs: Run[] = [];
  /** The run that gets text. It may already have been closed. */
  #newest: Run | undefined;
  #held: string[] = [];
  /** Only a command that was entered on this page opens a pager, and a replayed one does not. */
  #hasEntered = false;
  /** Runs while a line that names a pager has produced neither it nor a prompt. */
  #startTimer: ReturnType<typeof setTimeout> | undefined;
  /** That line, until its echo. An earlier prompt belongs to an earlier command. */
  #unechoed = '';

  constructor(host: PagingHost) {
    this.#host = host;
  }

  /** Whether a pager has the keyboard, or is expected to. */
  get isActive(): boolean {
    return this.#runs.length > 0 || this.#startTimer !== undefined;
  }

  /** Whether a pager has text to show. */
  get hasPager(): boolean {
    return this.#runs.some(({ text, isShown }) => isShown || text !== '');
  }

  /** Notes a line that goes to the shell. */
  entered(line: string): void {
    this.#hasEntered = true;
    if (!PAGER_COMMAND.test(line)) return;
    this.#unechoed = line.slice(line.lastIndexOf('\n') + 1);
    this.#stopExpecting();
    this.#startTimer = setTimeout(() => {
      this.#stopExpecting();
      this.update();
    }, START_MS);
  }

  #stopExpecting(): void {
    clearTimeout(this.#startTimer);
    this.#startTimer = undefined;
  }

  /** Takes input. Returns false if it is for the shell. */
  takeInput(data: string): boolean {
    if (!this.isActive) return false;
    if (data === '\x03' && !this.#runs[0]?.isShown) {
      this.#held = [];
      this.#stopExpecting();
      if (this.#runs.length === 0) return false;
      this.quit();
    } else {
      this.#held.push(data);
      this.update();
    }
    return true;
  }

  takeOutput({ text, parts = [{ is: 'output', text }] }: TerminalText, isWhole: boolean): void {
    if (isWhole) {
      this.#reset();
      return this.#host.write(text, true);
    }
    for (const part of parts) this.#takePart(part);
    if (text.includes(this.#unechoed)) this.#unechoed = '';
    if (this.#unechoed === '' && this.#host.isAtPrompt()) this.#stopExpecting();
    this.update();
  }

  /** Writes the whole output again, unless a pager holds back a part of it. */
  rewrite(text: string): void {
    if (this.#runs.length === 0) this.#host.write(text, true);
  }

  /** Forgets the pagers after a seek. A line that is on its way may have caused it, by starting a branch. */
  #reset(): void {
    this.#hasEntered = this.#startTimer !== undefined;
    if (!this.#hasEntered) this.#held = [];
    this.#runs = [];
    this.#newest = undefined;
    this.#host.show(undefined);
  }

  #takePart(part: TerminalPart): void {
    const run = this.#newest;
    if (part.is === 'pager-start' && this.#hasEntered) this.#start(part.options);
    else if (part.is === 'pager-text' && run) run.text += part.text;
    else if (part.is === 'pager-end' && run) run.isComplete = true;
    else if (part.is === 'output' || (part.is === 'pager-output' && !run)) {
      const last = this.#runs.at(-1);
      if (last === undefined) this.#host.write(part.text, false);
      else last.output += part.text;
    }
  }

  #start(options: PagerOptions): void {
    const run: Run = {
      text: '',
      keys: options.keys,
      isComplete: false,
      isStreaming: false,
      isShown: false,
      output: '',
    };
    this.#stopExpecting();
    this.#runs.push((this.#newest = run));
    setTimeout(() => {
      run.isStreaming = true;
      if (!run.isComplete) this.update();
    }, STREAM_MS);
    void this.#host.createPager(options).then(
      (pager) => {
        run.pager = pager;
        this.update();
      },
      () => this.quit(),
    );
  }

  /** Closes all pagers. */
  quit(): void {
    while (this.#runs[0]) this.#close(this.#runs[0]);
    this.#held = [];
  }

  #close({ pager, text, output, isComplete, isShown }: Run): void {
    this.#runs.shift();
    this.#host.show(undefined);
    const rows = pager && (!isShown || pager.view.flags.has('X')) ? pager.view.draw(undefined) : [];
    this.#host.write(rows.map((row) => `${row}\n`).join('') + text + output, false);
    // The command that writes to the pipe would keep the terminal.
    if (!isComplete && !this.#host.isAtPrompt()) this.#host.type('\x03');
  }

  /** Passes new text, keys and the terminal's size to the pager, and draws it. */
  update(): void {
    for (let run = this.#runs[0]; run; run = this.#runs[0]) {
      const { pager } = run;
      if (pager === undefined || !(run.isComplete || run.isStreaming)) return;
      if (this.#advance(run, pager)) return this.#host.show(pager.draw());
      this.#close(run);
    }
    while (!this.isActive && this.#held.length > 0) this.#host.type(this.#held.shift() ?? '');
  }

  /** Brings a pager up to date. Returns whether it stays open. */
  #advance(run: Run, pager: Pager): boolean {
    const { view } = pager;
    const { columns, rows } = this.#host.size();
    pager.resize(columns, rows);
    pager.append(run.text);
    pager.isComplete = run.isComplete;
    run.text = '';
    // Without text, the user needs to see the command's error.
    if (run.isComplete && view.lineCount === 0) return false;
    if (run.isComplete && !run.isShown && view.flags.has('F') && view.isAtEnd) return false;
    run.isShown = true;
    if (view.lineCount > 0) {
      for (const key of run.keys) pager.press(key);
      run.keys = '';
    }
    while (!pager.hasQuit && this.#held.length > 0) {
      const data = this.#held.shift() ?? '';
      const key = KEY.exec(data)?.[0] ?? '';
      pager.press(key);
      // The rest of a pasted text that happens to contain `q` must not run as a command.
      if (key !== data && !pager.hasQuit) this.#held.unshift(data.slice(key.length));
    }
    return !pager.hasQuit;
  }
}
