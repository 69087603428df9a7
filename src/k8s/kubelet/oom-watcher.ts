/**
 * Records the Event SystemOOM when the whole node has run out of memory. A kill at a container's or a
 * Pod's limit gets none. Upstream: pkg/kubelet/oom/oom_watcher_linux.go.
 *
 * Simplified (CPU and memory): The kernel kills when the Pods use all of the node's memory. With reserved memory, a real
 * node kills earlier, at the limit of the cgroup of all Pods, and then has no Event SystemOOM.
 */
import type { KernelLine } from '../../host/kernel-facts/kernel-log.ts';
import type { Process } from '../../host/index.ts';
import type { EventDraft } from '../client/index.ts';
import { events } from './events.ts';

/** Reads the kernel's log from its start, so a restarted kubelet reports the earlier kills again. */
export function watchSystemOoms(process: Process, record: (draft: EventDraft) => void): void {
  const { buffer, followers } = process.machine.kernelLog;
  const read = ({ text }: KernelLine): void => {
    const [, name, pid = ''] = /^oom-kill:.*,global_oom,.*,task=(.*),pid=(\d+),/.exec(text) ?? [];
    if (name !== undefined) record(events.systemOom(name, pid));
  };
  for (const line of buffer) read(line);
  followers.add(read);
  process.onExit(() => followers.delete(read));
}
