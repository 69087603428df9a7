/** Plays an incident for the checker, and keeps what its visitors got. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { VisitorRequest } from '../../lib/traffic/visitors.ts';
import { VisitorLog } from '../../trace/visitor-log.ts';
import { Learner } from '../check/learner.ts';
import type { Lesson } from '../lesson.ts';
import { setupRun } from '../progress/progress.ts';

export class Rehearsal {
  readonly learner: Learner;
  /** The requests that have ended, oldest first. */
  readonly requests: VisitorRequest[] = [];
  /** The last output of a setup's script, if it failed. */
  scriptError: string | undefined;
  /** Undefined while the world boots. */
  private readonly log: VisitorLog | undefined;

  constructor(lesson: Lesson) {
    this.learner = new Learner(lesson, 0, (entry) => this.handleEntry(entry));
    this.log = new VisitorLog(this.learner.state);
  }

  isMet(goal: string): boolean {
    return this.learner.view.goals.some(({ id, isMet }) => id === goal && isMet);
  }

  hasFailureSince(at: Ms): boolean {
    return this.requests.some(({ isServed, endedAt }) => !isServed && endedAt >= at);
  }

  private handleEntry(entry: TraceEntry): void {
    const request = this.log?.take(entry);
    if (request !== undefined) this.requests.push(request);
    const { record } = entry;
    if (record.type === 'ran' && record['run'] === setupRun && record['code'] !== 0)
      this.scriptError = this.learner.printed.trim().split('\n').at(-1);
  }
}
