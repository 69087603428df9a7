/**
 * Counts what a lesson's visitors got. Expressions see new counts at each whole second, and at the
 * first failure in it, so the cost of goals does not grow with the rate.
 */
import { isNodePool, type NodePool, nodePools } from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import { type Ms, second, type TraceEntry } from '../../../kernel/index.ts';
import { countsTarget, wholeSession } from '../../../lib/traffic/count-period.ts';
import type {
  CountPeriod,
  VisitorRequest,
  VisitorStream,
  VisitorTarget,
} from '../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { recordOf } from '../../../trace/records.ts';
import { VisitorLog } from '../../../trace/visitor-log.ts';
import { RolloutDetector } from './rollout-detector.ts';
import { type Period, VisitorCount, type VisitorsValue } from './visitor-count.ts';

/** The length of the period `visitors.recent`. */
export const recentMs: Ms = 10 * second;

const countsFrom = (at: Ms): Record<'step' | Exclude<Period, 'recent'>, VisitorCount> => ({
  step: new VisitorCount(at),
  sinceRollout: new VisitorCount(at),
  sinceRateChange: new VisitorCount(at),
  sinceReplacement: new VisitorCount(at),
});

const revisionOf = (pool: ApiObject | undefined): number | undefined =>
  pool && isNodePool(pool) ? (pool as NodePool).spec.revision : undefined;

export class VisitorTracker {
  /** When the next update is due; Infinity while there are no recent requests. */
  dueAt: Ms = Infinity;
  private readonly log: VisitorLog;
  private readonly rollouts: RolloutDetector;
  private period: CountPeriod = wholeSession;
  private counts = countsFrom(0);
  private rate = 0;
  private poolRevision: number;
  private recent: VisitorRequest[] = [];
  /** Failures before this time wait for the next update. */
  private quietUntil: Ms = 0;

  constructor(cluster: ClusterState) {
    this.log = new VisitorLog(cluster);
    this.poolRevision = revisionOf([...cluster.of(nodePools.kind).values()][0]) ?? 1;
    this.rollouts = new RolloutDetector(cluster, () => this.streams.flatMap(({ to }) => to ?? []));
  }

  /** Starts all counts again, except the recent one. */
  restart(period: CountPeriod): void {
    this.period = period;
    this.counts = countsFrom(period.since);
    this.updateRate(period.since);
  }

  /** Returns whether the counts must be updated at once. */
  handleEntry(entry: TraceEntry): boolean {
    const request = this.log.take(entry);
    if (request !== undefined) return this.add(request, entry.at);
    if (entry.record.type === 'visitor' && entry.record['step'] === 'stream')
      return this.updateRate(entry.at);
    const record = recordOf(entry);
    if (record?.type !== 'write') return false;
    if (isNodePool(record.object)) return this.updateRevision(record.object, entry.at);
    if (!this.rollouts.handleWrite(record.object)) return false;
    this.counts.sinceRollout = new VisitorCount(entry.at);
    return true;
  }

  /** Returns the counts at a time, and schedules the next update. */
  update(now: Ms): VisitorsValue {
    this.recent = this.recent.filter(({ endedAt }) => endedAt > now - recentMs);
    this.dueAt = this.recent.length > 0 ? nextSecond(now) : Infinity;
    const recent = new VisitorCount();
    for (const request of this.recent) recent.add(request);
    const { rate } = this;
    const { step, sinceRollout, sinceRateChange, sinceReplacement } = this.counts;
    return {
      ...step.toValue(rate),
      recent: recent.toValue(rate),
      sinceRollout: sinceRollout.toValue(rate),
      sinceRateChange: sinceRateChange.toValue(rate),
      sinceReplacement: sinceReplacement.toValue(rate),
    };
  }

  /** Returns whether the rate has changed. */
  private updateRate(now: Ms): boolean {
    const rate = this.streams.reduce((sum, stream) => sum + stream.rate, 0);
    if (rate === this.rate) return false;
    this.rate = rate;
    this.counts.sinceRateChange = new VisitorCount(now);
    return true;
  }

  /** Returns whether a replacement of the pool's nodes has begun. */
  private updateRevision(pool: ApiObject, now: Ms): boolean {
    const before = this.poolRevision;
    this.poolRevision = revisionOf(pool) ?? before;
    if (this.poolRevision <= before) return false;
    this.counts.sinceReplacement = new VisitorCount(now);
    return true;
  }

  private add(request: VisitorRequest, now: Ms): boolean {
    if (!this.isCounted(this.log.streams.get(request.stream)?.to)) return false;
    this.rollouts.addRequest(request);
    this.recent.push(request);
    for (const count of Object.values(this.counts)) count.add(request);
    this.dueAt = nextSecond(now);
    if (request.isServed || now < this.quietUntil) return false;
    this.quietUntil = this.dueAt;
    return true;
  }

  private get streams(): VisitorStream[] {
    return [...this.log.streams.values()].filter(({ to }) => this.isCounted(to));
  }

  private isCounted(to: VisitorTarget | undefined): boolean {
    return to !== undefined && countsTarget(this.period, to);
  }
}

const nextSecond = (now: Ms): Ms => (Math.floor(now / second) + 1) * second;
