/** jq's builtins that select, repeat or count the outputs of filters, keyed by `name/arity`. */
import type { Json } from '../../../lib/json.ts';
import { type Argument, type Builtin, combinations, computed } from './builtin.ts';
import { type Items, recurse } from './limits.ts';
import { descendants, indexItem, isCollection } from './members.ts';
import type { Item } from './scope.ts';
import { type Path, type Step, JqError, getPath, isTrue, typeOf } from './values.ts';

const only =
  (isKept: (value: Json) => boolean): Builtin =>
  ({ at }) =>
    isKept(at.value) ? [at] : [];

const ofType = (type: string): Builtin => only((value) => typeOf(value) === type);

/** Yields an item once for each output of the condition that is true. */
function* where(items: Iterable<Item>, condition: Argument): Items {
  for (const item of items) {
    for (const result of condition.values(item.value)) if (isTrue(result)) yield item;
  }
}

/** Yields the first items, and computes no later one. */
function* take(count: number, items: Iterable<Item>): Items {
  if (!(count > 0)) return;
  let taken = 0;
  for (const item of items) {
    yield item;
    if (++taken >= count) return;
  }
}

const lastValue = (items: Iterable<Item>): Json => [...items].at(-1)?.value ?? null;

const range = computed(function* (value, ...args) {
  for (const given of combinations(value, args)) {
    const [from = 0, to = 0, by = 1] = (given.length === 1 ? [0, ...given] : given) as number[];
    for (let number = from; by > 0 ? number < to : by < 0 && number > to; number += by)
      yield number;
  }
});

/** Makes `while` or `until`. Both yield the states in which the condition is true. */
const loop = (continuesIf: boolean): Builtin =>
  function* ({ at }, condition, next) {
    // `recurse` asks for a state's successors right after it has yielded that state.
    let results: readonly boolean[] = [];
    const states = recurse(at, function* (state) {
      for (const result of results) if (result === continuesIf) yield* next.items(state);
    });
    for (const state of states) {
      results = Array.from(condition.values(state.value), isTrue);
      for (const result of results) if (result) yield state;
    }
  };

const fail: Builtin = ({ value }) => {
  throw new JqError(value);
};

export const streamBuiltins: Readonly<Record<string, Builtin>> = {
  'empty/0': () => [],
  'debug/0': ({ at }) => [at],
  'error/0': fail,
  'halt_error/0': fail,
  'error/1': ({ value }, message) => {
    for (const text of message.values(value)) throw new JqError(text);
    return [];
  },

  'select/1': ({ at }, condition) => where([at], condition),
  'values/0': only((value) => value !== null),
  'nulls/0': ofType('null'),
  'booleans/0': ofType('boolean'),
  'numbers/0': ofType('number'),
  'strings/0': ofType('string'),
  'arrays/0': ofType('array'),
  'objects/0': ofType('object'),
  'iterables/0': only(isCollection),
  'scalars/0': only((value) => !isCollection(value)),
  'finites/0': only((value) => typeof value !== 'number' || Number.isFinite(value)),

  'first/0': ({ at }) => [indexItem(at, 0)],
  'last/0': ({ at }) => [indexItem(at, -1)],
  'nth/1': ({ at }, index) => [...index.values(at.value)].map((one) => indexItem(at, one as Step)),
  *'getpath/1'({ at }, paths) {
    for (const path of paths.values(at.value) as Iterable<Path>) {
      yield { value: getPath(at.value, path), ...(at.path && { path: [...at.path, ...path] }) };
    }
  },

  'first/1': ({ at }, source) => take(1, source.items(at)),
  'last/1': computed((value, source) => [lastValue(source.items({ value }))]),
  'isempty/1': computed((value, source) => [source.items({ value }).next().done === true]),
  'nth/2': computed((value, index, source) =>
    [...index.values(value)].map((one) =>
      lastValue(take(Number(one) + 1, source.items({ value }))),
    ),
  ),
  *'limit/2'({ at }, counts, source) {
    for (const count of counts.values(at.value)) yield* take(count as number, source.items(at));
  },

  'range/1': range,
  'range/2': range,
  'range/3': range,
  *'repeat/1'({ at }, source) {
    for (;;) yield* source.items(at);
  },
  'recurse/0': ({ at }) => descendants(at),
  'recurse/1': ({ at }, next) => recurse(at, (item) => next.items(item)),
  'recurse/2': ({ at }, next, condition) =>
    recurse(at, (item) => where(next.items(item), condition)),
  'while/2': loop(true),
  'until/2': loop(false),

  'env/0': ({ inputs }) => [{ value: inputs.env }],
  'now/0': ({ inputs }) => [{ value: inputs.nowMs / 1000 }],
  'input/0': ({ inputs }) => {
    const value = inputs.next();
    if (value === undefined) throw new JqError('No more inputs');
    return [{ value }];
  },
  *'inputs/0'({ inputs }) {
    for (let value = inputs.next(); value !== undefined; value = inputs.next()) yield { value };
  },
};
