/** Evaluates the parts of an expression, with a value for the variable of each enclosing loop. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { serialize } from '../../../api/cel/serialize.ts';
import { parseExpression } from '../functions/index.ts';
import type { FunctionContext } from '../functions/lesson-function.ts';
import { type CompiledExpression, functionContextKey, LessonScope, type LookUp } from '../scope.ts';
import { shortenComparedImages } from '../image-names.ts';
import type { Loop } from './syntax.ts';

/** The variable through which a part gets the items of its loops. */
const itemsVariable = '_items';
/** The number of evaluations after which an examination is abandoned. */
const maxEvaluations = 20_000;

/** Parses a lesson's expressions and compiles their parts, each once and only when it is needed. */
export class PartCompiler {
  private readonly names: ReadonlyMap<string, string>;
  private readonly trees = new Map<string, ASTNode>();
  private readonly parts = new WeakMap<ASTNode, CompiledExpression>();
  private scope: LessonScope | undefined;

  /** @param names the expression of each of the lesson's names. */
  constructor(names: Readonly<Record<string, string>> = {}) {
    this.names = new Map(Object.entries(names));
  }

  parse(expression: string): ASTNode {
    const tree = this.trees.get(expression) ?? parseExpression(shortenComparedImages(expression));
    this.trees.set(expression, tree);
    return tree;
  }

  definitionOf(name: string): ASTNode | undefined {
    const expression = this.names.get(name);
    return expression === undefined ? undefined : this.parse(expression);
  }

  /** @param bindings those of the loops around the node, the outermost first. */
  compile(node: ASTNode, bindings: readonly Binding[]): CompiledExpression {
    const known = this.parts.get(node);
    if (known) return known;
    this.scope ??= new LessonScope([...this.names.keys(), itemsVariable]);
    const part = this.scope.compile(
      bindings.reduceRight(
        (inner, { loop }, i) => `[${itemsVariable}[${i}]].map(${loop.variable}, ${inner})[0]`,
        serialize(node),
      ),
    );
    this.parts.set(node, part);
    return part;
  }
}

/** The item for which a loop's variable stands. */
export interface Binding {
  readonly loop: Loop;
  readonly item: unknown;
  readonly index: number;
  /** The frame of the loop itself. */
  readonly outer: Frame;
}

export class Frame {
  readonly compiler: PartCompiler;
  readonly lookUp: LookUp;
  readonly bindings: readonly Binding[];
  private readonly budget: { left: number };
  private readonly values = new Map<ASTNode, unknown>();

  constructor(compiler: PartCompiler, lookUp: LookUp, bindings: readonly Binding[] = []) {
    this.compiler = compiler;
    this.lookUp = lookUp;
    this.bindings = bindings;
    this.budget = bindings[0]?.outer.budget ?? { left: maxEvaluations };
  }

  /** The item of the innermost loop. */
  get item(): unknown {
    return this.bindings.at(-1)?.item;
  }

  /** The frame outside all loops. */
  get root(): Frame {
    return this.bindings[0]?.outer ?? this;
  }

  get context(): FunctionContext {
    return this.lookUp(functionContextKey) as FunctionContext;
  }

  /** Returns undefined on an error, such as a missing key. */
  valueOf(node: ASTNode): unknown {
    if (node.op === 'value') return node.args;
    if (!this.values.has(node)) this.values.set(node, this.evaluate(node, this.lookUp));
    return this.values.get(node);
  }

  /** Returns the value that a function of the whole cluster had when the step began. */
  startValueOf(call: ASTNode): unknown {
    const context = { ...this.context, cluster: this.context.start };
    return this.evaluate(call, (name) =>
      name === functionContextKey ? context : this.lookUp(name),
    );
  }

  holds(node: ASTNode): boolean {
    return this.valueOf(node) === true;
  }

  /** Returns a frame for each item of a loop's list, or for each key of its map. */
  enter(loop: Loop): Frame[] {
    const list = this.valueOf(loop.list);
    const items: readonly unknown[] = Array.isArray(list) ? list : Object.keys(list ?? {});
    return items.map(
      (item, index) =>
        new Frame(this.compiler, this.lookUp, [
          ...this.bindings,
          { loop, item, index, outer: this },
        ]),
    );
  }

  private evaluate(node: ASTNode, lookUp: LookUp): unknown {
    this.budget.left -= 1;
    if (this.budget.left < 0) throw new RangeError('the expression has too many items to examine');
    const items = this.bindings.map(({ item }) => item);
    return this.compiler
      .compile(node, this.bindings)
      .value((name) => (name === itemsVariable ? items : lookUp(name)));
  }
}
