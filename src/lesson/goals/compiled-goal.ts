/** Compiles a goal's expressions, and finds the kinds that it depends on. */
import { type CompiledRule, compileRule } from './command-goal.ts';
import { requiresVariables, variableKinds } from './container-variables.ts';
import { anyObjectKind, callKind, lineKind, visitorKind } from './pseudo-kinds.ts';
import type { CompiledExpression, LessonScope } from './scope.ts';
import type {
  AnswerRule,
  Goal,
  PartialObject,
  RequestTest,
  SetupAction,
  Traffic,
} from '../lesson.ts';
import { visitorLimitsIn } from './finding/visitor-conditions.ts';
import type { ForbiddenEffects } from '../review/review.ts';

export interface CompiledGoal {
  readonly id: string;
  readonly points: Goal['points'];
  readonly about: Goal['about'];
  readonly cluster: string | undefined;
  readonly test: GoalTest;
  /** Ends the period that an `always` or `never` goal covers. */
  readonly until: CompiledExpression | undefined;
  /** The parts of a `cel` goal that cannot become true again, such as `visitors.failed == 0`. */
  readonly limits: readonly CompiledExpression[];
  readonly holdForMs: number;
  readonly needs: readonly string[];
  /** The kinds whose changes can affect the goal. */
  readonly kinds: ReadonlySet<string>;
}

export type GoalTest =
  | { readonly type: 'cel' | 'always' | 'never' | 'eventually'; readonly expr: CompiledExpression }
  | { readonly type: 'assert' | 'error'; readonly part: PartialObject }
  | { readonly type: 'forbid'; readonly forbidden: ForbiddenEffects }
  | { readonly type: 'traffic'; readonly traffic: Traffic }
  | { readonly type: 'request'; readonly request: RequestTest }
  | { readonly type: 'trial'; readonly actions: readonly SetupAction[] }
  | { readonly type: 'history'; readonly rule: CompiledRule }
  | {
      readonly type: 'answer';
      readonly asks: AnswerRule['type'];
      readonly expr: CompiledExpression;
    };

export function compileGoal(scope: LessonScope, goal: Goal): CompiledGoal {
  const test = compileTest(scope, goal);
  const until = goal.until === undefined ? undefined : scope.compile(goal.until);
  const limits =
    test.type === 'cel' && test.expr.kinds.has(visitorKind)
      ? visitorLimitsIn(test.expr.expression)
      : [];
  return {
    id: goal.id,
    points: goal.points,
    about: goal.about,
    cluster: goal.cluster,
    test,
    until,
    limits: limits.map((limit) => scope.compile(limit)),
    holdForMs: goal.trial ? 0 : (goal.holdForMs ?? 0),
    needs: goal.needs ?? [],
    kinds: new Set([...kindsOf(test), ...(until?.kinds ?? [])]),
  };
}

function compileTest(scope: LessonScope, goal: Goal): GoalTest {
  const { assert, error, traffic, request, history, answer } = goal;
  if (goal.trial !== undefined) return { type: 'trial', actions: goal.trial };
  if (assert !== undefined) return { type: 'assert', part: assert };
  if (error !== undefined) return { type: 'error', part: error };
  if (goal.forbid !== undefined) return { type: 'forbid', forbidden: goal.forbid };
  if (traffic !== undefined) return { type: 'traffic', traffic };
  if (request !== undefined) return { type: 'request', request };
  if (history !== undefined) return { type: 'history', rule: compileRule(history) };
  if (answer !== undefined) {
    return { type: 'answer', asks: answer.type, expr: scope.compile(answer.cel) };
  }
  for (const type of ['always', 'never', 'eventually'] as const) {
    const expression = goal[type];
    if (expression !== undefined) return { type, expr: scope.compile(expression) };
  }
  return { type: 'cel', expr: scope.compile(goal.cel ?? 'false') };
}

function kindsOf(test: GoalTest): Iterable<string> {
  if ('expr' in test) return test.expr.kinds;
  if ('part' in test)
    return [test.part.kind, ...(requiresVariables(test.part) ? variableKinds : [])];
  if (test.type === 'request' || test.type === 'trial') return [];
  if (test.type === 'forbid') return [anyObjectKind];
  // The target's addresses decide which calls count.
  return test.type === 'traffic' ? [callKind, test.traffic.to.kind] : [lineKind];
}
