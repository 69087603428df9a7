/** Explains why an expression has the wrong value, by finding the first subexpression at fault. */
import type { UnmetReason } from '../lesson.ts';
import type { CompiledExpression, LookUp } from './scope.ts';
import { explainCall } from './functions/index.ts';
import { noValue, formatValue } from './format-value.ts';

/** The negation of each comparison operator. */
const opposite: Readonly<Record<string, string>> = {
  '==': '!=',
  '!=': '==',
  '<': '>=',
  '>=': '<',
  '>': '<=',
  '<=': '>',
};

/**
 * Returns the subexpression at fault, with its actual and expected values.
 * @param wanted the value that the expression should have.
 * @param names the lesson's names, whose values are reported too.
 */
export function explain(
  expr: CompiledExpression,
  wanted: boolean,
  lookUp: LookUp,
  names: readonly string[],
): UnmetReason {
  const callee = expr.call?.callee;
  const mismatch =
    wanted &&
    callee?.explain &&
    explainCall(
      callee,
      expr.callArguments().map(({ value }) => value(lookUp)),
    );
  if (mismatch) {
    const { actual, want } = mismatch;
    return { is: 'different', ...mismatch, actual: formatValue(actual), want: formatValue(want) };
  }
  const split = expr.split();
  const [left, right] = split?.sides ?? [];
  if (split !== undefined && left !== undefined) {
    const { operator } = split;
    if (operator === '!_') return explain(left, !wanted, lookUp, names);
    if (operator === (wanted ? 'all' : 'exists')) {
      // Report the elements at fault; for a map, its keys.
      return {
        ...partOf(expr, lookUp, names),
        actual: formatValue(left.value(lookUp)),
        want: noValue,
      };
    }
    if (right !== undefined && operator === (wanted ? '&&' : '||')) {
      // Report the left operand first: the learner has to fix it first.
      const isLeft = (left.value(lookUp) === true) !== wanted;
      return explain(isLeft ? left : right, wanted, lookUp, names);
    }
    if (right !== undefined && operator in opposite) {
      const relation = wanted ? operator : opposite[operator];
      const want = formatValue(right.value(lookUp));
      const changes =
        relation === '==' &&
        want === noValue &&
        left.call?.callee.listsChanges &&
        left.value(lookUp);
      if (Array.isArray(changes))
        return { is: 'changed', actual: formatValue(changes, Infinity), want };
      return {
        ...partOf(expr, lookUp, names),
        actual: formatValue(left.value(lookUp)),
        want: relation === '==' ? want : `${relation} ${want}`,
      };
    }
  }
  const value = expr.value(lookUp);
  return {
    ...partOf(expr, lookUp, names),
    actual: value === undefined ? noValue : formatValue(value),
    want: String(wanted),
  };
}

const partOf = (
  { expression, variables }: CompiledExpression,
  lookUp: LookUp,
  names: readonly string[],
) => ({
  is: 'untrue' as const,
  expression,
  values: Object.fromEntries(
    variables
      .filter((name) => names.includes(name))
      .map((name) => [name, formatValue(lookUp(name))]),
  ),
});
