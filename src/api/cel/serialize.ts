/** Converts a CEL syntax tree back to text. */
import { type ASTNode, serialize as serializeTree } from '@marcbachmann/cel-js';

/** Groups of operators with the same precedence. */
const levels: readonly (readonly string[])[] = [
  ['==', '!='],
  ['<', '<=', '>', '>=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
];

/** Like cel-js's `serialize`, but keeps the parentheses of `a == (b == c)` and `a - (b + c)`. */
export const serialize = (node: ASTNode): string => serializeTree(keepGroups(node) as ASTNode);

/** Copies a tree, and replaces each right operand that needs parentheses with its text. */
function keepGroups(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(keepGroups);
  if (typeof part !== 'object' || part === null || !('op' in part)) return part;
  const { op, args } = part as ASTNode;
  const level = levels.find((operators) => operators.includes(op));
  if (level !== undefined) {
    const [left, right] = args as readonly [ASTNode, ASTNode];
    if (level.includes(right.op))
      return { op, args: [keepGroups(left), { op: 'id', args: `(${serialize(right)})` }] };
  }
  return { op, args: keepGroups(args) };
}
