/** Tracks which typed commands and scripts failed, from the trace. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { recordOf } from '../../trace/records.ts';

export class CommandOutcomes {
  /** The times at which the failed commands were typed. */
  readonly failed = new Set<Ms>();
  /** The run numbers of the failed scripts. */
  readonly failedRuns = new Set<number>();
  /** When the running command in each terminal was typed. */
  private readonly typed = new Map<string, Ms>();

  /** Whether no typed command is running. */
  get isIdle(): boolean {
    return this.typed.size === 0;
  }

  handleEntry(entry: TraceEntry): void {
    if (entry.record.type === 'ran' && entry.record['code'] !== 0)
      this.failedRuns.add(Number(entry.record['run']));
    const record = recordOf(entry);
    if (record?.type === 'input') this.typed.set(record.on.terminal, entry.at);
    else if (record?.type === 'prompt' && record.isAtPrompt) {
      const typed = this.typed.get(record.terminal);
      this.typed.delete(record.terminal);
      if (typed !== undefined && record.last.status !== 0) this.failed.add(typed);
    }
  }
}
