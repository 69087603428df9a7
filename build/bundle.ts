/** Parses a bundle and resolves its variables. */
import { isSeparableBlock, nestAfterExits } from './blocks.ts';
import {
  assignedNames,
  boundNames,
  childrenOf,
  declaredNames,
  hoistedNames,
  indexFrom,
  isFunction,
  isPropertyName,
  isVar,
  type Node,
  parameterNames,
  parseStatements,
  scopeStatements,
  type Span,
} from './syntax.ts';

/** An occurrence of a top-level variable, its declaration included. */
export interface Reference extends Span {
  readonly name: string;
  /** `object` means `new x`, `x.y` or `instanceof x`, where a wrapper cannot replace a function. */
  readonly use: 'call' | 'object' | 'shorthand' | 'value';
}

/** A function, block or expression that a stub can replace. The span includes a method's name. */
export interface Movable extends Span {
  readonly node: Node;
  /** The method or property, if the function is one; otherwise the function itself. */
  readonly member: Node;
  /** The variables of enclosing functions that it uses. Its stub passes them as arguments. */
  readonly captured: readonly string[];
}

export interface Bundle {
  readonly code: string;
  readonly statements: readonly Node[];
  /** Sorted by offset, as are the movables. */
  readonly references: readonly Reference[];
  readonly movables: readonly Movable[];
  /** The top-level variables that are assigned after their declaration. */
  readonly mutable: ReadonlySet<string>;
  /** The expressions with `?:`, `&&`, `||` or `??` that contain a `yield`, inner ones first. */
  readonly conditionalYields: readonly Span[];
  /** The name of every variable in any scope. */
  readonly identifiers: ReadonlySet<string>;
  /** Returns the path of the source module at an offset. */
  readonly moduleAt: (offset: number) => string;
}

/** A variable of a function or block. */
interface Local {
  readonly name: string;
  /** The number of functions, blocks and long expressions around its scope. */
  readonly depth: number;
  /** Absent if the variable has its value from the start of its scope. */
  readonly declarator: Node | undefined;
  isAssigned: boolean;
}

/** A function, block or long expression, and what it uses from the code around it. */
interface Candidate {
  readonly node: Node;
  readonly member: Node;
  readonly captured: Set<Local>;
  /** The depth of the innermost function declaration that it is or is in. That may be called early. */
  readonly hoistedDepth: number;
  usesArguments: boolean;
  /** It uses `super`, a private name, `import` or an outer `await`, which only work where they are written. */
  isTied: boolean;
}

/** Characters. A shorter expression compresses to little more than its stub. */
const minExpressionLength = 50;
const expressionTypes =
  /^((Call|New|Object|Array|Conditional|Logical|Binary)Expression|(Template)?Literal)$/;

export function parseBundle(code: string): Bundle {
  const statements = parseStatements(code);
  for (const statement of statements) nestAfterExits(statement, code);
  const resolver = new Resolver(new Set(statements.flatMap(topLevelNames)));
  for (const statement of statements) resolver.visit(statement, statement);
  // The bundler writes a comment with the path before each module.
  const modules = [...code.matchAll(/^\/\/ (\S+\.\w+)$/gm)].map(({ index, 1: path = '' }) => ({
    start: index,
    end: index,
    path,
  }));
  const byOffset = (a: Span, b: Span): number => a.start - b.start;
  return {
    code,
    statements,
    references: resolver.references.toSorted(byOffset),
    movables: resolver.movables.filter(isMovable).map(toMovable).toSorted(byOffset),
    mutable: resolver.mutable,
    conditionalYields: resolver.conditionalYields,
    identifiers: resolver.identifiers,
    moduleAt: (offset) => modules[indexFrom(modules, offset) - 1]?.path ?? '',
  };
}

export const topLevelNames = (statement: Node): readonly string[] => [
  ...new Set([...declaredNames(statement), ...hoistedNames(statement)]),
];

class Resolver {
  readonly references: Reference[] = [];
  readonly movables: Candidate[] = [];
  readonly mutable = new Set<string>();
  readonly identifiers = new Set<string>();
  readonly conditionalYields: Span[] = [];
  private lastYield = -1;
  private readonly topLevel: ReadonlySet<string>;
  /** For each name, the locals in scope, innermost last. */
  private readonly locals = new Map<string, Local[]>();
  private readonly enclosing: Candidate[] = [];
  private readonly shorthands = new Set<number>();

  constructor(topLevel: ReadonlySet<string>) {
    this.topLevel = topLevel;
  }

  visit(node: Node, parent: Node): void {
    if (node.type === 'Identifier') return this.resolve(node, parent);
    if (node['shorthand'] === true) this.shorthands.add(node.start);
    if (/^(Super|PrivateIdentifier|MetaProperty|ImportExpression)$/.test(node.type)) {
      for (const scope of this.enclosing) scope.isTied = true;
    }
    if (node.type === 'YieldExpression') this.lastYield = node.start;
    if (/^(Await|Yield)Expression$/.test(node.type) || node['await'] === true) {
      const owner = this.enclosing.findLastIndex((scope) => isFunction(scope.node));
      // A stub in a plain generator delegates with `yield*`.
      const isAsync = this.enclosing[owner]?.node['async'] !== false;
      for (const scope of this.enclosing.slice(owner + 1)) scope.isTied ||= isAsync;
    }
    // A declaration's name belongs to the scope around the function.
    const id = node.type === 'FunctionDeclaration' ? (node['id'] as Node) : undefined;
    if (id !== undefined) this.resolve(id, node);
    const isCandidate =
      isFunction(node) || isLongExpression(node, parent) || isSeparableBlock(node, parent);
    if (isCandidate) this.enter(node, parent);
    const locals = localsOf(node, this.enclosing.length);
    for (const local of locals) {
      this.locals.set(local.name, [...(this.locals.get(local.name) ?? []), local]);
    }
    for (const name of assignedNames(node)) {
      const local = this.locals.get(name)?.at(-1);
      if (local === undefined) this.mutable.add(name);
      else local.isAssigned = true;
    }
    for (const child of childrenOf(node)) {
      if (child === id) continue;
      if (child.type !== 'Identifier' || !isPropertyName(node, child)) this.visit(child, node);
    }
    for (const { name } of locals) this.locals.get(name)?.pop();
    if (isCandidate) this.enclosing.pop();
    const isConditional =
      node.type === 'ConditionalExpression' || node.type === 'LogicalExpression';
    if (isConditional && this.lastYield >= node.start) this.conditionalYields.push(node);
  }

  private enter(node: Node, parent: Node): void {
    const isMember =
      parent.type === 'MethodDefinition' ||
      (parent.type === 'Property' && (parent['method'] === true || parent['kind'] !== 'init'));
    const scope: Candidate = {
      node,
      member: isMember ? parent : node,
      captured: new Set(),
      hoistedDepth:
        node.type === 'FunctionDeclaration'
          ? this.enclosing.length
          : (this.enclosing.at(-1)?.hoistedDepth ?? 0),
      usesArguments: false,
      isTied: parent['kind'] === 'constructor',
    };
    this.enclosing.push(scope);
    this.movables.push(scope);
  }

  private resolve(node: Node, parent: Node): void {
    const name = String(node['name']);
    this.identifiers.add(name);
    const local = this.locals.get(name)?.at(-1);
    if (local !== undefined) {
      for (const { captured } of this.enclosing.slice(local.depth)) captured.add(local);
    } else if (name === 'arguments') {
      for (const scope of this.enclosing) scope.usesArguments = true;
    } else if (this.topLevel.has(name)) {
      const use = this.shorthands.has(node.start) ? 'shorthand' : useOf(node, parent);
      this.references.push({ name, start: node.start, end: node.end, use });
    }
  }
}

function useOf(node: Node, parent: Node): Reference['use'] {
  if (parent['callee'] === node) return parent.type === 'NewExpression' ? 'object' : 'call';
  const isClass = parent['superClass'] === node || parent['operator'] === 'instanceof';
  return isClass || parent['object'] === node ? 'object' : 'value';
}

/** Returns the variables of the scope that a node opens. */
function localsOf(node: Node, depth: number): Local[] {
  const locals: Local[] = [];
  const add = (names: readonly string[], declarator?: Node, isAssigned = false): void => {
    for (const name of names) locals.push({ name, depth, declarator, isAssigned });
  };
  add(parameterNames(node));
  if (isFunction(node)) add(hoistedNames(node['body'] as Node), undefined, true);
  for (const statement of scopeStatements(node)) {
    if (statement.type === 'FunctionDeclaration') add(declaredNames(statement));
    else if (statement.type === 'ClassDeclaration') add(declaredNames(statement), statement);
    else if (statement.type === 'VariableDeclaration' && !isVar(statement)) {
      for (const each of statement['declarations'] as Node[]) add(boundNames(each['id']), each);
    }
  }
  return locals;
}

function isLongExpression(node: Node, parent: Node): boolean {
  if (node.end - node.start < minExpressionLength || !expressionTypes.test(node.type)) return false;
  // An optional chain must stay whole, and a key, a tagged template or a directive is no value.
  const isOperand = ['object', 'callee', 'key', 'quasi'].some((field) => parent[field] === node);
  return !isOperand && parent.type !== 'ChainExpression' && !parent['directive'];
}

function isMovable({ node, captured, hoistedDepth, usesArguments, isTied }: Candidate): boolean {
  // Captured variables are passed before the other arguments.
  if (usesArguments && (captured.size > 0 || !node.type.startsWith('Function'))) return false;
  // A recursive call by its own name would leave them out.
  if (node.type === 'FunctionExpression' && node['id'] && captured.size > 0) return false;
  // The stub reads every captured variable when it is called, so each must have its final value.
  const isInitialized = ({ declarator, depth }: Local): boolean =>
    declarator === undefined ||
    (declarator['init'] === node && isFunction(node)) ||
    (depth > hoistedDepth && declarator.end <= node.start);
  return !isTied && [...captured].every((local) => !local.isAssigned && isInitialized(local));
}

const toMovable = ({ node, member, captured }: Candidate): Movable => ({
  start: member.start,
  end: member.end,
  node,
  member,
  captured: [...captured].map(({ name }) => name),
});
