/** Decides whether a block of statements can become a function of its own, and how to call it. */
import { childrenOf, declaredNames, hoistedNames, isFunction, type Node } from './syntax.ts';

/** Characters. A shorter block compresses to little more than its stub. */
const minBlockLength = 70;
const loopTypes = /^(For(In|Of)?|(Do)?While)Statement$/;

/**
 * Puts the statements after each early exit into a block, so that they can be deferred together. Only
 * the tree changes: such a block has no braces in the code.
 */
export function nestAfterExits(node: Node, code: string, endsFunction = false): void {
  for (const child of childrenOf(node)) nestAfterExits(child, code, isFunction(node));
  if (node.type !== 'BlockStatement') return;
  const statements = node['body'] as Node[];
  const declared: string[] = [];
  for (let index = statements.length - 1; index > 0; index--) {
    const [before, first] = statements.slice(index - 1) as [Node, Node];
    declared.push(...declaredNames(first));
    if (before.type !== 'IfStatement' || !returns(before)) continue;
    // An earlier statement may use a function or variable that is declared later.
    const earlierWords: readonly string[] =
      code.slice(node.start, first.start).match(/[\w$]+/g) ?? [];
    if (declared.some((name) => earlierWords.includes(name))) return;
    const body = statements.splice(index);
    const { end } = body.at(-1) as Node;
    statements.push({ type: 'BlockStatement', start: first.start, end, body, endsFunction });
  }
}

/** Returns whether a node is a block that is left only at its end, or always by returning. */
export function isSeparableBlock(node: Node, parent: Node): boolean {
  if (node.type !== 'BlockStatement' || node.end - node.start < minBlockLength) return false;
  if (isFunction(parent) || hoistedNames(node).length > 0 || jumpsOut(node)) return false;
  return !returns(node) || alwaysExits(node);
}

function alwaysExits(node: Node | undefined): boolean {
  if (node?.type !== 'BlockStatement') return /^(Return|Throw)Statement$/.test(node?.type ?? '');
  return node['endsFunction'] === true || alwaysExits((node['body'] as Node[]).at(-1));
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
