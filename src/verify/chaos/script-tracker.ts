/** Tracks the scripts of a chaos run from the trace: which are running, and what each printed. */
import type { TraceEntry } from '../../kernel/index.ts';

export class ScriptTracker {
  private readonly running = new Set<number>();
  private readonly printed = new Map<number, string>();

  /** Whether all scripts have ended. */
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

  /** Returns the non-empty lines that a script printed. */
  linesOf(run: number): readonly string[] {
    return (this.printed.get(run) ?? '').split('\n').filter((line) => line !== '');
  }
}
