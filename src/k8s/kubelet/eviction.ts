/**
 * Evicts Pods that exceed their ephemeral storage limits. While any Pod has such a limit, usage is
 * checked every ten seconds. Upstream: pkg/kubelet/eviction/eviction_manager.go
 * (localStorageEviction).
 *
 * Simplified (Nodes): The kubelet evicts a Pod that exceeds its own ephemeral storage limit, but
 * none when the node runs out of memory or disk. Logs do not count as ephemeral storage.
 */
import { formatQuantity, quantityOf, quantityValue } from '../../api/quantity.ts';
import { podLimits } from '../../api/kinds/pod/queries.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Container } from '../../host/runtime/index.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import type { PodWorker } from './pod-worker.ts';

const storage = 'ephemeral-storage';

interface EvictionContext extends NodeContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
}

export class EvictionManager {
  private readonly kubelet: EvictionContext;
  private isWatching = false;

  constructor(kubelet: EvictionContext) {
    this.kubelet = kubelet;
  }

  /** Schedules the next check if the Pod has a storage limit. */
  watch(pod: Pod): void {
    if (this.isWatching || !isLimited(pod)) return;
    this.isWatching = true;
    const { timers } = this.kubelet;
    timers.after(timing.evictionMonitoringPeriod, 'eviction manager', () => this.synchronize());
  }

  private synchronize(): void {
    this.isWatching = false;
    for (const worker of this.kubelet.workers.values()) {
      if (worker.isTerminating || !isLimited(worker.pod)) continue;
      const message = this.checkPodLimits(worker);
      if (message === undefined) this.watch(worker.pod);
      else worker.evict(message);
    }
  }

  /** Returns upstream's eviction message if the Pod exceeds a limit. */
  private checkPodLimits(worker: PodWorker): string | undefined {
    const { pod, volumes } = worker;
    let used = 0;
    for (const { name, emptyDir } of pod.spec.volumes ?? []) {
      const volume = emptyDir === undefined ? undefined : volumes.get(name);
      const bytes = volume?.files.writtenBytes(volume.path) ?? 0;
      const { sizeLimit } = emptyDir ?? {};
      if (sizeLimit !== undefined && isAbove(bytes, sizeLimit)) {
        return `Usage of EmptyDir volume "${name}" exceeds the limit "${sizeLimit}". `;
      }
      if (emptyDir?.medium !== 'Memory') used += bytes;
    }
    const running = this.kubelet.runtime
      .recordsOf(worker.uid)
      .containers.filter(({ state }) => state === 'running');
    used += running.reduce((sum, { files }) => sum + files.writtenBytes(), 0);
    const most = podLimits(pod)[storage];
    if (most !== undefined && used > most) {
      const limit = formatQuantity(quantityOf(most, 'BinarySI'));
      return `Pod ephemeral local storage usage exceeds the total limit of containers ${limit}. `;
    }
    return running
      .map((container) => checkContainerLimit(pod, container))
      .find((one) => one !== undefined);
  }
}

function checkContainerLimit(pod: Pod, { config: { name }, files }: Container): string | undefined {
  const spec = pod.spec.containers.find((container) => container.name === name);
  const limit = spec?.resources?.limits?.[storage];
  if (limit === undefined || !isAbove(files.writtenBytes(), limit)) return undefined;
  return `Container ${name} exceeded its local ephemeral storage limit "${limit}". `;
}

/** A limit of zero means no limit. */
const isAbove = (bytes: number, limit: string): boolean =>
  quantityValue(limit) > 0 && bytes > quantityValue(limit);

const isLimited = ({ spec }: Pod): boolean =>
  spec.containers.some(({ resources }) => resources?.limits?.[storage] !== undefined) ||
  (spec.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined);
