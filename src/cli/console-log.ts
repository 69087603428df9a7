/** Collects what the console's terminals print, including those that were closed. */
import type { TraceEntry } from '../kernel/index.ts';
import { terminalNumber } from '../lib/terminal/terminal-name.ts';

export class ConsoleLog {
  private readonly texts = new Map<number, string>();

  take({ record }: TraceEntry): void {
    const isClosed = record.type === 'prompt' && record['isClosed'] === true;
    if (record.type !== 'terminal' && !isClosed) return;
    const number = terminalNumber(String(record['terminal']));
    const more = isClosed ? '[closed]\n' : String(record['text']);
    if (number !== undefined) this.texts.set(number, (this.texts.get(number) ?? '') + more);
  }

  /** One terminal's text after the other. If there are several, each has a heading. */
  get text(): string {
    return [...this.texts]
      .sort(([a], [b]) => a - b)
      .map(([number, text]) => (this.texts.size > 1 ? `==> terminal ${number} <==\n${text}` : text))
      .join('\n\n');
  }
}
