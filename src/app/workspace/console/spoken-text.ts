/** Chooses the words that a screen reader gets for a terminal's output and for its line. */
import type { Line } from '../../../lib/terminal/tab-completion.ts';
import { withoutEscapes } from './output.ts';

/** The number of characters that are read of one command's output, or of one burst of it. */
const OUTPUT_MAX = 1200;
/** Real ms without output after which a new burst starts, as in `kubectl get pods --watch`. */
const BURST_GAP_MS = 5000;

export class OutputFilter {
  #prompt = '';
  #awaitsEcho = false;
  #length = 0;
  #printedAt = 0;

  /** Continues after a text that is not read, as after a seek. `prompt` is '' while a command runs. */
  reset(prompt: string): void {
    this.#prompt = withoutEscapes(prompt);
    this.#awaitsEcho = prompt !== '';
    this.#length = 0;
  }

  /**
   * Returns new output without the command's echo. The prompt is included only if it has changed, or
   * if the command printed nothing.
   * @param cutNote follows the start of a long output.
   */
  take(printed: string, isAtPrompt: boolean, cutNote: string): string {
    if (printed === '') return '';
    const lines = withoutEscapes(printed).split('\n');
    const prompt = isAtPrompt ? (lines.pop() ?? '') : undefined;
    const output = lines.slice(this.#awaitsEcho ? 1 : 0).join('\n');
    this.#awaitsEcho = false;
    const spoken = this.#limit(output, cutNote);
    if (prompt === undefined) return spoken;
    const isNews = this.#prompt !== '' && (this.#length === 0 || prompt !== this.#prompt);
    this.reset(prompt);
    return isNews ? `${spoken}\n${prompt}` : spoken;
  }

  #limit(output: string, cutNote: string): string {
    if (performance.now() - this.#printedAt > BURST_GAP_MS) this.#length = 0;
    this.#printedAt = performance.now();
    const room = OUTPUT_MAX - this.#length;
    if (room < 0) return '';
    const text = output.replaceAll(/[ \t]+/g, ' ').trim();
    this.#length += text.length;
    return text.length <= room ? text : `${text.slice(0, room).replace(/\n.*$/, '')}\n${cutNote}`;
  }
}

/**
 * Returns what a text field would say after a key: the character or word at the cursor, the deleted
 * text, or a line from the history. A screen reader echoes typed characters by itself.
 */
export function describeEdit(before: Line, after: Line, key: string): string {
  if (!/^\p{Control}/u.test(key) || key.includes('\r')) return '';
  const { text, cursor } = after;
  if (text === before.text) {
    const distance = Math.abs(cursor - before.cursor);
    return distance === 0
      ? ''
      : ((distance === 1 ? /./u : /\S+/).exec(text.slice(cursor))?.[0] ?? '');
  }
  const deleted = before.text.slice(cursor, cursor + before.text.length - text.length);
  const isDeletion = text.slice(0, cursor) + deleted + text.slice(cursor) === before.text;
  return isDeletion && !/[[O][AB]$/.test(key) ? deleted : text;
}
