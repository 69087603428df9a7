/** The course of an incident, for its report. Times are simulated ms. */
import type { TrafficBucket, VisitorRequest } from '../../lib/traffic/visitors.ts';

/** A command, a page visit or a fault of the learner. */
export interface IncidentAction {
  readonly at: number;
  readonly text: string;
  readonly isChange: boolean;
}

/** The failed requests with the same path and error. */
export interface FailureGroup {
  readonly count: number;
  readonly first: VisitorRequest;
}

export interface IncidentReport {
  readonly begunAt: number;
  readonly endedAt: number;
  /** The end of the last failed request, if the shop has recovered. */
  readonly recoveredAt: number | undefined;
  readonly isGivenUp: boolean;
  readonly served: number;
  readonly failed: number;
  /** The largest group comes first. */
  readonly failures: readonly FailureGroup[];
  readonly actions: readonly IncidentAction[];
  /** Includes the time before the learner took over. */
  readonly buckets: readonly TrafficBucket[];
}
