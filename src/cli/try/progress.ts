/** Writes the progress of `kubarium try` to standard error. */
import { printable, wrapText } from '../terminal-text.ts';
import { writeOutput } from '../write-output.ts';

const clearLine = '\r\u001b[K';

export class ProgressLog {
  private readonly isTerminal = process.stderr.isTTY && process.env['TERM'] !== 'dumb';
  private step = '';
  private status = '';

  /** Prints lines that stay. */
  print(...lines: readonly string[]): void {
    const text = lines.map((line) => `${printable(line)}\n`).join('');
    writeOutput('stderr', this.status === '' ? text : clearLine + text + this.status);
  }

  /**
   * A terminal shows only the current step. A log gets one line for each.
   * @param done the share of the whole work, from 0 to 1.
   */
  showStep(step: string, done: number): void {
    const line = printable(`${String(Math.floor(done * 100)).padStart(3)}% ${step}`);
    if (this.isTerminal) this.showStatus(wrapText(line, (process.stderr.columns || 80) - 1)[0]);
    else if (step !== this.step) this.print(line);
    this.step = step;
  }

  end(): void {
    this.showStatus();
  }

  private showStatus(status = ''): void {
    if (status !== this.status) writeOutput('stderr', clearLine + status);
    this.status = status;
  }
}
