/** Tracks which typed commands and scripts failed, from the trace. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';

export class CommandOutcomes {
  /** The times at which the failed commands were typed. */
  readonly failed = new Set<Ms>();
  /** The run numbers of the failed scripts. */
  readonly failedRuns = new Set<number>();
  /** When the running command on each site was typed. */
  private readonly typed = new Map<number, Ms>();

  /** Whether no typed command is running. */
  get isIdle(): boolean {
    return this.typed.size === 0;
  }

  handleEntry({ at, site, record }: TraceEntry): void {
    if (record.type === 'input') this.typed.set(site, at);
    else if (record.type === 'ran' && record['code'] !== 0) {
      this.failedRuns.add(Number(record['run']));
    } else if (record.type === 'prompt' && record['isAtPrompt'] === true) {
      const typed = this.typed.get(site);
      this.typed.delete(site);
      const { status } = record['last'] as { readonly status: number };
      if (typed !== undefined && status !== 0) this.failed.add(typed);
    }
  }
}
