/** Parses a bundle and resolves its variables. */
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

/** A function that a stub can replace. The span includes a method's name and modifiers. */
export interface MovableFunction extends Span {
  readonly node: Node;
  /** The method or property, if the function is one; otherwise the function itself. */
  readonly member: Node;
  /** The variables of enclosing functions that it uses. Its stub passes them as arguments. */
  readonly captured: readonly string[];
}

export interface Bundle {
  readonly code: string;
  readonly statements: readonly Node[];
  /** Sorted by offset, as are the functions. */
  readonly references: readonly Reference[];
  readonly functions: readonly MovableFunction[];
  /** The top-level variables that are assigned after their declaration. */
  readonly mutable: ReadonlySet<string>;
  /** The name of every variable in any scope. */
  readonly identifiers: ReadonlySet<string>;
  /** Returns the path of the source module at an offset. */
  readonly moduleAt: (offset: number) => string;
}

/** A variable of a function or block. */
interface Local {
  readonly name: string;
  /** The number of functions around its scope. */
  readonly depth: number;
  /** Absent if the variable has its value from the start of its scope. */
  readonly declarator: Node | undefined;
  isAssigned: boolean;
}

interface FunctionScope {
  readonly node: Node;
  readonly member: Node;
  readonly captured: Set<Local>;
  usesArguments: boolean;
  /** It uses `super`, a private name or `import`, which only work where they are written. */
  isTied: boolean;
}

export function parseBundle(code: string): Bundle {
  const statements = parseStatements(code);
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
    functions: resolver.functions.filter(isMovable).map(movableFunction).toSorted(byOffset),
    mutable: resolver.mutable,
    identifiers: resolver.identifiers,
    moduleAt: (offset) => modules[indexFrom(modules, offset) - 1]?.path ?? '',
  };
}

export const topLevelNames = (statement: Node): readonly string[] => [
  ...new Set([...declaredNames(statement), ...hoistedNames(statement)]),
];

class Resolver {
  readonly references: Reference[] = [];
  readonly functions: FunctionScope[] = [];
  readonly mutable = new Set<string>();
  readonly identifiers = new Set<string>();
  private readonly topLevel: ReadonlySet<string>;
  /** For each name, the locals in scope, innermost last. */
  private readonly locals = new Map<string, Local[]>();
  private readonly enclosing: FunctionScope[] = [];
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
    // A declaration's name belongs to the scope around the function.
    const id = node.type === 'FunctionDeclaration' ? (node['id'] as Node) : undefined;
    if (id !== undefined) this.resolve(id, node);
    if (isFunction(node)) this.enterFunction(node, parent);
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
    if (isFunction(node)) this.enclosing.pop();
  }

  private enterFunction(node: Node, parent: Node): void {
    const isMember =
      parent.type === 'MethodDefinition' ||
      (parent.type === 'Property' && (parent['method'] === true || parent['kind'] !== 'init'));
    const scope: FunctionScope = {
      node,
      member: isMember ? parent : node,
      captured: new Set(),
      usesArguments: false,
      isTied: parent['kind'] === 'constructor',
    };
    this.enclosing.push(scope);
    this.functions.push(scope);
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

function isMovable({ node, captured, usesArguments, isTied }: FunctionScope): boolean {
  // Captured variables are passed before the other arguments.
  if (usesArguments && (captured.size > 0 || node.type === 'ArrowFunctionExpression')) return false;
  // A recursive call by its own name would leave them out.
  if (node.type === 'FunctionExpression' && node['id'] && captured.size > 0) return false;
  // The stub reads every captured variable when it is called, so each must have its final value.
  const isInitialized = ({ declarator }: Local): boolean =>
    declarator === undefined ||
    declarator['init'] === node ||
    (node.type !== 'FunctionDeclaration' && declarator.end <= node.start);
  return !isTied && [...captured].every((local) => !local.isAssigned && isInitialized(local));
}

const movableFunction = ({ node, member, captured }: FunctionScope): MovableFunction => ({
  start: member.start,
  end: member.end,
  node,
  member,
  captured: [...captured].map(({ name }) => name),
});
