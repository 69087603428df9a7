/**
 * Tracks the goals of a step that are tested on a copy of the cluster. The tests run outside the
 * history, once the other goals are met, and a move records their result.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { TrialMove } from '../../session/session-file.ts';
import type { GoalProgress } from '../progress/goal-progress.ts';
import { requestDelayMs, RequestSchedule } from '../progress/request-schedule.ts';

export class StepTrials {
  private readonly goals: readonly GoalProgress[];
  /** The goals that must be met first: all others, except those that need a trial's goal. */
  private readonly prerequisites: GoalProgress[] = [];
  private readonly changes: RequestSchedule;
  /** The time of the learner's last change, or of the last prerequisite. */
  private changedAt: Ms = 0;
  private isOpen = false;
  private hasResult = false;

  constructor(all: readonly GoalProgress[], startRevision: number) {
    this.goals = all.filter(({ isTrial }) => isTrial);
    this.changes = new RequestSchedule(startRevision);
    const later = new Set<string>();
    for (const progress of all) {
      const { id, needs } = progress.goal;
      if (progress.isTrial || needs.some((need) => later.has(need))) later.add(id);
      else this.prerequisites.push(progress);
    }
  }

  /** When the trials are due. Undefined while another goal is missed, or their result still holds. */
  get dueAt(): Ms | undefined {
    return this.isOpen && !this.hasResult ? this.changedAt + requestDelayMs : undefined;
  }

  /** Follows the other goals. */
  update(now: Ms): void {
    const isOpen = this.prerequisites.every(({ isMet }) => isMet);
    if (isOpen && !this.isOpen) this.changedAt = now;
    this.isOpen = isOpen;
  }

  /** Drops the result if an entry is a change by the learner. Returns whether it is one. */
  handleEntry(entry: TraceEntry): boolean {
    if (!this.changes.handleEntry(entry)) return false;
    this.changedAt = entry.at;
    this.hasResult = false;
    for (const goal of this.goals) goal.setTrialResult(entry.at, undefined);
    return true;
  }

  record(now: Ms, result: TrialMove): void {
    this.hasResult = true;
    for (const goal of this.goals) goal.setTrialResult(now, result);
  }
}
