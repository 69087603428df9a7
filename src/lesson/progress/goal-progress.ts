/** Tracks one goal of a step, from the time when it becomes active. */
import type { Ms } from '../../kernel/index.ts';
import { explainCommandRule, findNearestCommand } from '../goals/command-goal.ts';
import type { CompiledGoal } from '../goals/compiled-goal.ts';
import { examine } from '../goals/finding/examine.ts';
import type { Finding } from '../goals/finding/finding.ts';
import { Frame } from '../goals/finding/frame.ts';
import { subjectOfObject } from '../goals/finding/near-names.ts';
import { examinePartialObject } from '../goals/finding/partial-object.ts';
import { examineAnswer } from '../goals/finding/wrong-answer.ts';
import type { GoalView, PartialObject, UnmetReason } from '../lesson.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { matches } from '../goals/match.ts';
import { objectsIn, type ObjectsOf } from '../goals/resources.ts';
import { type CompiledExpression, functionContextKey, type LookUp } from '../goals/scope.ts';
import { noValue } from '../goals/no-value.ts';
import type { GoalContext } from '../goals/goal-context.ts';
import { isAnswer, type Answer, answerValue } from '../goals/answer.ts';
import { TrafficCount } from '../goals/traffic-count.ts';
import { explainOutcome, targetIn } from '../goals/request-goal.ts';
import type { RequestOutcome, RequestTarget } from '../../trace/goal-request.ts';
import type { FunctionContext } from '../goals/functions/lesson-function.ts';
import { effectText, type SideEffect } from '../review/review.ts';
import { actionText } from '../course.ts';
import type { TrialMove } from '../../session/session-file.ts';
import { findForbidden } from '../review/side-effects.ts';

const unsent: UnmetReason = { is: 'unsent', actual: noValue, want: noValue };
const untried: UnmetReason = { is: 'unsent', isTrial: true, actual: noValue, want: noValue };
const untrue: UnmetReason = { is: 'untrue', actual: noValue, want: noValue };
const maxAnswerLength = 60;

export class GoalProgress {
  readonly goal: CompiledGoal;
  /** Set for a `request` goal. */
  readonly target: RequestTarget | undefined;
  private readonly context: GoalContext;
  /** The objects of the goal's cluster. */
  private readonly objectsOf: ObjectsOf;
  /** The goal's cluster, if it compares paths, schedules and variables by meaning. */
  private readonly meaningIn: ClusterState | undefined;
  private readonly count: TrafficCount | undefined;
  /** The time since which the goal has been met; undefined while it is not. */
  private metAt: Ms | undefined;
  /** When and why the goal failed permanently. */
  private broken: { readonly at: Ms; readonly finding: Finding | undefined } | undefined;
  /** The finding, if it has been asked for since the last evaluation. */
  private examined: { readonly finding: Finding | undefined } | undefined;
  /** The time since which its condition has been true without interruption. */
  private heldSince: Ms | undefined;
  /** Whether `until` has become true, which ends an `always` or `never` goal. */
  private isOver = false;
  private answer: Answer | undefined;
  /** Why a request or a trial has not met the goal; undefined while it has. */
  private miss: UnmetReason | undefined = unsent;
  /** The side effects that a `forbid` goal has found. */
  private effects: readonly SideEffect[] = [];

  constructor(goal: CompiledGoal, context: GoalContext) {
    this.goal = goal;
    this.context = context;
    const cluster = goal.cluster ?? context.defaultCluster;
    this.objectsOf = objectsIn(context.state.forCluster(cluster));
    if (goal.test.type === 'assert' && !context.isLegacy)
      this.meaningIn = context.state.forCluster(cluster);
    if (goal.test.type === 'request') this.target = targetIn(goal.test.request, cluster);
    if (goal.test.type === 'traffic') this.count = new TrafficCount(goal.test.traffic, cluster);
    if (this.isTrial) this.miss = untried;
  }

  get isTrial(): boolean {
    return this.goal.test.type === 'trial';
  }

  get isMet(): boolean {
    return this.metAt !== undefined;
  }

  /**
   * When the goal will be met if nothing changes. Undefined if it is met or its condition is false.
   */
  get dueAt(): Ms | undefined {
    if (this.metAt !== undefined || this.heldSince === undefined) return undefined;
    return this.heldSince + this.goal.holdForMs;
  }

  /** Evaluates the goal again after a change. */
  evaluate(now: Ms): void {
    // An `eventually` goal stays met.
    if (this.goal.test.type === 'eventually' && this.isMet) return;
    this.examined = undefined;
    const holds = this.holds(now);
    this.heldSince = holds ? (this.heldSince ?? now) : undefined;
    if (!holds) this.metAt = undefined;
    this.advanceTo(now);
  }

  /** Marks the goal as met if its condition has held long enough by `now`. */
  advanceTo(now: Ms): void {
    const { dueAt } = this;
    if (dueAt !== undefined && dueAt <= now) this.metAt = dueAt;
  }

  submitAnswer(now: Ms, answer: Answer): void {
    if (this.goal.test.type !== 'answer' || !isAnswer(answer)) return;
    this.answer = answer;
    this.evaluate(now);
  }

  /** Sets the outcome of a `request` goal's request, or drops one that is out of date. */
  setOutcome(now: Ms, outcome: RequestOutcome | undefined): void {
    const { test } = this.goal;
    if (test.type !== 'request') return;
    this.miss = outcome === undefined ? unsent : explainOutcome(test.request, outcome);
    this.evaluate(now);
  }

  /** Sets the result of the step's trials, or drops one that is out of date. */
  setTrialResult(now: Ms, result: TrialMove | undefined): void {
    const { id, test } = this.goal;
    if (test.type !== 'trial') return;
    const { goal, ...found } = result?.missed ?? {};
    const actions = test.actions.flatMap((action) => actionText(action) || []);
    const miss = goal === id ? ({ ...found, ...untrue, is: 'trial', actions } as const) : untried;
    this.miss = result?.met.includes(id) ? undefined : miss;
    this.evaluate(now);
  }

  get view(): GoalView {
    const { broken, dueAt, answer, isMet } = this;
    const { id, test, about } = this.goal;
    const view = {
      id,
      isMet,
      ...(about && { about }),
      ...(broken === undefined ? {} : { brokenAt: broken.at }),
      ...(dueAt === undefined ? {} : { heldUntil: dueAt }),
      ...(test.type === 'answer' ? { asks: test.asks } : {}),
      ...(answer === undefined ? {} : { answer }),
    };
    return isMet || dueAt !== undefined ? view : { ...view, why: this.why };
  }

  private holds(now: Ms): boolean {
    const { context, goal, count } = this;
    const { test } = goal;
    switch (test.type) {
      case 'cel':
        return (
          goal.limits.every((limit) => this.holdsThroughout(now, limit, true)) &&
          this.isTrue(test.expr)
        );
      case 'eventually':
        return this.isTrue(test.expr);
      case 'always':
      case 'never':
        return this.holdsThroughout(now, test.expr, test.type === 'always');
      case 'assert':
      case 'error':
        return (this.findMatch(test.part) !== undefined) === (test.type === 'assert');
      case 'answer':
        return this.answer !== undefined && this.isTrue(test.expr);
      case 'history':
        return explainCommandRule(test.rule, context) === undefined;
      case 'forbid': {
        const { start, cluster } = context.lookUp(functionContextKey) as FunctionContext;
        this.effects = findForbidden(start(), cluster(), test.forbidden);
        return this.effects.length === 0;
      }
      case 'request':
      case 'trial':
        return this.miss === undefined;
      case 'traffic':
        return (
          context.calls !== undefined && count?.evaluate(context.calls, this.objectsOf) === true
        );
    }
  }

  /**
   * Evaluates an `always` or `never` goal.
   * @param wanted the value that the expression must have at all times.
   */
  private holdsThroughout(now: Ms, expr: CompiledExpression, wanted: boolean): boolean {
    const { until } = this.goal;
    if (this.broken !== undefined) return false;
    this.isOver ||= until !== undefined && this.isTrue(until);
    if (this.isOver) return true;
    if (this.isTrue(expr) === wanted) return until === undefined;
    this.broken = { at: now, finding: this.examine(expr, wanted) };
    return false;
  }

  private get why(): UnmetReason {
    const { goal, context, count } = this;
    const { test } = goal;
    switch (test.type) {
      case 'request':
      case 'trial':
        return this.miss ?? unsent;
      case 'forbid': {
        const { effects } = this;
        return {
          is: 'side-effects',
          effects,
          actual: effects.map(effectText).join(', '),
          want: noValue,
        };
      }
      case 'traffic': {
        const { requests = 0, failed = 0, share = 0 } = count ?? {};
        const { is, than } = test.traffic.success;
        const actual = requests === 0 ? noValue : percent(share);
        const { least } = test.traffic;
        return {
          is: 'traffic',
          requests,
          failed,
          ...(requests > 0 && requests < least && { least }),
          actual,
          want: `${is} ${percent(than)}`,
        };
      }
      case 'history':
        return (
          explainCommandRule(test.rule, context) ?? { is: 'unused', actual: noValue, want: noValue }
        );
      case 'answer': {
        const { answer } = this;
        const actual =
          typeof answer === 'object' ? answer.name : answer?.slice(0, maxAnswerLength) || noValue;
        return { is: answer === undefined ? 'unanswered' : 'wrong', actual, want: noValue };
      }
      default:
        return untrue;
    }
  }

  /** The fact because of which the goal is missed. */
  get finding(): Finding | undefined {
    if (this.heldSince !== undefined) return undefined;
    // What an answer means depends on kinds whose changes do not evaluate the goal again.
    if (this.goal.test.type === 'answer') return this.findFact();
    return (this.broken ?? (this.examined ??= { finding: this.findFact() })).finding;
  }

  private findFact(): Finding | undefined {
    const { test, until, cluster } = this.goal;
    switch (test.type) {
      case 'assert':
        return examinePartialObject(
          test.part,
          this.objectsOf(test.part.kind),
          cluster,
          this.meaningIn,
        );
      case 'error': {
        const object = this.findMatch(test.part);
        return object && { is: 'present', subject: subjectOfObject(object, cluster) };
      }
      case 'history':
        return this.why.is === 'unused' ? findNearestCommand(test.rule, this.context) : undefined;
      case 'answer':
        return examineAnswer(
          test.expr,
          new Frame(this.context.parts, this.lookUp),
          this.context.state,
        );
      case 'forbid':
      case 'request':
      case 'trial':
      case 'traffic':
        return undefined;
      default:
        return this.examine(until ?? test.expr, true);
    }
  }

  private examine({ expression }: CompiledExpression, wanted: boolean): Finding | undefined {
    return examine(expression, this.context.parts, this.lookUp, wanted);
  }

  private readonly lookUp: LookUp = (name) => {
    const { test } = this.goal;
    if (name !== 'answer') return this.context.lookUp(name);
    if (test.type !== 'answer' || this.answer === undefined) return null;
    // A click does not name a cluster, so the default cluster's object goes first.
    return answerValue(test.asks, this.answer, (kind) => [
      ...this.objectsOf(kind),
      ...this.context.state.of(kind).values(),
    ]);
  };

  private isTrue({ value }: CompiledExpression): boolean {
    return value(this.lookUp) === true;
  }

  private findMatch(part: PartialObject) {
    for (const object of this.objectsOf(part.kind))
      if (matches(part, object, this.meaningIn)) return object;
    return undefined;
  }
}

const percent = (share: number): string => `${Math.round(share * 1000) / 10}%`;
