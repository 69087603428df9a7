/** Records an incident from the moment when the learner takes over until it is solved. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { TrafficCount, VisitorRequest } from '../../lib/traffic/visitors.ts';
import type { TrafficObserver } from '../traffic/traffic-observer.ts';
import { ActionLog } from './action-log.ts';
import type { FailureGroup, IncidentReport } from './report.ts';

/** After this time without a failure, a workaround counts as a recovery too. */
const recoveredAfterMs: Ms = 20_000;

export class IncidentLog {
  private readonly begunAt: Ms;
  private readonly solvedAt: () => Ms | undefined;
  private readonly actionLog = new ActionLog();
  private readonly traffic: TrafficObserver;
  /** The count until the incident was solved. */
  private count: TrafficCount;
  private readonly failures = new Map<string, FailureGroup>();
  private lastFailureAt: Ms;

  constructor(begunAt: Ms, solvedAt: () => Ms | undefined, traffic: TrafficObserver) {
    this.traffic = traffic;
    this.count = traffic.count;
    this.begunAt = this.lastFailureAt = begunAt;
    this.solvedAt = solvedAt;
  }

  take(entry: TraceEntry): void {
    if (this.solvedAt() === undefined) this.actionLog.take(entry);
  }

  addRequest(request: VisitorRequest): void {
    if (!this.traffic.isCounted(request) || this.solvedAt() !== undefined) return;
    this.count = this.traffic.count;
    if (request.isServed) return;
    this.lastFailureAt = request.endedAt;
    const key = `${request.status ?? request.problem} ${request.path}`;
    const { count = 0, first = request } = this.failures.get(key) ?? {};
    this.failures.set(key, { count: count + 1, first });
  }

  /** Returns undefined while the incident is neither solved nor given up. */
  report(now: Ms, isGivenUp: boolean): IncidentReport | undefined {
    const solvedAt = this.solvedAt();
    if (solvedAt === undefined && !isGivenUp) return undefined;
    const buckets = this.traffic.buckets.filter(({ from }) => from <= (solvedAt ?? now));
    const { served, failed } = this.count;
    const isRecovered = solvedAt !== undefined || now - this.lastFailureAt >= recoveredAfterMs;
    return {
      begunAt: this.begunAt,
      endedAt: solvedAt ?? now,
      recoveredAt: isRecovered ? this.lastFailureAt : undefined,
      isGivenUp,
      served,
      failed,
      failures: [...this.failures.values()].toSorted((a, b) => b.count - a.count),
      actions: [...this.actionLog.actions],
      buckets,
    };
  }
}
