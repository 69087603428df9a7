import { stripVTControlCharacters } from 'node:util';
import {
  type Completion,
  applyCompletion,
  formatColumns,
} from '../../../lib/terminal/tab-completion.ts';

/**
 * A terminal's line discipline (Linux n_tty, cooked mode), with a shell's history and Tab completion.
 * Real clients send keys and show only the echo, but simulated terminals take whole lines. This class
 * echoes and edits the keys, and converts line endings in output to CRLF.
 */
export class LineDiscipline {
  columns = 80;
  private readonly enter: (text: string) => void;
  private readonly echo: (text: string) => void;
  private readonly candidates: (line: string) => Completion | undefined;
  private line: string[] = [];
  private escape = '';
  /** The last line of output, which precedes the typed text. */
  private prompt = '';
  private readonly history: string[] = [];
  /** The position in the history. The history's length means the new line. */
  private recalled = 0;
  private draft = '';

  /**
   * @param enter receives lines, `\x03` and `\x04` (end of file).
   * @param echo receives the text to show.
   * @param candidates returns the completions of a line's last word.
   */
  constructor(
    enter: (text: string) => void,
    echo: (text: string) => void,
    candidates: (line: string) => Completion | undefined,
  ) {
    this.enter = enter;
    this.echo = echo;
    this.candidates = candidates;
  }

  /** Handles key presses. */
  handleInput(text: string): void {
    for (const key of text) this.key(key);
  }

  /** Converts line endings in output to CRLF. */
  translateOutput(text: string): string {
    const output = this.prompt + text;
    this.prompt = output.slice(output.lastIndexOf('\n') + 1).slice(-1000);
    return text.replaceAll(/\r?\n/g, '\r\n');
  }

  private key(key: string): void {
    if (this.escape !== '' || key === '\x1b') {
      this.escape += key;
      if (!/^\x1b(?:[^[O]|[[O][^A-Za-z~]*[A-Za-z~])/.test(this.escape)) return;
      // Of the escape sequences, only the up and down keys are handled.
      const arrow = /^\x1b[[O]([AB])$/.exec(this.escape)?.[1];
      this.escape = '';
      if (arrow !== undefined) this.recall(arrow === 'A' ? -1 : 1);
      return;
    }
    const control = controls[key];
    if (control !== undefined) return control(this);
    if (key < ' ') return;
    this.append(key);
  }

  private append(key: string): void {
    this.line.push(key);
    // A terminal moves to the next row only with the next character.
    this.echo(this.isAtRowStart ? `${key} \b` : key);
  }

  private get isAtRowStart(): boolean {
    return (stripVTControlCharacters(this.prompt).length + this.line.length) % this.columns === 0;
  }

  /** Replaces the typed text, and redraws the part that differs. */
  private replace(text: string): void {
    const keys = [...text];
    const differs = this.line.findIndex((key, index) => key !== keys[index]);
    if (differs >= 0) this.erase((line) => line.length - differs);
    for (const key of keys.slice(this.line.length)) this.append(key);
  }

  /** Shows an older (-1) or newer (1) line of the history. */
  private recall(step: number): void {
    const { history, recalled } = this;
    if (recalled + step < 0 || recalled + step > history.length) return;
    if (recalled === history.length) this.draft = this.line.join('');
    this.recalled += step;
    this.replace(history[this.recalled] ?? this.draft);
  }

  /** Handles Tab: completes the last word, or lists the choices. */
  complete(): void {
    const text = this.line.join('');
    const completion = this.candidates(text);
    if (completion === undefined) return;
    const { line, choices } = applyCompletion({ text, cursor: text.length }, completion);
    if (choices.length > 0) {
      const list = formatColumns(choices, this.columns).replaceAll('\n', '\r\n');
      this.echo(`\r\n${list}\r\n${this.prompt}`);
      this.line = [];
    }
    this.replace(line.text);
  }

  /** Handles Enter. */
  finish(): void {
    const text = this.line.join('');
    if (text.trim() !== '' && text !== this.history.at(-1)) this.history.push(text);
    this.recalled = this.history.length;
    this.prompt = '';
    this.echo('\r\n');
    this.flush('\n');
  }

  flush(end: string): void {
    const text = this.line.join('') + end;
    this.line = [];
    this.enter(text);
  }

  interrupt(): void {
    this.line = [];
    this.recalled = this.history.length;
    this.prompt = '';
    this.echo('^C\r\n');
    this.enter('\x03');
  }

  endOfFile(): void {
    if (this.line.length > 0) this.flush('');
    else this.enter('\x04');
  }

  /** Erases the last `count(line)` characters. */
  erase(count: (line: readonly string[]) => number): void {
    for (let left = Math.min(count(this.line), this.line.length); left > 0; left--) {
      this.echo(this.isAtRowStart ? `\x1b[A\x1b[${this.columns}G\x1b[K` : '\b \b');
      this.line.pop();
    }
  }
}

const one = () => 1;
const all = (line: readonly string[]) => line.length;
const word = (line: readonly string[]) => /\S*\s*$/.exec(line.join(''))?.[0].length ?? 0;

const controls: Readonly<Record<string, (discipline: LineDiscipline) => void>> = {
  '\r': (discipline) => discipline.finish(),
  '\n': (discipline) => discipline.finish(),
  '\t': (discipline) => discipline.complete(),
  '\x03': (discipline) => discipline.interrupt(),
  '\x04': (discipline) => discipline.endOfFile(),
  '\x7f': (discipline) => discipline.erase(one),
  '\b': (discipline) => discipline.erase(one),
  '\x15': (discipline) => discipline.erase(all),
  '\x17': (discipline) => discipline.erase(word),
};
