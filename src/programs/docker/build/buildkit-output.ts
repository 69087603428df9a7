/**
 * BuildKit's progress output. Follows util/progress/progressui of moby/buildkit.
 *
 * Simplified (Docker): A build runs one step at a time. On a terminal it does not redraw its
 * progress: it prints it at the end, or line by line once a step takes longer than three seconds.
 */
import type { Process } from '../../../host/index.ts';
import type { TimerHandle } from '../../../kernel/index.ts';
import type { BuildError } from './build-error.ts';
import type { BuildOutput, BuildSummary, StepOutcome } from './output.ts';

export type ProgressMode = 'plain' | 'tty' | 'quiet';

interface Task {
  readonly name: string;
  readonly startedAt: number;
  /** The terminal's rows for its finished parts. */
  readonly statuses: string[];
  /** The last lines of its output, each with its time. */
  readonly logs: string[];
}

/** Short rows are padded only this far, because the console may be narrower than it reports. */
const paddedWidth = 66;
const slowMs = 3_000;
const keptLogLines = 10;
const maxLineLength = 65_536;

/** Formats a size as BuildKit does: `269B`, `1.45kB`. */
export function formatTransferSize(bytes: number): string {
  if (bytes < 1e3) return `${bytes}B`;
  const power = bytes < 1e6 ? 1 : bytes < 1e9 ? 2 : 3;
  return `${(bytes / ([1, 1e3, 1e6, 1e9][power] ?? 1)).toFixed(2)}${' kMG'[power]}B`;
}

export class BuildKitOutput implements BuildOutput {
  private readonly process: Process;
  private readonly mode: ProgressMode;
  private readonly startedAt: number;
  private readonly address: number;
  private timer: TimerHandle | undefined;
  private task: Task | undefined;
  /** The task whose output the terminal shows while it runs. */
  private waitingFor: Task | undefined;
  private started = 0;
  private finished = 0;
  /** The terminal's rows that are not printed yet. */
  private rows = '';
  private isStreaming = false;
  private partialLine = '';

  constructor(process: Process, mode: ProgressMode) {
    this.process = process;
    this.mode = mode;
    this.startedAt = process.site.now;
    this.address = process.site.register({ receive: () => this.showWaiting() });
    process.onExit(() => {
      this.stopTimer();
      process.site.unregister(this.address);
    });
  }

  private stopTimer(): void {
    if (this.timer !== undefined) this.process.site.cancel(this.timer);
    this.timer = undefined;
  }

  private secondsSince(time: number): number {
    return (this.process.site.now - time) / 1000;
  }

  private printPlain(text: string): void {
    if (this.mode === 'plain') this.process.printError(`#${this.started} ${text}\n`);
  }

  /** Returns a row. The left text is cut at the terminal's width. */
  private align(left: string, right: string): string {
    const room = Math.max((this.process.tty?.columns ?? 80) - right.length - 2, 30);
    return `${left
      .replaceAll('\t', ' ')
      .slice(0, room)
      .padEnd(Math.min(room, paddedWidth - right.length - 1))} ${right}\n`;
  }

  private heading(state: string): string {
    const seconds = this.secondsSince(this.startedAt).toFixed(1);
    const text = `[+] Building ${seconds}s (${this.finished}/${this.started}) ${state}`;
    return this.align(text, 'docker:default');
  }

  private addRow(row: string): void {
    if (this.isStreaming) this.process.printError(row);
    else this.rows += row;
  }

  beginTask(name: string): void {
    if (this.started === 0) this.printPlain('building with "default" instance using docker driver');
    if (this.mode === 'plain') this.process.printError('\n');
    this.started += 1;
    this.task = { name, startedAt: this.process.site.now, statuses: [], logs: [] };
    this.printPlain(name);
    if (this.mode === 'tty') this.timer = this.process.site.after(slowMs, this.address, {});
  }

  addStatus(text: string, amount?: string): void {
    const shown = amount === undefined ? '' : ` ${amount}`;
    this.task?.statuses.push(this.align(` => => ${text}`, `${shown} 0.0s`.trim()));
    this.printPlain(`${text}${shown} done`);
  }

  /** Shows the progress so far, because the current task is slow. */
  private showWaiting(): void {
    if (this.task === undefined) return;
    if (!this.isStreaming) this.process.printError(this.heading('') + this.rows);
    this.isStreaming = true;
    this.waitingFor = this.task;
    this.addRow(this.align(` => ${this.task.name}`, '...'));
    for (const line of this.task.logs) this.addLogRow(line.slice(line.indexOf(' ') + 1));
  }

  private addLogRow(line: string): void {
    this.addRow(`${this.align(` => => # ${line}`, '').trimEnd()}\n`);
  }

  log(text: string): void {
    const lines = (this.partialLine + text).split('\n');
    this.partialLine = (lines.pop() ?? '').slice(0, maxLineLength);
    const { task } = this;
    if (task === undefined) return;
    const seconds = this.secondsSince(task.startedAt);
    const time = seconds.toFixed(seconds < 10 ? 3 : seconds < 100 ? 2 : 1);
    for (const line of lines) {
      if (task.logs.push(`${time} ${line}`) > keptLogLines) task.logs.shift();
      this.printPlain(`${time} ${line}`);
      if (this.waitingFor === task) this.addLogRow(line);
    }
  }

  private close(prefix: string, plainEnd: (seconds: string) => string): void {
    const { task } = this;
    if (task === undefined) return;
    this.stopTimer();
    if (this.partialLine !== '') this.log('\n');
    const seconds = `${this.secondsSince(task.startedAt).toFixed(1)}s`;
    this.printPlain(plainEnd(seconds));
    this.finished += 1;
    this.task = undefined;
    this.addRow(this.align(` => ${prefix}${task.name}`, seconds));
    for (const status of task.statuses) this.addRow(status);
  }

  endTask(outcome: StepOutcome): void {
    const word = outcome.toUpperCase();
    if (outcome === 'done') this.close('', (seconds) => `${word} ${seconds}`);
    else this.close(`${word} `, () => word);
  }

  private printRows(): void {
    if (this.mode !== 'tty' || this.started === 0) return;
    this.process.printError(this.heading('FINISHED') + (this.isStreaming ? '' : this.rows));
  }

  private printWarnings(warnings: readonly string[]): void {
    if (warnings.length === 0 || this.mode === 'quiet') return;
    const count = warnings.length === 1 ? '1 warning' : `${warnings.length} warnings`;
    const list = warnings.map((warning) => ` - ${warning}\n`).join('');
    this.process.printError(`\n ${count} found (use docker --debug to expand):\n${list}`);
  }

  succeed({ id, warnings }: BuildSummary): void {
    this.printRows();
    this.printWarnings(warnings);
    if (this.mode === 'quiet') this.process.print(`${id}\n`);
  }

  fail({ message, details }: BuildError, excerpt: string, warnings: readonly string[]): number {
    const { task } = this;
    this.close('ERROR ', () => `ERROR: ${details.ofTask ?? message}`);
    this.printRows();
    if (task !== undefined && this.mode !== 'quiet') {
      const logs = task.logs.map((line) => `${line}\n`).join('');
      this.process.printError(`------\n > ${task.name}:\n${logs}------\n`);
    }
    this.printWarnings(warnings);
    this.process.printError(`${excerpt}ERROR: failed to solve: ${message}\n`);
    return 1;
  }
}
