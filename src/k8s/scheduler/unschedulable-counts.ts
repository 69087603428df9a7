/** Counts the unschedulable Pods of each workload, and names one that reaches Kubarium's limit. */
import { workloadNameOf } from '../../api/kinds/pod/workload-name.ts';
import type { Pod } from '../../api/types.gen.ts';
import { showRunawayNote } from '../../host/notes/runaway-note.ts';
import type { Ms, Site } from '../../kernel/index.ts';
import { maxUnschedulablePods } from '../client/index.ts';

export class UnschedulableCounts {
  private readonly site: Site;
  /** Each workload's count, and the time of its first unschedulable Pod. */
  private readonly workloads = new Map<string, { count: number; readonly since: Ms }>();
  private readonly workloadOf = new Map<string, string>();

  constructor(site: Site) {
    this.site = site;
  }

  add(key: string, pod: Pod): void {
    if (this.workloadOf.has(key)) return;
    const workload = workloadNameOf(pod);
    const entry = this.workloads.get(workload) ?? { count: 0, since: this.site.now };
    this.workloadOf.set(key, workload);
    this.workloads.set(workload, entry);
    entry.count += 1;
    if (entry.count === maxUnschedulablePods)
      showRunawayNote(this.site, 'unschedulablePods', { workload, since: entry.since, command: 0 });
  }

  /** Forgets a Pod that has a node, or is gone. */
  remove(key: string): void {
    const workload = this.workloadOf.get(key) ?? '';
    const entry = this.workloads.get(workload);
    this.workloadOf.delete(key);
    if (entry !== undefined && (entry.count -= 1) === 0) this.workloads.delete(workload);
  }
}
