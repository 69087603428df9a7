/** nano's status line: a message, or a question that takes the keys. */
import type { Key } from '../key-mode.ts';

export interface Prompt {
  readonly label: string;
  /** The help lines' entries besides Cancel, such as `Y Yes`, and what each does. */
  readonly choices?: Readonly<Record<string, () => void>>;
  /** Takes the typed text. Without it, the question is answered with a choice. */
  readonly submit?: (text: string) => void;
  readonly cancel?: () => void;
}

/** Returns nano's name for a key, such as `^K`, `M-6` or `Enter`. */
export const nameOf = ({ key, ctrlKey, altKey }: Key): string =>
  (altKey ? 'M-' : '') + (ctrlKey ? '^' : '') + (key.length === 1 ? key.toUpperCase() : key);

/** Returns the key for an entry of the help lines, such as `^K Cut`. */
export const keyOfEntry = (entry: string): Key => ({
  key: entry.charAt(entry.indexOf(' ') - 1).toLowerCase(),
  ctrlKey: entry.startsWith('^'),
  altKey: entry.startsWith('M-'),
});

export class StatusLine {
  message = '';
  prompt: Prompt | undefined;
  /** The answer so far, and the cursor in it. */
  text = '';
  cursor = 0;

  ask(prompt: Prompt, text = ''): void {
    this.prompt = prompt;
    this.#set(text, '');
  }

  /** Handles a key while a question is open. `typed` is the character that it types, if any. */
  press(name: string, typed: string): void {
    const { choices = {}, submit, cancel } = this.prompt ?? {};
    let answer = Object.entries(choices).find(([entry]) => entry.startsWith(`${name} `))?.[1];
    if (submit && (name === 'Enter' || name === '^M')) answer = () => submit(this.text);
    if (answer === undefined && name !== '^C') return submit && this.#edit(name, typed);
    this.prompt = undefined;
    if (answer === undefined) this.message = 'Cancelled';
    (answer ?? cancel)?.();
  }

  #edit(name: string, typed: string): void {
    const { text, cursor } = this;
    const [before, after] = [text.slice(0, cursor), text.slice(cursor)];
    if (name === 'Backspace' || name === '^H') this.#set(before.replace(/.$/u, ''), after);
    else if (name === 'Delete' || name === '^D') this.#set(before, after.replace(/^./u, ''));
    else if (name === 'Home' || name === '^A') this.#set('', text);
    else if (name === 'End' || name === '^E') this.#set(text, '');
    else if (name === '^K') this.#set(after === '' ? '' : before, '');
    else if (name === 'ArrowLeft') this.cursor = before.replace(/.$/u, '').length;
    else if (name === 'ArrowRight') this.cursor += /^./u.exec(after)?.[0].length ?? 0;
    else this.#set(before + typed, after);
  }

  #set(before: string, after: string): void {
    this.text = before + after;
    this.cursor = before.length;
  }
}

/** Returns `1 line` or `2 lines`. */
export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;
