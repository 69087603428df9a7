/** Tracks one goal of a step, from the time when it becomes active. */
import type { Ms } from '../../kernel/index.ts';
import { explainCommandRule } from '../goals/command-goal.ts';
import type { CompiledGoal } from '../goals/compiled-goal.ts';
import { explain } from '../goals/explain.ts';
import type { GoalView, PartialObject, UnmetReason } from '../lesson.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { matches, findClosest } from '../goals/match.ts';
import { objectsIn, type ObjectsOf } from '../goals/resources.ts';
import type { CompiledExpression, LookUp } from '../goals/scope.ts';
import { noValue, formatValue } from '../goals/format-value.ts';
import type { GoalContext } from '../goals/goal-context.ts';
import { isAnswer, type Answer, answerValue } from '../goals/answer.ts';
import { TrafficCount } from '../goals/traffic-count.ts';
import { explainOutcome, targetIn } from '../goals/request-goal.ts';
import type { RequestOutcome, RequestTarget } from '../../trace/goal-request.ts';

const unsent: UnmetReason = { is: 'unsent', actual: noValue, want: noValue };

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
  private broken: { readonly at: Ms; readonly why: UnmetReason } | undefined;
  /** The time since which its condition has been true without interruption. */
  private heldSince: Ms | undefined;
  /** Whether `until` has become true, which ends an `always` or `never` goal. */
  private isOver = false;
  private answer: Answer | undefined;
  /** Why a `request` goal is not met; undefined while it is. */
  private requestMiss: UnmetReason | undefined = unsent;

  constructor(goal: CompiledGoal, context: GoalContext) {
    this.goal = goal;
    this.context = context;
    const cluster = goal.cluster ?? context.defaultCluster;
    this.objectsOf = objectsIn(context.state.forCluster(cluster));
    if (goal.test.type === 'assert' && !context.isLegacy)
      this.meaningIn = context.state.forCluster(cluster);
    if (goal.test.type === 'request') this.target = targetIn(goal.test.request, cluster);
    if (goal.test.type === 'traffic') this.count = new TrafficCount(goal.test.traffic, cluster);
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
    this.requestMiss = outcome === undefined ? unsent : explainOutcome(test.request, outcome);
    this.evaluate(now);
  }

  get view(): GoalView {
    const { broken, dueAt, answer, isMet } = this;
    const { id, test } = this.goal;
    const view = {
      id,
      isMet,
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
      case 'request':
        return this.requestMiss === undefined;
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
    this.broken = { at: now, why: this.explain(expr, wanted) };
    return false;
  }

  private get why(): UnmetReason {
    const { goal, context, count, broken } = this;
    const { test, until } = goal;
    if (broken !== undefined) return broken.why;
    switch (test.type) {
      case 'assert':
        return explainMismatch(test.part, this.objectsOf, this.meaningIn);
      case 'error': {
        const { kind, metadata } = this.findMatch(test.part) ?? { kind: test.part.kind };
        const name = metadata?.name ?? noValue;
        return { is: 'present', kind, name, actual: name, want: noValue };
      }
      case 'request':
        return this.requestMiss ?? unsent;
      case 'traffic': {
        const { requests = 0, failed = 0, share = 0 } = count ?? {};
        const { is, than } = test.traffic.success;
        const actual = requests === 0 ? noValue : percent(share);
        return { is: 'traffic', requests, failed, actual, want: `${is} ${percent(than)}` };
      }
      case 'history':
        return (
          explainCommandRule(test.rule, context) ?? { is: 'unused', actual: noValue, want: noValue }
        );
      case 'answer': {
        const { answer } = this;
        const actual = typeof answer === 'object' ? answer.name : formatValue(answer);
        return { is: answer === undefined ? 'unanswered' : 'wrong', actual, want: noValue };
      }
      default:
        return this.explain(until ?? test.expr, true);
    }
  }

  private explain(expr: CompiledExpression, wanted: boolean): UnmetReason {
    return explain(expr, wanted, this.lookUp, this.context.names);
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

/** Explains how the closest object differs from the expected one. */
function explainMismatch(
  part: PartialObject,
  objectsOf: ObjectsOf,
  cluster?: ClusterState,
): UnmetReason {
  const { kind } = part;
  const nearest = findClosest(part, objectsOf(kind), cluster);
  const [first] = nearest?.differences ?? [];
  if (nearest === undefined || first === undefined) {
    const { name } = (part['metadata'] ?? {}) as { readonly name?: string };
    const want = name ?? kind;
    return { is: 'missing', kind, ...(name === undefined ? {} : { name }), actual: noValue, want };
  }
  const { field, actual, want } = first;
  const { name } = nearest.object.metadata;
  return {
    is: 'different',
    kind,
    name,
    field,
    actual: formatValue(actual),
    want: formatValue(want),
  };
}
