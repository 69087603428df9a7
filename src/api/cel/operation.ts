/** An expression split at its top-level operator, used to explain why it is false. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { serialize } from './serialize.ts';

export interface CelOperation {
  /** `&&`, `==`, `in` and so on. `!_`, `all` and `exists` have one operand. */
  readonly operator: string;
  /** The operands as expressions. For `all`, the failing items; for `exists`, the matching ones. */
  readonly sides: readonly string[];
}

const operators: ReadonlySet<string> = new Set([
  ...['&&', '||', '!_'],
  ...['==', '!=', '<', '<=', '>', '>=', 'in'],
]);

export function operationOf(node: ASTNode): CelOperation | undefined {
  const { op, args } = node;
  if (op === 'rcall') return quantified(node.args);
  if (!operators.has(op)) return undefined;
  const sides = (Array.isArray(args) ? args : [args]) as readonly ASTNode[];
  return { operator: op, sides: sides.map((side) => serialize(side)) };
}

/** Explains `pods.all(p, …)` with `pods.filter(p, !(…))`. */
function quantified([operator, list, args]: [string, ASTNode, ASTNode[]]):
  | CelOperation
  | undefined {
  const [each, condition] = args;
  if (each === undefined || condition === undefined || args.length !== 2) return undefined;
  const test = serialize(condition);
  const picked = operator === 'all' ? `!(${test})` : operator === 'exists' ? test : undefined;
  if (picked === undefined) return undefined;
  return { operator, sides: [`${serialize(list)}.filter(${serialize(each)}, ${picked})`] };
}
