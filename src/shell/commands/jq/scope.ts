/** What a running filter works with. */
import type { Json } from '../../../lib/json.ts';
import type { Definition, Filter } from './filter.ts';
import type { Path } from './values.ts';

/** A value, and where it lies in the one that a path is wanted for. */
export interface Item {
  readonly value: Json;
  readonly path?: Path;
}

/** An argument of a function: a filter with the names that it knows. */
interface Closure {
  readonly filter: Filter;
  readonly scope: Scope;
}

/** Names, the latest first. */
export interface Scope {
  readonly name: string;
  readonly value?: Json;
  readonly closure?: Closure;
  readonly definition?: Definition;
  readonly outer: Scope | undefined;
}

/** What a filter gets from outside. */
export interface Inputs {
  readonly env: Readonly<Record<string, string>>;
  readonly nowMs: number;
  next(): Json | undefined;
}
