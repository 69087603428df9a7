/** Follows one node's heartbeats. They are timed on arrival, since its clock may be wrong. */
import type { NodeCondition } from '../../../api/types.gen.ts';

/** The grace period of a node that has not reported a Ready condition yet. */
const startupGraceMs = 60_000;

export class Heartbeats {
  /** Whether the node has sent no heartbeat for the grace period. */
  isSilent = false;
  /**
   * Whether the node fell silent while it was ready, and has not been ready since. A kubelet that
   * reports that it is not ready updates its Pods itself.
   */
  isCutOff = false;
  private readonly graceMs: number;
  private seenAt: number;
  private leaseTime: string | undefined;
  private statusTime: string | undefined;

  constructor(graceMs: number, now: number) {
    this.graceMs = graceMs;
    this.seenAt = now;
  }

  observe(ready: NodeCondition | undefined, leaseTime: string | undefined, now: number): void {
    const statusTime = ready?.lastHeartbeatTime;
    // The status Unknown comes from this controller, not from the node.
    const hasPosted = statusTime !== this.statusTime && ready?.status !== 'Unknown';
    if (hasPosted || leaseTime !== this.leaseTime) this.seenAt = now;
    this.leaseTime = leaseTime;
    this.statusTime = statusTime;
    this.isSilent = now - this.seenAt > (ready === undefined ? startupGraceMs : this.graceMs);
    if (ready?.status === 'True') this.isCutOff = this.isSilent;
  }
}
