/** A goal with its expressions compiled, and with what can change it. */
import { type CompiledRule, compileRule } from './command-goal.ts';
import type { AnswerRule, Goal, PartialObject, Traffic } from './lesson.ts';
import { callKind, type Judge, type LessonScope, lineKind } from './scope.ts';

export interface CompiledGoal {
  readonly id: string;
  readonly test: Test;
  /** Ends what must hold always, or never. */
  readonly until: Judge | undefined;
  readonly holdForMs: number;
  readonly needs: readonly string[];
  /** Kinds of things whose changes can change it. */
  readonly kinds: ReadonlySet<string>;
}

export type Test =
  | { readonly type: 'cel' | 'always' | 'never' | 'eventually'; readonly judge: Judge }
  | { readonly type: 'assert' | 'error'; readonly part: PartialObject }
  | { readonly type: 'traffic'; readonly traffic: Traffic }
  | { readonly type: 'history'; readonly rule: CompiledRule }
  | { readonly type: 'answer'; readonly asks: AnswerRule['type']; readonly judge: Judge };

export function compileGoal(scope: LessonScope, goal: Goal): CompiledGoal {
  const test = compileTest(scope, goal);
  const until = goal.until === undefined ? undefined : scope.compile(goal.until);
  return {
    id: goal.id,
    test,
    until,
    holdForMs: goal.holdForMs ?? 0,
    needs: goal.needs ?? [],
    kinds: new Set([...kindsOf(test), ...(until?.kinds ?? [])]),
  };
}

function compileTest(scope: LessonScope, goal: Goal): Test {
  const { assert, error, traffic, history, answer } = goal;
  if (assert !== undefined) return { type: 'assert', part: assert };
  if (error !== undefined) return { type: 'error', part: error };
  if (traffic !== undefined) return { type: 'traffic', traffic };
  if (history !== undefined) return { type: 'history', rule: compileRule(history) };
  if (answer !== undefined) {
    return { type: 'answer', asks: answer.type, judge: scope.compile(answer.cel) };
  }
  for (const type of ['always', 'never', 'eventually'] as const) {
    const expression = goal[type];
    if (expression !== undefined) return { type, judge: scope.compile(expression) };
  }
  return { type: 'cel', judge: scope.compile(goal.cel ?? 'false') };
}

function kindsOf(test: Test): Iterable<string> {
  if ('judge' in test) return test.judge.kinds;
  if ('part' in test) return [test.part.kind];
  // The address that was called is one of the target's.
  return test.type === 'traffic' ? [callKind, test.traffic.to.kind] : [lineKind];
}
