/** Keeps one terminal's text, and passes what is printed to its listeners. */
import { terminalName } from '../../lib/terminal/terminal-name.ts';
import type { TerminalText } from '../../worker/protocol.ts';

export type TerminalListener = (text: TerminalText, isWhole: boolean) => void;

const COMPARED_LENGTH = 50_000;

export class TerminalFeed {
  readonly number: number;
  readonly terminal: string;
  /** Whether the terminal exists at the time that is shown. The first one always does. */
  isOpen = $state(false);
  /** The last line that was entered at the prompt. */
  command = $state('');
  isAtPrompt = $state(false);
  /** The whole text of the terminal, for listeners that subscribe later. */
  transcript = '';
  /** Where the shell that prompts is. */
  place: Pick<TerminalText, 'directory' | 'isOtherShell'> = {};
  #prompts: number | undefined;
  readonly #listeners = new Set<TerminalListener>();
  readonly #onCommandEnd: () => void;

  constructor(number: number, onCommandEnd: () => void) {
    this.number = number;
    this.terminal = terminalName(number);
    this.isOpen = number === 1;
    this.#onCommandEnd = onCommandEnd;
  }

  get whole(): TerminalText {
    const { terminal, transcript, isAtPrompt, command } = this;
    const prompts = this.#prompts;
    return {
      terminal,
      text: transcript,
      isAtPrompt,
      command,
      ...this.place,
      ...(prompts !== undefined && { prompts }),
    };
  }

  /** Takes this terminal's part of an update. After a reset without one, it is closed. */
  update(texts: readonly TerminalText[], isReset: boolean): void {
    const { terminal } = this;
    const own = texts.filter((text) => text.terminal === terminal);
    if (isReset && own.length === 0 && this.number > 1)
      own.push({ terminal, text: '', isAtPrompt: false, isClosed: true });
    for (const text of own) this.#take(text, isReset || text.isClosed === true);
  }

  /**
   * Takes this terminal's whole text after a seek, if it has changed.
   * @param isArrival whether the world has caught up. More text is then ordinary output, so that the
   * commands that were entered meanwhile go on.
   */
  jump(texts: readonly TerminalText[], isArrival: boolean): void {
    for (const own of texts.filter(({ terminal }) => terminal === this.terminal)) {
      if (isArrival && !own.isClosed && own.text.startsWith(this.transcript))
        this.#take({ ...own, text: own.text.slice(this.transcript.length) }, false);
      else this.#take(own, true);
    }
  }

  /**
   * Takes the whole text as a continuation of a snapshot's, which keeps the console's scroll position
   * and selection. Returns false if it is none. Either text may lack its start.
   */
  continueWith(texts: readonly TerminalText[]): boolean {
    const own = texts.find(({ terminal }) => terminal === this.terminal);
    if (own === undefined) return !this.isOpen;
    const end = this.transcript.slice(-COMPARED_LENGTH);
    const at = end === '' ? -1 : own.text.lastIndexOf(end);
    if (at < 0) return false;
    const { parts: _parts, ...state } = own;
    const text = own.text.slice(at + end.length);
    if (text !== '' || own.isAtPrompt !== this.isAtPrompt) this.#take({ ...state, text }, false);
    return true;
  }

  #take(text: TerminalText, isWhole: boolean): void {
    const { directory, isOtherShell } = text;
    this.place = { ...(directory && { directory }), ...(isOtherShell && { isOtherShell }) };
    this.#prompts = text.prompts;
    this.isOpen = text.isClosed !== true;
    this.command = text.command ?? '';
    if (text.isAtPrompt && !this.isAtPrompt && !isWhole) this.#onCommandEnd();
    this.isAtPrompt = text.isAtPrompt;
    this.transcript = isWhole ? text.text : this.transcript + text.text;
    for (const listener of this.#listeners) listener(text, isWhole);
  }

  /** Subscribes to the terminal, starting with its whole text. Returns the unsubscribe function. */
  subscribe(listener: TerminalListener): () => void {
    this.#listeners.add(listener);
    listener(this.whole, true);
    return () => this.#listeners.delete(listener);
  }
}
