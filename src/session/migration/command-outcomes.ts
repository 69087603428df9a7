/** Which typed commands and scripts failed, as history tells it. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';

export class CommandOutcomes {
  /** The moments at which they were typed. */
  readonly failed = new Set<Ms>();
  /** Scripts, by their number. */
  readonly failedRuns = new Set<number>();
  /** What each machine's shells are busy with. */
  private readonly typed = new Map<number, Ms>();

  /** Whether nobody waits for a command to end. */
  get isQuiet(): boolean {
    return this.typed.size === 0;
  }

  take({ at, site, record }: TraceEntry): void {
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
