/** Keeps the terminal's text, and passes what is printed to its listeners. */
import type { TerminalText } from '../../worker/protocol.ts';

export type TerminalListener = (text: TerminalText, isWhole: boolean) => void;

export class TerminalFeed {
  terminal = $state('console');
  isAtPrompt = $state(false);
  /** The whole text of the terminal, for listeners that subscribe later. */
  transcript = '';
  readonly #listeners = new Set<TerminalListener>();
  readonly #onCommandEnd: () => void;

  constructor(onCommandEnd: () => void) {
    this.#onCommandEnd = onCommandEnd;
  }

  get whole(): TerminalText {
    return { terminal: this.terminal, text: this.transcript, isAtPrompt: this.isAtPrompt };
  }

  take(text: TerminalText, isWhole: boolean): void {
    this.terminal = text.terminal;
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
