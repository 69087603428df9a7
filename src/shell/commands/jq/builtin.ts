/** The interface between the jq interpreter and the builtins that run their arguments themselves. */
import type { Json } from '../../../lib/json.ts';
import type { NestedItems } from './limits.ts';
import type { Inputs, Item } from './scope.ts';
import type { Path } from './values.ts';

/** A filter that is passed to a builtin. Its outputs are computed as they are read. */
export interface Argument {
  items(input: Item): NestedItems;
  values(input: Json): Iterable<Json>;
  /** Throws if the filter is not a path expression. */
  paths(input: Json): readonly Path[];
}

export interface BuiltinCall {
  /** The input, with its path. */
  readonly at: Item;
  readonly value: Json;
  readonly inputs: Inputs;
  /** The filter `.`, for an argument that is left out. Like any filter, it counts as a step. */
  readonly identity: Argument;
  /** Counts the steps for a new value, and checks its size. */
  readonly built: (value: Json) => Item;
}

export type Builtin = (call: BuiltinCall, ...args: Argument[]) => Iterable<Item>;

/** Makes a builtin whose outputs are new values, which have no path. */
export const computed = (compute: (value: Json, ...args: Argument[]) => Iterable<Json>): Builtin =>
  function* ({ value, built }, ...args) {
    for (const output of compute(value, ...args)) yield built(output);
  };

/** Returns each combination of the arguments' outputs. The last argument changes fastest. */
export function* combinations(value: Json, args: readonly Argument[]): Iterable<readonly Json[]> {
  const [head, ...rest] = args;
  if (head === undefined) return yield [];
  for (const first of head.values(value)) {
    for (const others of combinations(value, rest)) yield [first, ...others];
  }
}
