/**
 * Pods that preempted others and wait for their nominated node. Pods of lower priority may not take
 * that space. Upstream: pkg/scheduler/backend/queue/nominator.go.
 */
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { podInfo, type PodInfo } from './node-info.ts';

export class Nominations {
  private readonly byNode = new Map<string, Map<string, PodInfo>>();
  private readonly nodeOf = new Map<string, string>();

  /** Whether there are no nominations, which is the usual case. */
  get isEmpty(): boolean {
    return this.nodeOf.size === 0;
  }

  /** @param nodeName empty to remove the nomination. */
  set(pod: Pod, nodeName = ''): void {
    const key = keyOf(pod);
    this.delete(key);
    if (nodeName === '') return;
    const pods = this.byNode.get(nodeName) ?? new Map<string, PodInfo>();
    this.byNode.set(nodeName, pods.set(key, podInfo(pod)));
    this.nodeOf.set(key, nodeName);
  }

  delete(key: string): void {
    const name = this.nodeOf.get(key);
    if (name === undefined) return;
    this.nodeOf.delete(key);
    const pods = this.byNode.get(name);
    pods?.delete(key);
    if (pods?.size === 0) this.byNode.delete(name);
  }

  on(nodeName: string): readonly PodInfo[] {
    return [...(this.byNode.get(nodeName)?.values() ?? [])];
  }
}
