/** Helpers for the ESTree syntax tree of a bundle. */
import { parseSync } from 'vite';

export interface Node extends Span {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A range of offsets in the bundle's text. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Parses a module and returns its top-level statements. */
export function parseStatements(code: string): readonly Node[] {
  const { program, errors } = parseSync('program.js', code, { sourceType: 'module' });
  if (errors.length > 0) throw new Error(errors[0]?.message);
  return program.body as unknown as readonly Node[];
}

export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (const field in node) {
    const value = node[field];
    if (Array.isArray(value)) {
      for (const each of value) if (isNode(each)) children.push(each);
    } else if (isNode(value)) children.push(value);
  }
  return children;
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as Node).type === 'string';

export const isFunction = ({ type }: Node): boolean =>
  type === 'FunctionDeclaration' ||
  type === 'FunctionExpression' ||
  type === 'ArrowFunctionExpression';

/** Returns the variables that a pattern binds. A member expression such as `a.b` binds none. */
export function boundNames(pattern: unknown): readonly string[] {
  if (!isNode(pattern)) return [];
  switch (pattern.type) {
    case 'Identifier':
      return [String(pattern['name'])];
    case 'ObjectPattern':
      return (pattern['properties'] as Node[]).flatMap(boundNames);
    case 'ArrayPattern':
      return (pattern['elements'] as (Node | null)[]).flatMap(boundNames);
    case 'Property':
      return boundNames(pattern['value']);
    case 'AssignmentPattern':
      return boundNames(pattern['left']);
    case 'RestElement':
      return boundNames(pattern['argument']);
    default:
      return [];
  }
}

/** Returns the variables that a statement declares in the enclosing scope. */
export function declaredNames(node: Node): readonly string[] {
  switch (node.type) {
    case 'VariableDeclaration':
      return (node['declarations'] as Node[]).flatMap(({ id }) => boundNames(id));
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return boundNames(node['id']);
    default:
      return [];
  }
}

/** Returns the statements directly in a block, a `switch` or the head of a loop. */
export function scopeStatements(node: Node): readonly Node[] {
  switch (node.type) {
    case 'BlockStatement':
    case 'StaticBlock':
      return node['body'] as Node[];
    case 'SwitchStatement':
      return (node['cases'] as Node[]).flatMap((each) => each['consequent'] as Node[]);
    case 'ForStatement':
      return node['init'] === null ? [] : [node['init'] as Node];
    case 'ForInStatement':
    case 'ForOfStatement':
      return [node['left'] as Node];
    default:
      return [];
  }
}

/** Returns the parameters of a function or `catch` clause, and the own name of an expression. */
export function parameterNames(node: Node): readonly string[] {
  if (node.type === 'CatchClause') return boundNames(node['param']);
  const isNamed = node.type === 'FunctionExpression' || node.type === 'ClassExpression';
  const own = isNamed ? boundNames(node['id']) : [];
  return isFunction(node) ? [...own, ...(node['params'] as Node[]).flatMap(boundNames)] : own;
}

export const isVar = (node: Node): boolean =>
  node.type === 'VariableDeclaration' && node['kind'] === 'var';

/** Returns the variables that `var` declares in a statement, outside nested functions. */
export function hoistedNames(node: Node): readonly string[] {
  if (isVar(node)) return declaredNames(node);
  return /(Statement|Case|Clause)$/.test(node.type) ? childrenOf(node).flatMap(hoistedNames) : [];
}

/** Returns the variables that this node itself assigns. */
export function assignedNames(node: Node): readonly string[] {
  if (node.type === 'AssignmentExpression') return boundNames(node['left']);
  if (node.type === 'UpdateExpression') return boundNames(node['argument']);
  const isLoop = node.type === 'ForOfStatement' || node.type === 'ForInStatement';
  return isLoop ? boundNames(node['left']) : [];
}

/** Returns whether a child is a label or a property name, such as `b` in `a.b` and `{ b: 1 }`. */
export function isPropertyName(node: Node, child: Node): boolean {
  if (node['label'] === child || node.type === 'MetaProperty') return true;
  if (node['computed'] === true) return false;
  if (node.type === 'MemberExpression') return node['property'] === child;
  return node['key'] === child && node['value'] !== child;
}

/** Returns whether a node, or an arrow function in it, uses `this`. */
export const usesThis = (node: Node): boolean =>
  node.type === 'ThisExpression' ||
  childrenOf(node).some(
    (child) => (child.type === 'ArrowFunctionExpression' || !isFunction(child)) && usesThis(child),
  );

/** Returns the index of the first span that starts at or after an offset. The spans are sorted. */
export function indexFrom(spans: readonly Span[], offset: number): number {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((spans[middle] as Span).start < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns those of the sorted spans that start inside a range. */
export const spansIn = <T extends Span>(spans: readonly T[], { start, end }: Span): T[] =>
  spans.slice(indexFrom(spans, start), indexFrom(spans, end));
