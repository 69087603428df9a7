/** Decides whether a block of statements can become a function of its own, and how to call it. */
import { childrenOf, hoistedNames, isFunction, type Node } from './syntax.ts';

/** Characters. A shorter block compresses to little more than its stub. */
const minBlockLength = 70;
const loopTypes = /^(For(In|Of)?|(Do)?While)Statement$/;

/** Returns whether a node is a block that is left only at its end, or always by returning. */
export function isSeparableBlock(node: Node, parent: Node): boolean {
  if (node.type !== 'BlockStatement' || node.end - node.start < minBlockLength) return false;
  if (isFunction(parent) || hoistedNames(node).length > 0 || jumpsOut(node)) return false;
  const last = (node['body'] as Node[]).at(-1);
  return !returns(node) || /^(Return|Throw)Statement$/.test(last?.type ?? '');
}

export const returns = (node: Node): boolean => contains(node, 'ReturnStatement');
export const yields = (node: Node): boolean => contains(node, 'YieldExpression');

/** Returns whether a node has a node of this type in it, outside nested functions. */
const contains = (node: Node, type: string): boolean =>
  node.type === type ||
  (!isFunction(node) && childrenOf(node).some((each) => contains(each, type)));

/** Returns whether a `break` or `continue` in a node may have its target outside it. */
function jumpsOut(node: Node, isInLoop = false): boolean {
  if (/^(Break|Continue)Statement$/.test(node.type)) return !isInLoop || node['label'] !== null;
  const isLoop = isInLoop || loopTypes.test(node.type);
  return !isFunction(node) && childrenOf(node).some((child) => jumpsOut(child, isLoop));
}
