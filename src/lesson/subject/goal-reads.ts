/** Finds, without a cluster, which objects a goal names and which of their fields it reads. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { isObject } from '../../lib/json.ts';
import { goalExpressions } from '../goals/expressions.ts';
import {
  callOf,
  childrenOf,
  conjunctsOf,
  type Loop,
  loopOf,
  pathOf,
} from '../goals/finding/syntax.ts';
import { parseExpression } from '../goals/functions/index.ts';
import { defaultNamespaceOf, kindOfVariable, namespaceOfVariable } from '../goals/resources.ts';
import type { Goal, Lesson, PartialObject } from '../lesson.ts';
import type { ObjectTarget } from './target.ts';

export interface GoalRead extends ObjectTarget {
  /** The lesson's name through which the goal reads the object. */
  readonly lessonName?: string;
  /** The keys of the field, with `*` for a list's items. Empty for the whole object. */
  readonly path: readonly string[];
  /** Whether the goal may want the object to be absent. */
  readonly isNegated?: boolean;
}

export function readsOfGoal(goal: Goal, names: Lesson['names']): GoalRead[] {
  const { assert, error, traffic, request, cluster } = goal;
  const receiver = traffic?.to ?? request?.target.to;
  const reader = new ExpressionReader(names);
  for (const expression of goalExpressions(goal))
    reader.read(expression, expression === goal.never);
  return [
    ...reader.reads,
    ...(assert ? readsOfObject(assert) : []),
    ...(error ? readsOfObject(error).map((read) => ({ ...read, isNegated: true })) : []),
    ...(typeof receiver === 'object' ? [{ namespace: 'default', ...receiver, path: [] }] : []),
  ].map((read) => ({ ...read, cluster }));
}

function targetOfObject({ kind, metadata }: PartialObject): ObjectTarget {
  const { name, namespace } = (metadata ?? {}) as Record<string, unknown>;
  return {
    kind,
    name: typeof name === 'string' ? name : undefined,
    namespace: typeof namespace === 'string' ? namespace : defaultNamespaceOf(kind),
  };
}

/** The object has not been validated yet. */
const readsOfObject = (object: PartialObject): GoalRead[] =>
  typeof object.kind === 'string'
    ? leafPaths(object).map((path) => ({ ...targetOfObject(object), path }))
    : [];

function leafPaths(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (Array.isArray(value)) return value.flatMap((item) => leafPaths(item, [...path, '*']));
  if (!isObject(value)) return [path];
  return Object.entries(value).flatMap(([key, inner]) => leafPaths(inner, [...path, key]));
}

/** The known value of a part of an expression: objects or their field, a string, or nothing. */
type Value = (GoalRead & { readonly isCollection?: boolean }) | string | undefined;
type Bindings = ReadonlyMap<string, Value>;

function tryToParse(expression: string): ASTNode | undefined {
  try {
    return parseExpression(expression);
  } catch {
    // The checker reports an invalid expression, with its location.
    return undefined;
  }
}

/** Returns an object of a collection, or a field. Without a key, any of them. */
function select(from: Value, key: Value): Value {
  if (typeof from !== 'object') return undefined;
  const known = typeof key === 'string' ? key : undefined;
  return from.isCollection
    ? { ...from, isCollection: false, name: known ?? from.name }
    : { ...from, path: [...from.path, known ?? '*'] };
}

class ExpressionReader {
  readonly reads: GoalRead[] = [];
  private readonly names: ReadonlyMap<string, string>;
  private readonly nameValues = new Map<string, Value>();
  private isNegated = false;

  constructor(names: Lesson['names']) {
    this.names = new Map(Object.entries(names));
  }

  read(expression: string, isNegated: boolean): void {
    const tree = tryToParse(expression);
    this.isNegated = isNegated;
    if (tree) this.record(this.evaluate(tree, new Map()));
  }

  private record(value: Value): undefined {
    if (typeof value === 'object') this.reads.push({ ...value, isNegated: this.isNegated });
  }

  private evaluate(node: ASTNode, bound: Bindings): Value {
    const inner = (child: ASTNode | undefined): Value => child && this.evaluate(child, bound);
    if (node.op === 'value') return typeof node.args === 'string' ? node.args : undefined;
    if (node.op === 'id')
      return bound.has(node.args) ? bound.get(node.args) : this.variable(node.args);
    if (node.op === '.' || node.op === '.?') {
      const [owner, key] = node.args;
      return owner.op === 'id' && owner.args === 'start'
        ? this.variable(key)
        : select(inner(owner), key);
    }
    if (node.op === '[]' || node.op === '[?]')
      return select(inner(node.args[0]), inner(node.args[1]));
    if (node.op === 'in') {
      const [item, all] = node.args.map(inner);
      this.record(item);
      return this.record(typeof all === 'object' && all.isCollection ? select(all, item) : all);
    }
    const loop = loopOf(node);
    if (loop) return this.loop(loop, bound);
    const { isNegated } = this;
    this.isNegated ||= node.op === '!_' || node.op === '||';
    const values = childrenOf(node).map(inner);
    const [callee] = callOf(node);
    const result = resultOfCall(callee, values);
    for (const value of result === undefined ? values : [])
      this.record(
        typeof value === 'object' && hidesFields.test(callee) ? { ...value, path: [] } : value,
      );
    this.isNegated = isNegated;
    return result;
  }

  private variable(name: string): Value {
    const definition = this.names.get(name);
    if (definition === undefined) {
      const kind = kindOfVariable(name);
      return kind && { kind, namespace: namespaceOfVariable(name), path: [], isCollection: true };
    }
    if (this.nameValues.has(name)) return this.nameValues.get(name);
    // An invalid definition may use its own name.
    this.nameValues.set(name, undefined);
    const [tree, count] = [tryToParse(definition), this.reads.length];
    let value = tree && this.evaluate(tree, new Map());
    if (typeof value === 'object' && value.path.length === 0) {
      // The fields that only select the object do not matter.
      this.reads.length = count;
      value = { ...value, isCollection: false, lessonName: name };
    }
    this.nameValues.set(name, value);
    return value;
  }

  private loop({ method, list, variable, body }: Loop, bound: Bindings): Value {
    const binding = (item: Value): Bindings => new Map(bound).set(variable, item);
    // Only in the outermost loop, since nested lists would multiply.
    if (list.op === 'list' && bound.size === 0) {
      for (const each of list.args)
        this.record(this.evaluate(body, binding(this.evaluate(each, bound))));
      return undefined;
    }
    const all = this.evaluate(list, bound);
    const chosen =
      typeof all === 'object' && all.isCollection && method !== 'all'
        ? narrow(all, body, variable)
        : all;
    this.record(this.evaluate(body, binding(select(chosen, undefined))));
    return method === 'filter' ? chosen : this.record(chosen);
  }
}

const podSpecPaths: ReadonlyMap<string, readonly string[]> = new Map([
  ['podSpecOf', ['spec']],
  ['containerOf', ['spec', 'containers', '*']],
  ['securityContextOf', ['spec', 'containers', '*', 'securityContext']],
]);

/** The functions whose arguments tell a reader nothing: a selector that finds Pods, and encoded data. */
const hidesFields = /^(selects|fromBase64)$/;

/** Follows the functions that return an object or a part of one. */
function resultOfCall(callee: string, [first, ...args]: readonly Value[]): Value {
  if (typeof first !== 'object') return undefined;
  const [name, namespace] = args.toReversed();
  if (callee === 'byName')
    return select(typeof namespace === 'string' ? { ...first, namespace } : first, name);
  const inPodSpec = podSpecPaths.get(callee);
  if (inPodSpec === undefined || first.kind === 'CronJob') return undefined;
  return { ...first, path: [...(first.kind === 'Pod' ? [] : ['spec', 'template']), ...inPodSpec] };
}

/** Applies a loop's conditions of the form `p.metadata.name == "web"` to its collection. */
function narrow(all: GoalRead, body: ASTNode, variable: string): GoalRead {
  const required = (field: 'name' | 'namespace'): string | undefined => {
    for (const { op, args } of conjunctsOf(body)) {
      if (
        op === '==' &&
        args[1].op === 'value' &&
        pathOf(args[0], variable) === `metadata.${field}`
      )
        return String(args[1].args);
    }
    return all[field];
  };
  return { ...all, name: required('name'), namespace: required('namespace') };
}
