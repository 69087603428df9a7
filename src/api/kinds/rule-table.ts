/**
 * Builds validators from tables that list the checks of each field:
 *
 *     fields<Port>({ 'name?': [dnsLabel, unique()], port: validPort })
 *
 * Errors come in the order of the table. A key that ends in `?` is skipped if its field is absent.
 * Tables are built once, when their module loads. The common checks are in `value-rules.ts`.
 */
import { at } from '../field.ts';
import { collectErrors, type Findings } from '../validation/findings.ts';
import { checkShared, type Errors } from './checks.ts';

/** The position in the nearest enclosing list, and the data from `withContext`. */
interface Scope<C> {
  readonly context: C;
  readonly length: number;
  index: number;
  /** The keys that each `ifRepeated` has met in this list. */
  seen: Map<object, Set<unknown>> | undefined;
}

/** Appends the errors of a value. `owner` is the object that has the value as a field. */
export type Check<V, O = unknown, C = unknown> = (
  errors: Errors,
  value: V,
  path: string,
  owner: O,
  scope: Scope<C>,
) => void;

/** A check that needs no owner or context, so that code outside tables can call it. */
export type PlainCheck<V> = (errors: Errors, value: V, path: string) => void;

/** Computes something about a value, such as the condition of a check. */
export type Query<V, O, C, R = unknown> = (
  value: NoInfer<V>,
  owner: NoInfer<O>,
  scope: Scope<NoInfer<C>>,
) => R;

type Checks<V, O, C> = readonly Check<NoInfer<V>, NoInfer<O>, NoInfer<C>>[];
type Cell<V, O, C> = Check<V, O, C> | readonly Check<V, O, C>[];
type Table<T, C> = { readonly [K in keyof T]?: Cell<T[K], T, C> } & {
  readonly [K in keyof T & string as `${K}?`]?: Cell<NonNullable<T[K]>, T, C>;
};
type Section<T, C> = Table<T, C> | Check<T, unknown, C>;

const newScope = <C>(context: C, length = 0): Scope<C> => ({
  context,
  length,
  index: 0,
  seen: undefined,
});
const rootScope = newScope(undefined);

/** Checks an object, unless it is absent. A section is a table, or a check of the whole object. */
export function fields<T>(...sections: Section<NoInfer<T>, unknown>[]): PlainCheck<T | undefined>;
export function fields<T, C>(...sections: Section<T, C>[]): Check<T | undefined, unknown, C>;
export function fields(...sections: object[]): Check<never> {
  const rows = sections
    .flatMap((section): [string, unknown][] =>
      typeof section === 'function' ? [['', section]] : Object.entries(section),
    )
    .map(([key, cell]) => {
      const name = key.replace('?', '');
      const check = all<unknown>(...([cell].flat() as Check<unknown>[]));
      return { name, suffix: `.${name}`, isOptional: name !== key, check };
    });
  return (errors, object: Record<string, unknown> | undefined, path, owner, scope = rootScope) => {
    if (!object) return;
    for (let i = 0; i < rows.length; i++) {
      const { name, suffix, isOptional, check } = rows[i]!;
      if (name.length === 0) check(errors, object, path, owner, scope);
      else {
        const value = object[name] ?? undefined;
        if (value !== undefined || !isOptional)
          check(errors, value, path.length === 0 ? name : path + suffix, object, scope);
      }
    }
  };
}

/** Checks each item of a list. An item's owner is the list's owner. */
export function each<V, O = unknown, C = unknown>(
  ...checks: Checks<V, O, C>
): Check<readonly V[] | undefined, O, C> {
  const check = all<V, O, C>(...checks);
  return (errors, list, path, owner, { context }) => {
    if (!list) return;
    for (const scope = newScope(context, list.length); scope.index < list.length; scope.index++)
      check(errors, list[scope.index]!, at(path, scope.index), owner, scope);
  };
}

/** Checks the items of a list that are not in the context, a set of items known to be valid. */
export const eachNew =
  <V>(check: PlainCheck<V>): Check<readonly V[] | undefined, unknown, ReadonlySet<V>> =>
  (errors, list = [], path, _, { context }) => {
    for (let i = 0; i < list.length; i++)
      if (!context.has(list[i]!)) check(errors, list[i]!, at(path, i));
  };

/** Reports the errors of every check. */
export function all<V, O = unknown, C = unknown>(...checks: Checks<V, O, C>): Check<V, O, C> {
  if (checks.length === 1) return checks[0]!;
  return (errors, value, path, owner, scope) => {
    for (let i = 0; i < checks.length; i++) checks[i]!(errors, value, path, owner, scope);
  };
}

/** Reports only the errors of the first check that fails. */
export function first<V, O = unknown, C = unknown>(...checks: Checks<V, O, C>): Check<V, O, C> {
  return (errors, value, path, owner, scope) => {
    const before = errors.length;
    for (let i = 0; i < checks.length && errors.length === before; i++)
      checks[i]!(errors, value, path, owner, scope);
  };
}

/** Runs the checks if the condition is truthy. */
export function when<V, O = unknown, C = unknown>(
  applies: Query<V, O, C>,
  ...checks: Checks<V, O, C>
): Check<V, O, C> {
  const check = all<V, O, C>(...checks);
  return (errors, value, path, owner, scope) => {
    if (applies(value, owner, scope)) check(errors, value, path, owner, scope);
  };
}

/** Chooses an object's check by the value of one field. Other values get `otherwise`. */
export function byField<T, C = unknown>(
  name: keyof T,
  cases: Readonly<Record<string, Check<T, unknown, C>>>,
  otherwise?: Check<T, unknown, C>,
): Check<T, unknown, C> {
  const checks = new Map<unknown, Check<T, unknown, C>>(Object.entries(cases));
  return (errors, object, path, owner, scope) =>
    (checks.get(object[name]) ?? otherwise)?.(errors, object, path, owner, scope);
}

/** Runs a check if an earlier item of the enclosing list had the same key. */
export function ifRepeated<V, O = unknown, C = unknown>(
  check: Checks<V, O, C>[number],
  keyOf: (value: NoInfer<V>) => unknown = (value) => value,
): Check<V, O, C> {
  return (errors, value, path, owner, scope) => {
    if (scope.length < 2) return;
    scope.seen ??= new Map();
    const keys = scope.seen.get(check) ?? new Set();
    const key = keyOf(value);
    if (keys.has(key)) check(errors, value, path, owner, scope);
    else scope.seen.set(check, keys.add(key));
  };
}

/** Computes data once, which all checks below find in `scope.context`. */
export function withContext<V, O, C, Outer = unknown>(
  compute: Query<V, O, Outer, C>,
  ...checks: Checks<V, O, C>
): Check<V, O, Outer> {
  const check = all<V, O, C>(...checks);
  return (errors, value, path, owner, scope) =>
    check(errors, value, path, owner, newScope(compute(value, owner, scope)));
}

/** Checks an absent object as `{}`. */
export function orEmpty<V, O = unknown>(...checks: Checks<V, O, unknown>): Check<V | undefined, O> {
  const check = all<V, O>(...checks);
  return (errors, value, path, owner, scope) =>
    check(errors, value ?? ({} as V), path, owner, scope);
}

/** Drops the last index from the path, as the API server does for some fields. */
export function unindexed<V, O = unknown, C = unknown>(...checks: Checks<V, O, C>): Check<V, O, C> {
  const check = all<V, O, C>(...checks);
  return (errors, value, path, owner, scope) => {
    const shortened = path.slice(0, path.lastIndexOf('[')) + path.slice(path.lastIndexOf(']') + 1);
    check(errors, value, shortened, owner, scope);
  };
}

/** Makes a check from a function that returns its findings. */
export const rule =
  <V, O = unknown, C = unknown>(
    find: (
      value: NoInfer<V>,
      path: string,
      owner: NoInfer<O>,
      scope: Scope<NoInfer<C>>,
    ) => Findings,
  ): Check<V, O, C> =>
  (errors, value, path, owner, scope) => {
    const findings = find(value, path, owner, scope);
    if (findings) collectErrors(findings, errors);
  };

/** Lets code outside tables call a check. */
export const plain =
  <V>(check: Check<NoInfer<V>>): PlainCheck<V> =>
  (errors, value, path) =>
    check(errors, value, path, undefined, rootScope);

/** Skips a frozen value that has passed before. See `checkShared`. */
export function shared<V extends object>(check: Check<V>): PlainCheck<V> {
  const checkPart = plain<V>(check);
  return (errors, value, path) => checkShared(errors, value, path, checkPart);
}

/** Returns the errors of a whole API object. */
export function errorsOf<T, C>(
  check: Check<T, unknown, C>,
  object: NoInfer<T>,
  context: NoInfer<C>,
): Errors {
  const errors: Errors = [];
  check(errors, object, '', undefined, newScope(context));
  return errors;
}
