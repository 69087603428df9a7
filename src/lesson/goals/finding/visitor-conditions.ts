/** Reads the conditions on `visitors` in an expression. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { serialize } from '../../../api/cel/serialize.ts';
import { parseExpression } from '../functions/index.ts';
import { type CountValue, periods, type VisitorsValue } from '../visitors/visitor-count.ts';
import type { VisitorsFinding } from './finding.ts';
import type { Frame } from './frame.ts';
import { childrenOf, conjunctsOf, pathOf } from './syntax.ts';

type VisitorCondition = Pick<VisitorsFinding, 'period' | 'field' | 'bound' | 'isFinal'>;

/** The fields that never decrease, except in the recent period. */
const growingFields: ReadonlySet<string> = new Set(['served', 'failed', 'total', 'slowestMs']);

/** Returns what visitors got, if a condition without `&&`, `||` or `!` at its top reads them. */
export function findVisitors(
  node: ASTNode,
  frame: Frame,
  wanted: boolean,
): VisitorsFinding | undefined {
  const condition = conditionOf(node, wanted);
  if (condition === undefined || frame.compiler.definitionOf('visitors')) return undefined;
  const { period, field } = condition;
  const visitors = frame.lookUp('visitors') as VisitorsValue;
  const count = period === 'step' ? visitors : visitors[period];
  const versions = Object.entries(count.versions).map(
    ([image, served]) => [image, Number(served)] as const,
  );
  return {
    is: 'visitors',
    ...condition,
    ...(period !== 'recent' && count.total === visitors.total && { isWholeStep: true }),
    served: Number(count.served),
    failed: Number(count.failed),
    actual: Number(field === 'versions' ? count.served : count[field as keyof CountValue]),
    ...(field === 'versions' && { versions: Object.fromEntries(versions) }),
  };
}

/** Returns the parts of an expression that stay false for the rest of the step once they are false. */
export const visitorLimitsIn = (expression: string): string[] =>
  conjunctsOf(parseExpression(expression)).flatMap((node) => {
    const condition = conditionOf(node, true);
    return condition?.isFinal && condition.period === 'step' ? serialize(node) : [];
  });

function conditionOf(node: ASTNode, wanted: boolean): VisitorCondition | undefined {
  const path = /^(!_|&&|\|\||\?:)$/.test(node.op) ? undefined : firstPathIn(node)?.split('.');
  if (path === undefined) return undefined;
  const period = periods.find((each) => each === path[0]) ?? 'step';
  const field = path[period === 'step' ? 0 : 1] ?? 'total';
  const bound = boundOf(node, wanted);
  const isFinal = bound?.is === 'most' && period !== 'recent' && growingFields.has(field);
  return { period, field, bound, isFinal };
}

const firstPathIn = (node: ASTNode): string | undefined =>
  pathOf(node, 'visitors') || childrenOf(node).map(firstPathIn).find(Boolean);

/** Reads a comparison of a count with a whole number, such as `visitors.failed < 5`. */
function boundOf(node: ASTNode, wanted: boolean): VisitorsFinding['bound'] {
  const [left, right] = childrenOf(node);
  if (!left || !pathOf(left, 'visitors') || right?.op !== 'value' || typeof right.args !== 'bigint')
    return undefined;
  const number = Number(right.args);
  const isEquality = number === 0 && (node.op === '==' || node.op === '!=');
  if (!isEquality && !/^[<>]=?$/.test(node.op)) return undefined;
  // Each comparison divides the counts into those up to `last`, and those above it.
  const last = node.op === '<' || node.op === '>=' ? number - 1 : number;
  return /^[<=]/.test(node.op) === wanted
    ? { is: 'most', value: last }
    : { is: 'least', value: last + 1 };
}
