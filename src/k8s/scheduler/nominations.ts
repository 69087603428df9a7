/**
 * Pods that preempted others and wait for their nominated node. Pods of lower priority may not take
 * that space. Upstream: pkg/scheduler/backend/queue/nominator.go.
 */
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { type PodInfo, podInfo } from './node-info.ts';

export class Nominations {
  private readonly byPod = new Map<string, { readonly pod: Pod; readonly nodeName: string }>();
  /** An index of `byPod`, which is built on demand and dropped at every change. */
  private byNode: Map<string, Pod[]> | undefined;

  /** Whether there are no nominations, which is the usual case. */
  get isEmpty(): boolean {
    return this.byPod.size === 0;
  }

  /** @param nodeName empty to remove the nomination. */
  set(pod: Pod, nodeName = ''): void {
    const key = keyOf(pod);
    this.delete(key);
    if (nodeName === '') return;
    this.byPod.set(key, { pod, nodeName });
    this.byNode = undefined;
  }

  delete(key: string): void {
    if (this.byPod.delete(key)) this.byNode = undefined;
  }

  on(nodeName: string): readonly PodInfo[] {
    this.byNode ??= this.groupByNode();
    return this.byNode.get(nodeName)?.map(podInfo) ?? [];
  }

  private groupByNode(): Map<string, Pod[]> {
    const groups = new Map<string, Pod[]>();
    for (const { pod, nodeName } of this.byPod.values())
      groups.set(nodeName, [...(groups.get(nodeName) ?? []), pod]);
    return groups;
  }
}
