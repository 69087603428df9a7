/**
 * Tracks the `request` goals of a step. Their requests are sent together, once the other goals are
 * met, so one state of the application has to pass all of them.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { goalRequestOf, type RequestTarget, requestTimeoutMs } from '../../trace/goal-request.ts';
import { RequestRound } from '../goals/request-round.ts';
import type { GoalProgress } from './goal-progress.ts';
import { requestDelayMs, RequestSchedule } from './request-schedule.ts';

/** The longest time from a change to the outcomes of the requests that follow it. */
export const requestRoundMs: Ms = requestDelayMs + requestTimeoutMs;

export class StepRequests {
  private readonly active: ReadonlySet<GoalProgress>;
  private readonly state: ClusterState;
  /** The goals that must be met first: all others, except those that need a request or a trial. */
  private readonly prerequisites: GoalProgress[] = [];
  private readonly schedule: RequestSchedule;
  /** The round that still lacks an outcome. */
  private round: RequestRound | undefined;
  private sentAt: Ms | undefined;
  private isOpen = false;

  /** @param active the step's active goals, which the caller keeps up to date. */
  constructor(
    all: readonly GoalProgress[],
    active: ReadonlySet<GoalProgress>,
    state: ClusterState,
  ) {
    this.active = active;
    this.state = state;
    this.schedule = new RequestSchedule(state.startRevision);
    const later = new Set<string>();
    for (const progress of all) {
      const { id, needs, about } = progress.goal;
      const isTested = progress.target !== undefined || progress.isTrial;
      if (isTested || needs.some((need) => later.has(need))) later.add(id);
      // The responses show whether the symptom is gone, whatever else remains.
      else if (about === undefined) this.prerequisites.push(progress);
    }
  }

  private get goals(): readonly GoalProgress[] {
    return [...this.active].filter(({ target }) => target !== undefined);
  }

  /** Returns the targets of the requests that are due. */
  dueTargets(now: Ms): readonly RequestTarget[] {
    const isPending = this.round !== undefined && now < this.round.sentAt + requestRoundMs;
    if (!this.isOpen || isPending || now < this.schedule.dueAt) return [];
    const { goals } = this;
    return goals.every(({ isMet }) => isMet) ? [] : goals.flatMap(({ target }) => target ?? []);
  }

  /** Follows the other goals. Outcomes are dropped when one of those stops being met. */
  update(now: Ms): void {
    const isOpen = this.prerequisites.every(({ isMet }) => isMet);
    if (isOpen === this.isOpen) return;
    this.isOpen = isOpen;
    if (isOpen) return this.schedule.postpone(now);
    this.round = undefined;
    for (const goal of this.goals) goal.setOutcome(now, undefined);
  }

  /** Processes an entry. Returns whether a goal may have changed. */
  handleEntry(entry: TraceEntry): boolean {
    const { at } = entry;
    if (this.schedule.handleEntry(entry)) {
      this.round = undefined;
      for (const goal of this.goals) if (goal.isMet) goal.setOutcome(at, undefined);
      return true;
    }
    const record = goalRequestOf(entry);
    if (record === undefined) return false;
    if (record.outcome === undefined && at !== this.sentAt) {
      this.sentAt = at;
      this.round = new RequestRound(at);
      this.schedule.markSent(at);
    }
    const { round, goals } = this;
    round?.add(record, this.state);
    const outcomes = goals.map(({ target }) => target && round?.outcomeOf(target));
    if (outcomes.includes(undefined)) return false;
    this.round = undefined;
    for (const [i, goal] of goals.entries()) goal.setOutcome(at, outcomes[i]);
    return true;
  }
}
