/** Tracks which goals of a step are active, and when all are met at the same time. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { CompiledGoal } from '../goals/compiled-goal.ts';
import type { CompiledStep } from '../goals/compiled.ts';
import { BestMoment } from './best-moment.ts';
import { dependsOn } from '../goals/pseudo-kinds.ts';
import { GoalProgress } from './goal-progress.ts';
import type { GoalView } from '../lesson.ts';
import { noValue } from '../goals/no-value.ts';
import type { Finding } from '../goals/finding/finding.ts';
import type { GoalContext } from '../goals/goal-context.ts';
import type { Answer } from '../goals/answer.ts';
import { StepTrials } from '../trial/step-trials.ts';
import type { TrialMove } from '../../session/session-file.ts';
import { StepRequests } from './step-requests.ts';

export class StepGoals {
  solvedAt: Ms | undefined;
  /** When a goal was last met for the first time. */
  advancedAt: Ms = 0;
  /** Set if the step has `request` goals. */
  readonly requests: StepRequests | undefined;
  /** Set if the step has goals with a `trial`. */
  readonly trials: StepTrials | undefined;
  /** Set in an assignment. */
  readonly bestMoment: BestMoment | undefined;
  private readonly all: readonly GoalProgress[];
  /** The active goals. A goal becomes active once each goal that it needs has been met. */
  private readonly active = new Set<GoalProgress>();
  private readonly wasMet = new Set<string>();
  /** Set once the learner has gone on from an unsolved step. Nothing meets its goals then. */
  isLeft = false;

  constructor({ goals, isGraded }: CompiledStep, context: GoalContext) {
    this.all = goals.map((goal) => new GoalProgress(goal, context));
    if (isGraded) this.bestMoment = new BestMoment(this.all);
    if (goals.some(({ test }) => test.type === 'request'))
      this.requests = new StepRequests(this.all, this.active, context.state);
    if (this.all.some(({ isTrial }) => isTrial))
      this.trials = new StepTrials(this.all, context.state.startRevision);
  }

  get views(): readonly GoalView[] {
    return this.all.map((progress) =>
      this.active.has(progress) || progress.target !== undefined
        ? progress.view
        : this.waiting(progress.goal),
    );
  }

  findingOf(id: string): Finding | undefined {
    return [...this.active].find(({ goal }) => goal.id === id)?.finding;
  }

  private waiting({ id, needs, about }: CompiledGoal): GoalView {
    const goal = needs.find((need) => !this.wasMet.has(need)) ?? '';
    return {
      id,
      isMet: false,
      ...(about && { about }),
      why: { is: 'waiting', goal, actual: noValue, want: goal },
    };
  }

  /** Evaluates the goals that depend on a kind, or all goals if no kind is given. */
  evaluate(now: Ms, kind?: string): void {
    if (this.solvedAt !== undefined) return;
    for (const progress of this.active) {
      const { kinds, test } = progress.goal;
      // Any change may exceed a rule's maximum number of commands.
      if (kind === undefined || dependsOn(kinds, kind) || test.type === 'history')
        progress.evaluate(now);
    }
    this.updateSolved(now);
  }

  /**
   * Completes the goals that have held long enough by `now`, in time order. Returns whether there
   * were any.
   */
  advanceTo(now: Ms): boolean {
    let isChanged = false;
    for (let next = this.next; next !== undefined; next = this.next) {
      const { dueAt = now } = next;
      if (dueAt > now || this.solvedAt !== undefined) break;
      next.advanceTo(dueAt);
      this.updateSolved(dueAt);
      isChanged = true;
    }
    return isChanged;
  }

  /** Passes an entry to the goals with a request or a trial. Returns whether they may have changed. */
  followTests(entry: TraceEntry): boolean {
    if (this.solvedAt !== undefined) return false;
    const isOutdated = this.trials?.handleEntry(entry) === true;
    if (this.requests?.handleEntry(entry) !== true && !isOutdated) return false;
    this.updateSolved(entry.at);
    return true;
  }

  recordTrial(now: Ms, result: TrialMove): void {
    if (this.solvedAt !== undefined) return;
    this.trials?.record(now, result);
    this.updateSolved(now);
  }

  submitAnswer(now: Ms, id: string, answer: Answer): void {
    if (this.solvedAt !== undefined) return;
    for (const progress of this.active)
      if (progress.goal.id === id) progress.submitAnswer(now, answer);
    this.updateSolved(now);
  }

  /** The goal that is due first. */
  private get next(): GoalProgress | undefined {
    let first: GoalProgress | undefined;
    for (const progress of this.active) {
      if ((progress.dueAt ?? Infinity) < (first?.dueAt ?? Infinity)) first = progress;
    }
    return first;
  }

  /** Activates goals whose prerequisites are met. Prerequisites come earlier in the list. */
  private updateSolved(now: Ms): void {
    if (this.isLeft) return;
    for (const progress of this.all) {
      if (!this.active.has(progress) && progress.goal.needs.every((id) => this.wasMet.has(id))) {
        this.active.add(progress);
        progress.evaluate(now);
      }
      if (!progress.isMet || this.wasMet.has(progress.goal.id)) continue;
      this.wasMet.add(progress.goal.id);
      this.advancedAt = now;
    }
    this.requests?.update(now);
    this.trials?.update(now);
    this.bestMoment?.update();
    if (this.all.length > 0 && this.all.every(({ isMet }) => isMet)) this.solvedAt = now;
  }
}
