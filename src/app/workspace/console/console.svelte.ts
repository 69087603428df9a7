/** The console's state: the line, history, completion and pasting. Both console views share it. */
import { appendToHistory, storedHistory } from './stored-history.ts';
import { world } from '../../state/world.svelte.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import type { EditorAction } from './line-editor.ts';
import { LineEditor } from './line-editor.ts';

/** A larger paste is offered to the editor instead. */
export const PASTE_MAX = 64 * 1024;
const TYPING_MS = 420;

const noop = (): void => undefined;

export interface ConsoleView {
  redraw(): void;
  clear(): void;
  /** Prints text that is not part of the session, such as completion choices. */
  note(text: string): void;
  focus(): void;
  readonly columns: number;
}

interface RunOptions {
  /** Whether the command is only typed, for the learner to finish. */
  readonly isDraft?: boolean | undefined;
  readonly takesFocus?: boolean;
}

/** A command that was clicked. */
interface ClickedCommand extends RunOptions {
  readonly command: string;
  readonly resolve: (output: string | undefined) => void;
}

class Console {
  readonly editor = new LineEditor(storedHistory.read());
  /** A paste too large for a line: offered to the editor instead. */
  refusedPaste = $state<string | undefined>();
  view: ConsoleView | undefined;
  /**
   * Whether the console has the focus only because nothing else needed it. Until something is
   * typed, keys other than characters still go to the page and the browser.
   */
  hasBorrowedFocus = false;
  /** Lines that were sent but not echoed yet. They stay visible until they are. */
  sent: readonly string[] = [];
  /** Finishes the typing animation at once, so that the user's next key need not wait for it. */
  #finishTyping = noop;
  /** Clicked commands that wait for the prompt, in order. */
  waiting = $state.raw<readonly ClickedCommand[]>([]);
  /** The clicked commands that have been typed. */
  typed = $state.raw<ReadonlySet<string>>(new Set());
  /** Runs before a line goes to the shell. */
  beforeLine: (() => Promise<void>) | undefined;
  /** Resolves when `beforeLine` has run for every line so far. Later input waits, to keep its order. */
  #prepared = Promise.resolve();
  #typing: ClickedCommand | undefined;
  /** The line that was entered at the prompt, until the next prompt. */
  #running: { readonly job: ClickedCommand | undefined; output: string } | undefined;
  #prompts: number | undefined;
  /** The text that an offered line has replaced at the prompt. */
  #setAside = '';

  constructor() {
    // The commands of other tabs go first, so that Up still recalls this tab's last one.
    storedHistory.watch(() => {
      const { history, line } = this.editor;
      const others = storedHistory.read().filter((each) => !history.includes(each));
      if (others.length > 0 && line.text === '' && !world.onExamInput)
        this.editor.history = [...others, ...history];
    });
    world.stall.onRestart = () => {
      this.sent = [];
      this.#prepared = Promise.resolve();
    };
    world.onTerminal(({ text, prompts }, isWhole) => {
      const hasPrompted = prompts !== this.#prompts && world.isAtPrompt;
      if (world.isAtPrompt) this.#prompts = prompts;
      // After a seek or a new session, the waiting commands no longer apply.
      if (isWhole && world.isOpen) this.cancelWaiting();
      if (this.#running?.job) this.#running.output += text;
      if (isWhole || hasPrompted) this.#finish(isWhole ? undefined : this.#running?.output);
    });
  }

  /** Whether the shell is at its own prompt, and not at the `> ` of an unfinished command. */
  get #isFree(): boolean {
    return !this.#typing && !this.#running && world.isAtPrompt && !/\n> $/.test(world.transcript);
  }

  /** The prompt at which the shell waits, or '' while a command runs. */
  get prompt(): string {
    const { transcript, isAtPrompt } = world;
    return isAtPrompt ? transcript.slice(transcript.lastIndexOf('\n') + 1) : '';
  }

  get isIdle(): boolean {
    return this.#isFree && this.waiting.length === 0;
  }

  /** Handles input in the form that a terminal sends. */
  handleInput(data: string): void {
    this.#finishTyping();
    this.hasBorrowedFocus = false;
    if (data.length > PASTE_MAX) return this.refusePaste(data);
    const isPaste = data.startsWith('\x1b[200~');
    this.#apply(this.editor.key(isPaste ? data.slice(6).replace('\x1b[201~', '') : data));
  }

  borrowFocus(): void {
    this.view?.focus();
    this.hasBorrowedFocus = this.editor.line.text === '';
  }

  /** Whether a key should go to the page instead of the terminal. */
  isPageKey(event: KeyboardEvent): boolean {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (/^F\d/.test(key)) return true;
    if (key === 'Escape') return this.editor.searchPrompt === undefined;
    if (!this.hasBorrowedFocus || event.getModifierState('AltGraph')) return false;
    // Ctrl+C always interrupts the running command.
    if (ctrlKey && key === 'c') return false;
    return key === 'Tab' || ctrlKey || metaKey || (altKey && key.length > 1);
  }

  refusePaste(text: string): void {
    this.refusedPaste = text;
    world.notify(
      i18n.current.pasteTooLarge(`${Math.ceil(text.length / 1024).toLocaleString('en')} kB`),
      'bad',
    );
  }

  /** Puts a line at the prompt. What was typed there comes back after Enter or Ctrl+C. */
  offer(line: string): void {
    this.#finishTyping();
    const { text } = this.editor.line;
    if (!line.startsWith(text) && !this.editor.history.includes(text)) this.#setAside ||= text;
    this.editor.set(line);
    this.hasBorrowedFocus = false;
    this.view?.redraw();
    this.view?.focus();
  }

  #apply(action: EditorAction): void {
    if ((action.do === 'send' || action.do === 'interrupt') && this.editor.line.text === '') {
      this.editor.set(this.#setAside);
      this.#setAside = '';
    }
    if (action.do === 'send') return this.#send(action.lines);
    if (action.do === 'redraw') this.view?.redraw();
    if (action.do === 'clear') this.view?.clear();
    if (action.do === 'complete') void this.complete();
    const { terminal } = world;
    if (action.do === 'interrupt' || action.do === 'end-of-file') {
      this.view?.redraw();
      const type = action.do;
      const send = async (): Promise<void> => {
        await this.#prepared;
        await world.act({ type, terminal });
        // Until the worker answers, the line that it is busy with stays visible.
        this.sent = [];
        this.view?.redraw();
      };
      void (action.do === 'interrupt' ? world.stall.interrupt(send) : send());
    }
  }

  #send(lines: readonly string[], job?: ClickedCommand): void {
    if (world.isAtPrompt) this.#running ??= { job, output: '' };
    // A shell at its prompt echoes pasted lines one by one, as it reaches them.
    this.sent = [...this.sent, ...(world.isAtPrompt ? lines.slice(0, 1) : lines)];
    this.view?.redraw();
    // An exam's task has a history of its own, which is part of its session.
    if (!world.onExamInput) lines.forEach(appendToHistory);
    void this.#enter(lines.join('\n'));
  }

  /** Sends a line, unless the lesson forbids it. A forbidden line still enters the history. */
  async #enter(text: string): Promise<void> {
    const refused = world.lesson?.isRestricted && (await world.director?.refusedIn(text));
    if (refused === undefined) {
      this.#prepared = this.#prepared.then(this.beforeLine).catch(console.warn);
      await this.#prepared;
      return world.act({ type: 'line', terminal: world.terminal, text });
    }
    if (world.isAtPrompt) this.#finish(undefined);
    this.sent = [];
    this.view?.redraw();
    world.notice = { text: i18n.current.notInThisStep(refused), kind: 'bad', closesOnInput: true };
  }

  async complete(): Promise<void> {
    const { line } = this.editor;
    // Over ssh, the prompt names the machine whose files and commands are meant.
    const host = /@([\w-]+).*$/.exec(world.transcript.slice(-200))?.[1];
    const [found, { applyCompletion, formatColumns }] = await Promise.all([
      world.director?.complete(host ?? world.terminal, line.text, line.cursor),
      import('../../../lib/tab-completion.ts'),
    ]);
    if (found === undefined || this.editor.line.text !== line.text) return;
    const { line: next, choices } = applyCompletion(line, found);
    this.editor.set(next.text, next.cursor);
    if (choices.length > 0) this.view?.note(formatColumns(choices, this.view.columns));
    this.view?.redraw();
  }

  /**
   * Types a command and runs it, as soon as the shell is at its prompt. Resolves with what the console
   * printed up to the next prompt, or with undefined if the command did not run to its end.
   */
  run(command: string, options: RunOptions = {}): Promise<string | undefined> {
    return new Promise((resolve) => {
      this.waiting = [...this.waiting, { ...options, command, resolve }];
      this.#next();
    });
  }

  cancelWaiting(): void {
    const { waiting } = this;
    this.waiting = [];
    for (const job of waiting) job.resolve(undefined);
  }

  #finish(output: string | undefined): void {
    this.#running?.job?.resolve(output);
    this.#running = undefined;
    // After the screen has shown the prompt.
    queueMicrotask(() => this.#next());
  }

  #next(): void {
    const [job, ...others] = this.waiting;
    if (job === undefined || !this.#isFree) return;
    this.waiting = others;
    this.#type(job);
  }

  /** Types a command slowly enough to be read. What the learner had typed comes back after it. */
  #type(job: ClickedCommand): void {
    const { command, isDraft = false, takesFocus = true } = job;
    const before = this.editor.line;
    this.#typing = job;
    this.typed = new Set(this.typed).add(command);
    if (takesFocus) this.view?.focus();
    this.hasBorrowedFocus = !isDraft && before.text === '';
    const start = performance.now();
    const step = (time: number): void => {
      const share = Math.min(1, Math.max(0, (time - start) / TYPING_MS));
      if (share === 1) return this.#finishTyping();
      this.editor.set(command.slice(0, Math.ceil(share * command.length)));
      this.view?.redraw();
      frame = requestAnimationFrame(step);
    };
    let frame = requestAnimationFrame(step);
    this.#finishTyping = () => {
      cancelAnimationFrame(frame);
      this.#finishTyping = noop;
      this.editor.set(command);
      this.#typing = undefined;
      if (isDraft) {
        job.resolve(undefined);
        this.#finish(undefined);
      } else {
        this.editor.submit();
        this.editor.set(before.text, before.cursor);
        this.#send([command], job);
      }
      this.view?.redraw();
    };
  }
}

export const shell = new Console();
