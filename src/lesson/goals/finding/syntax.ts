/** Reads the syntax trees of goals' expressions. */
import type { ASTNode } from '@marcbachmann/cel-js';

/** A macro such as `list.exists(variable, body)`. */
export interface Loop {
  readonly method: string;
  readonly list: ASTNode;
  readonly variable: string;
  readonly body: ASTNode;
}

export function loopOf(node: ASTNode): Loop | undefined {
  if (node.op !== 'rcall') return undefined;
  const [method, list, [item, ...rest]] = node.args;
  const body = rest.at(-1);
  return /^(all|exists|exists_one|filter|map)$/.test(method) && item?.op === 'id' && body
    ? { method, list, variable: item.args, body }
    : undefined;
}

/** Returns the name and the arguments of a call. A method's receiver is the first argument. */
export function callOf(node: ASTNode): readonly [name: string, ...args: ASTNode[]] {
  if (node.op === 'call') return [node.args[0], ...node.args[1]];
  return node.op === 'rcall' ? [node.args[0], node.args[1], ...node.args[2]] : [''];
}

export const conjunctsOf = (node: ASTNode): ASTNode[] =>
  node.op === '&&' ? node.args.flatMap(conjunctsOf) : [node];

export const alternativesOf = (node: ASTNode): ASTNode[] =>
  node.op === '||' ? node.args.flatMap(alternativesOf) : [node];

/** Returns the nodes directly below a node. */
export const childrenOf = ({ args }: ASTNode): ASTNode[] =>
  ([args] as unknown[])
    .flat(3)
    .filter((part): part is ASTNode => typeof part === 'object' && part !== null && 'op' in part);

/** Returns `a.b` for `variable.a.b`, and undefined for any other form. */
export function pathOf(node: ASTNode, variable: string): string | undefined {
  if (node.op === 'id') return node.args === variable ? '' : undefined;
  if (node.op !== '.') return undefined;
  const outer = pathOf(node.args[0], variable);
  return outer === undefined ? undefined : `${outer}${outer && '.'}${node.args[1]}`;
}

/** Returns the paths that an expression reads from a variable. */
function pathsOf(node: ASTNode, variable: string): string[] {
  const path = pathOf(node, variable);
  return path === undefined ? childrenOf(node).flatMap((each) => pathsOf(each, variable)) : [path];
}

const callsFunction = (node: ASTNode): boolean =>
  node.op === 'call' || childrenOf(node).some(callsFunction);

/** Returns the parts of a loop's condition that only compare these fields of the item. */
export const conditionsOn = ({ body, variable }: Loop, fields: RegExp): ASTNode[] =>
  conjunctsOf(body).filter((condition) => {
    const paths = pathsOf(condition, variable);
    return (
      paths.length > 0 && !callsFunction(condition) && paths.every((path) => fields.test(path))
    );
  });
