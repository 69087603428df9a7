import type { Process } from '../../../host/index.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { startedWith } from '../../../lib/corrections.ts';

/** Only a loop without a pause starts this many clients in this time. */
const loop = { starts: 300, ms: 5_000 };
/** The recent starts in each container, or on each machine. */
const recentStarts = new WeakMap<object, { since: number; count: number }>();

/** Counts a start of `wget` or `curl`, and shows a note if it belongs to a load loop. */
export function noteLoadLoop({ cgroup, machine, site }: Process): void {
  const recent = recentStarts.get(cgroup ?? machine);
  if (recent === undefined || site.now - recent.since > loop.ms)
    recentStarts.set(cgroup ?? machine, { since: site.now, count: 1 });
  else if (++recent.count === loop.starts && startedWith(machine, 'resourceModel'))
    showNote(machine, 'loadLoop');
}
