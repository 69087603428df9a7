/** Collects the outcomes of the goals' requests that were sent at the same time. */
import type { Ms } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { GoalRequestRecord, RequestOutcome, RequestTarget } from '../../trace/goal-request.ts';
import { findRoute } from '../../trace/goal-route.ts';

export class RequestRound {
  readonly sentAt: Ms;
  /** The inputs that went to their target, as JSON. */
  private readonly accepted = new Set<string>();
  /** By the JSON of the target. */
  private readonly outcomes = new Map<string, RequestOutcome>();

  constructor(sentAt: Ms) {
    this.sentAt = sentAt;
  }

  /** Adds a record. A request is ignored if its route was not the target's when it started. */
  add({ input, sentAt, outcome }: GoalRequestRecord, state: ClusterState): void {
    if (sentAt !== this.sentAt) return;
    const key = JSON.stringify(input.target);
    if (outcome !== undefined) {
      if (this.accepted.has(JSON.stringify(input))) this.outcomes.set(key, outcome);
      return;
    }
    const route = findRoute(input.target, state);
    if (typeof route === 'string') this.outcomes.set(key, { problem: route });
    else if (JSON.stringify(route) === JSON.stringify(input.route))
      this.accepted.add(JSON.stringify(input));
  }

  outcomeOf(target: RequestTarget): RequestOutcome | undefined {
    return this.outcomes.get(JSON.stringify(target));
  }
}
