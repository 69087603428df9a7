/** The runtime types of the jq interpreter. */
import type { Json } from '../../../lib/json.ts';
import type { Definition, Filter } from './filter.ts';
import type { Path } from './values.ts';

/** A value, and its path from the root when a path expression is being evaluated. */
export interface Item {
  readonly value: Json;
  readonly path?: Path;
}

/** A function argument: a filter with the scope that it was written in. */
interface Closure {
  readonly filter: Filter;
  readonly scope: Scope;
}

/** A linked list of bindings, innermost first. */
export interface Scope {
  readonly name: string;
  readonly value?: Json;
  readonly closure?: Closure;
  readonly definition?: Definition;
  readonly outer: Scope | undefined;
}

/** The external inputs of a filter. */
export interface Inputs {
  readonly env: Readonly<Record<string, string>>;
  readonly nowMs: number;
  next(): Json | undefined;
}
