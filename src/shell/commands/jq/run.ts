/** The jq interpreter. A filter maps one input to any number of outputs. */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { Nesting, StepBudget } from '../../../kernel/limits.ts';
import { type Items, NestedItems, stepsFor } from './limits.ts';
import { applyFormat } from './formats.ts';
import { functions } from './functions.ts';
import type { Argument } from './builtin.ts';
import { collectionBuiltins } from './collection-builtins.ts';
import { indexItem, members } from './members.ts';
import { regexBuiltins } from './regex-builtins.ts';
import { streamBuiltins } from './stream-builtins.ts';
import type { Inputs, Item, Scope } from './scope.ts';
import { type Definition, type Filter, isIndependent, type Pattern } from './filter.ts';
import {
  type MutableCopies,
  type Path,
  type Step,
  JqError,
  addInPlace,
  calculate,
  child,
  deletePaths,
  getPath,
  isTrue,
  setPath,
  describeValue,
} from './values.ts';

/** The step limit for one output. A program that exceeds it is treated as an endless loop. */
const maxSteps = 4_000_000;
/** The depth of running filters, through all function calls. */
const maxFilterDepth = 250;

const builtins = { ...streamBuiltins, ...collectionBuiltins, ...regexBuiltins };

export class JqInterpreter {
  private readonly inputs: Inputs;
  private readonly nesting = new Nesting(maxFilterDepth);
  private effort = new StepBudget(maxSteps);

  constructor(inputs: Inputs) {
    this.inputs = inputs;
  }

  /** Yields all outputs of a filter. Throws a JqError. */
  *results(
    filter: Filter,
    value: Json,
    scope: Scope | undefined,
  ): Generator<Json, void, undefined> {
    for (const item of this.run(filter, { value }, scope)) yield item.value;
  }

  /** Returns the steps since the last call, and starts a new budget. */
  takeSteps(): number {
    const { spent } = this.effort;
    this.effort = new StepBudget(maxSteps);
    return spent;
  }

  private run(filter: Filter, at: Item, scope: Scope | undefined): NestedItems {
    this.effort.spend();
    const run = this[filter.type] as (filter: Filter, at: Item, scope: Scope | undefined) => Items;
    return new NestedItems(run.call(this, filter, at, scope), this.nesting);
  }

  private built(value: Json): Item {
    this.effort.spend(stepsFor(value));
    return { value };
  }

  private *values(filter: Filter, value: Json, scope: Scope | undefined) {
    for (const item of this.run(filter, { value }, scope)) yield item.value;
  }

  protected *identity(_: Filter, at: Item): Items {
    yield at;
  }

  protected *literal({ value }: Filter & { type: 'literal' }): Items {
    yield { value };
  }

  protected *format({ name }: Filter & { type: 'format' }, { value }: Item): Items {
    yield this.built(applyFormat(name, value));
  }

  protected *text(
    { format, parts }: Filter & { type: 'text' },
    { value }: Item,
    scope?: Scope,
  ): Items {
    let texts = [''];
    for (const part of parts) {
      const pieces =
        typeof part === 'string'
          ? [part]
          : [...this.values(part, value, scope)].map((one) => applyFormat(format, one));
      this.effort.spend(pieces.length * texts.length);
      texts = pieces.flatMap((piece) => texts.map((text) => text + piece));
    }
    for (const text of texts) yield this.built(text);
  }

  protected *index({ of, key }: Filter & { type: 'index' }, at: Item, scope?: Scope): Items {
    for (const item of this.run(of, at, scope)) {
      for (const step of this.values(key, at.value, scope)) yield indexItem(item, step as Step);
    }
  }

  protected *slice({ of, from, to }: Filter & { type: 'slice' }, at: Item, scope?: Scope): Items {
    const ends = (end: Filter | undefined) =>
      end === undefined ? [null] : [...this.values(end, at.value, scope)];
    for (const item of this.run(of, at, scope)) {
      for (const last of ends(to)) {
        for (const first of ends(from)) {
          yield indexItem(item, {
            ...(typeof first === 'number' ? { from: Math.floor(first) } : {}),
            ...(typeof last === 'number' ? { to: Math.ceil(last) } : {}),
          });
        }
      }
    }
  }

  protected *each({ of }: Filter & { type: 'each' }, at: Item, scope?: Scope): Items {
    for (const item of this.run(of, at, scope)) yield* members(item);
  }

  protected *variable({ name }: Filter & { type: 'variable' }, _: Item, scope?: Scope): Items {
    for (let one = scope; one !== undefined; one = one.outer) {
      if (one.name === `$${name}` && one.value !== undefined) return yield { value: one.value };
    }
    if (name === 'ENV') return yield { value: this.inputs.env };
    throw new JqError(`$${name} is not defined`);
  }

  protected *array({ of }: Filter & { type: 'array' }, at: Item, scope?: Scope): Items {
    yield { value: of === undefined ? [] : [...this.values(of, at.value, scope)] };
  }

  protected *object({ entries }: Filter & { type: 'object' }, at: Item, scope?: Scope): Items {
    let objects: Readonly<Record<string, Json>>[] = [{}];
    for (const [key, value] of entries) {
      const pairs: (readonly [string, Json])[] = [];
      for (const name of this.values(key, at.value, scope)) {
        if (typeof name !== 'string') throw new JqError(`Object keys must be strings`);
        for (const one of this.values(value, at.value, scope)) pairs.push([name, one]);
      }
      this.effort.spend(pairs.length * objects.length);
      objects = pairs.flatMap(([name, one]) =>
        objects.map((object) => ({ ...object, [name]: one })),
      );
    }
    for (const value of objects) yield { value };
  }

  protected *minus({ of }: Filter & { type: 'minus' }, at: Item, scope?: Scope): Items {
    for (const value of this.values(of, at.value, scope)) {
      if (typeof value !== 'number') throw new JqError(`${describeValue(value)} cannot be negated`);
      yield { value: -value };
    }
  }

  protected *try({ of, otherwise }: Filter & { type: 'try' }, at: Item, scope?: Scope): Items {
    try {
      yield* this.run(of, at, scope);
    } catch (problem) {
      if (!(problem instanceof JqError)) throw problem;
      if (otherwise !== undefined) yield* this.run(otherwise, { value: problem.value }, scope);
    }
  }

  protected *if({ condition, yes, no }: Filter & { type: 'if' }, at: Item, scope?: Scope): Items {
    for (const value of this.values(condition, at.value, scope)) {
      yield* this.run(isTrue(value) ? yes : no, at, scope);
    }
  }

  protected *binary(filter: Filter & { type: 'binary' }, at: Item, scope?: Scope): Items {
    const { operator, left, right } = filter;
    if (operator === '|') {
      for (const item of this.run(left, at, scope)) yield* this.run(right, item, scope);
    } else if (operator === ',') {
      yield* this.run(left, at, scope);
      yield* this.run(right, at, scope);
    } else if (operator === '//') yield* this.alternative(filter, at, scope);
    else if (operator === 'and' || operator === 'or') {
      for (const value of this.values(left, at.value, scope)) {
        if (isTrue(value) === (operator === 'or')) yield { value: operator === 'or' };
        else
          for (const other of this.values(right, at.value, scope)) yield { value: isTrue(other) };
      }
    } else if (operator.endsWith('=') && !['==', '!=', '<=', '>='].includes(operator)) {
      yield* this.assign(filter, at, scope);
    } else {
      for (const b of this.values(right, at.value, scope)) {
        for (const a of this.values(left, at.value, scope))
          yield this.built(calculate(operator, a, b));
      }
    }
  }

  private *alternative(
    { left, right }: Filter & { type: 'binary' },
    at: Item,
    scope?: Scope,
  ): Items {
    let isFound = false;
    try {
      for (const item of this.run(left, at, scope)) {
        if (!isTrue(item.value)) continue;
        isFound = true;
        yield item;
      }
    } catch (problem) {
      if (!(problem instanceof JqError)) throw problem;
    }
    if (!isFound) yield* this.run(right, at, scope);
  }

  private *assign(
    { operator, left, right }: Filter & { type: 'binary' },
    { value }: Item,
    scope?: Scope,
  ): Items {
    const paths = () => this.paths(left, value, scope);
    if (operator === '|=') {
      const gone: Path[] = [];
      let own: MutableCopies = new WeakSet();
      let result = value;
      for (const path of paths()) {
        const old = getPath(result, path);
        // The old value may end up inside the new one, so it must no longer be changed in place.
        if (isOwned(old, own)) own = new WeakSet();
        const next = this.values(right, old, scope).next();
        if (next.done) gone.push(path);
        else result = setPath(result, path, next.value, own);
      }
      return yield { value: deletePaths(result, gone) };
    }
    const symbol = operator.slice(0, -1);
    for (const given of this.values(right, value, scope)) {
      let own: MutableCopies = new WeakSet();
      let result = value;
      for (const path of paths()) {
        const old = getPath(result, path);
        if (isOwned(old, own)) own = new WeakSet();
        const next =
          symbol === ''
            ? given
            : symbol === '//'
              ? isTrue(old)
                ? old
                : given
              : calculate(symbol, old, given);
        result = setPath(result, path, next, own);
      }
      yield { value: result };
    }
  }

  private paths(filter: Filter, value: Json, scope?: Scope): readonly Path[] {
    return [...this.run(filter, { value, path: [] }, scope)].map((item) => {
      if (item.path !== undefined) return item.path;
      throw new JqError(`Invalid path expression with result ${JSON.stringify(item.value)}`);
    });
  }

  protected *as({ of, pattern, body }: Filter & { type: 'as' }, at: Item, scope?: Scope): Items {
    for (const value of this.values(of, at.value, scope)) {
      yield* this.run(body, at, this.bind(pattern, value, scope));
    }
  }

  private bind(pattern: Pattern, value: Json, scope: Scope | undefined): Scope | undefined {
    if ('name' in pattern) return { name: `$${pattern.name}`, value, outer: scope };
    if ('items' in pattern) {
      return pattern.items.reduce((now, one, at) => this.bind(one, child(value, at), now), scope);
    }
    return pattern.fields.reduce((now, [key, one]) => {
      const [name] = [...this.values(key, value, now)];
      return this.bind(one, child(value, name as string), now);
    }, scope);
  }

  protected *reduce(
    filter: Filter & { type: 'reduce' | 'foreach' },
    at: Item,
    scope?: Scope,
  ): Items {
    const { of, pattern, start, update } = filter;
    for (let state of this.values(start, at.value, scope)) {
      const own: MutableCopies = new WeakSet();
      for (const value of this.values(of, at.value, scope)) {
        const bound = this.bind(pattern, value, scope);
        state =
          this.appendInPlace(update, state, bound, own) ??
          this.updateInPlace(update, state, bound, own) ??
          [...this.values(update, state, bound)].at(-1) ??
          null;
      }
      yield { value: state };
    }
  }

  /** Applies `. + […]` to a `reduce` state without copying it. Returns undefined for any other filter. */
  private appendInPlace(
    update: Filter,
    state: Json,
    scope: Scope | undefined,
    own: MutableCopies,
  ): Json | undefined {
    if (update.type !== 'binary' || update.operator !== '+' || !isList(state)) return undefined;
    if (update.left.type !== 'identity' || update.right.type !== 'array') return undefined;
    // One step for `+`, and one for the dot.
    this.effort.spend(2);
    const [items = []] = [...this.values(update.right, state, scope)] as (readonly Json[])[];
    // A new item may contain the state, which must then stay as it is.
    if (!isIndependent(update.right) && items.some((item) => typeof item === 'object'))
      return this.built(calculate('+', state, items)).value;
    return addInPlace(state, this.built(items).value, own);
  }

  /**
   * Applies `.[KEY] = VALUE`, `+=` or `. + {…}` in place to an unshared `reduce` state. Copying at
   * each step would take quadratic time. Returns undefined for any other filter.
   */
  private updateInPlace(
    update: Filter,
    state: Json,
    scope: Scope | undefined,
    own: MutableCopies,
  ): Json | undefined {
    if (update.type !== 'binary' || !isIndependent(update.right)) return undefined;
    const { operator, left, right } = update;
    const isMerge =
      operator === '+' && left.type === 'identity' && right.type === 'object' && isObject(state);
    if (!isMerge && operator !== '=' && operator !== '+=') return undefined;
    const given = [...this.values(right, null, scope)].at(-1);
    if (given === undefined) return undefined;
    if (isMerge)
      return Object.entries(given as JsonObject).reduce<Json>(
        (now, [key, one]) => setPath(now, [key], one as Json, own),
        state,
      );
    return this.paths(left, state, scope).reduce(
      (now, path) =>
        setPath(
          now,
          path,
          operator === '=' ? given : addInPlace(getPath(now, path), given, own),
          own,
        ),
      state,
    );
  }

  protected *foreach(
    filter: Filter & { type: 'reduce' | 'foreach' },
    at: Item,
    scope?: Scope,
  ): Items {
    const { of, pattern, start, update, extract } = filter;
    for (let state of this.values(start, at.value, scope)) {
      for (const value of this.values(of, at.value, scope)) {
        const bound = this.bind(pattern, value, scope);
        for (const next of this.values(update, state, bound)) {
          state = next;
          yield* this.run(extract, { value: next }, bound);
        }
      }
    }
  }

  protected *def({ definition, body }: Filter & { type: 'def' }, at: Item, scope?: Scope): Items {
    yield* this.run(body, at, { name: keyOf(definition), definition, outer: scope });
  }

  protected *call({ name, args }: Filter & { type: 'call' }, at: Item, scope?: Scope): Items {
    const key = `${name}/${args.length}`;
    for (let one = scope; one !== undefined; one = one.outer) {
      if (one.name !== key) continue;
      if (one.closure !== undefined)
        return yield* this.run(one.closure.filter, at, one.closure.scope);
      if (one.definition !== undefined)
        return yield* this.callDefinition(one.definition, args, at, scope, one);
    }
    const builtin = builtins[key];
    if (builtin === undefined) return yield* this.function(key, args, at.value, scope);
    const call = {
      at,
      value: at.value,
      inputs: this.inputs,
      identity: this.argument({ type: 'identity' }, scope),
      built: (value: Json) => this.built(value),
    };
    for (const item of builtin(call, ...args.map((filter) => this.argument(filter, scope)))) {
      this.effort.spend();
      yield item;
    }
  }

  private argument(filter: Filter, scope: Scope | undefined): Argument {
    return {
      items: (input) => this.run(filter, input, scope),
      values: (input) => this.values(filter, input, scope),
      paths: (input) => this.paths(filter, input, scope),
    };
  }

  // oxlint-disable-next-line max-params -- a function, its arguments, its input and both scopes
  private *callDefinition(
    { params, body }: Definition,
    args: readonly Filter[],
    at: Item,
    scope: Scope | undefined,
    own: Scope,
  ): Items {
    const bind = (index: number, inner: Scope | undefined): readonly (Scope | undefined)[] => {
      const [name, filter] = [params[index], args[index]];
      if (name === undefined || filter === undefined) return [inner];
      const closure = { filter, scope: scope as Scope };
      if (!name.startsWith('$'))
        return bind(index + 1, { name: `${name}/0`, closure, outer: inner });
      return [...this.values(filter, at.value, scope)].flatMap((value) => {
        const asFilter = { name: `${name.slice(1)}/0`, closure, outer: inner };
        return bind(index + 1, { name, value, outer: asFilter });
      });
    };
    for (const inner of bind(0, own)) yield* this.run(body, at, inner);
  }

  /** Calls a native function once for each combination of its arguments' outputs. */
  private *function(key: string, args: readonly Filter[], value: Json, scope?: Scope): Items {
    const apply = functions[key];
    if (apply === undefined) throw new UnknownFunctionError(key);
    const combine = (rest: readonly Filter[]): readonly (readonly Json[])[] => {
      const last = rest.at(-1);
      if (last === undefined) return [[]];
      return [...this.values(last, value, scope)].flatMap((one) =>
        combine(rest.slice(0, -1)).map((before) => [...before, one]),
      );
    };
    for (const values of combine(args)) yield this.built(apply(value, ...values));
  }
}

/** `name/arity is not defined`: a compile error, which `try` does not catch. */
export class UnknownFunctionError extends Error {}

const isOwned = (value: Json, own: MutableCopies): boolean =>
  typeof value === 'object' && value !== null && own.has(value);

const keyOf = ({ name, params }: Definition): string => `${name}/${params.length}`;
