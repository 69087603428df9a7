/** The scripts of a run of chaos, as the trace tells of them: which still run, and what each printed. */
import type { TraceEntry } from '../../kernel/index.ts';

export class Scripts {
  private readonly running = new Set<number>();
  private readonly printed = new Map<number, string>();

  /** None is at work: nothing more will be done to the cluster. */
  get haveEnded(): boolean {
    return this.running.size === 0;
  }

  begin(run: number): void {
    this.running.add(run);
  }

  follow({ record }: TraceEntry): void {
    const run = record['run'] as number;
    if (record.type === 'ran') this.running.delete(run);
    if (record.type !== 'output') return;
    this.printed.set(run, (this.printed.get(run) ?? '') + String(record['text']));
  }

  /** What one of them has printed, without empty lines. */
  linesOf(run: number): readonly string[] {
    return (this.printed.get(run) ?? '').split('\n').filter((line) => line !== '');
  }
}
