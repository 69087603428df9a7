/**
 * The steps of a JSONPath, as functions on lists of values. The rules are those of client-go
 * util/jsonpath/jsonpath.go.
 */
import { StepBudget } from '../../../kernel/limits.ts';
import { pushAll } from '../../../kernel/lists.ts';
import { keysOf } from '../../../lib/go/json.ts';
import { goPlain } from '../../../lib/go/text.ts';
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { fail } from './json-path-parse.ts';

export type Step = (input: readonly Json[], budget: StepBudget) => readonly Json[];

type Predicate = (item: Json, budget: StepBudget) => boolean;

export const newBudget = (): StepBudget => new StepBudget(5_000_000);

/** Joins steps, so that each gets the result of the one before it. */
export const chain =
  (steps: readonly Step[]): Step =>
  (input, budget) => {
    budget.spend(1 + input.length);
    let values = input;
    for (const step of steps) {
      budget.spend(1 + values.length);
      values = step(values, budget);
    }
    return values;
  };

/** Makes a step from a function that adds the results for one value to `found`. */
const forEachValue =
  (collect: (value: Json, found: Json[], budget: StepBudget) => void): Step =>
  (input, budget) => {
    const found: Json[] = [];
    for (const value of input) collect(value, found, budget);
    return found;
  };

export const selectKey =
  (key: string, isOptional: boolean): Step =>
  (input) => {
    const found: Json[] = [];
    for (const value of input) {
      const child = isObject(value) ? value[key] : undefined;
      if (child !== undefined) found.push(child);
    }
    return isOptional || found.length > 0 || input.length === 0
      ? found
      : fail(`${key} is not found`);
  };

/** Returns a list's items, or a map's values by key. In Go, a map's order is random. */
function childrenOf(value: Json): readonly Json[] {
  if (isList(value)) return value;
  return isObject(value) ? keysOf(value).map((key) => value[key] as Json) : [];
}

export const selectChildren: Step = forEachValue((value, found) =>
  pushAll(found, typeof value === 'string' ? [...value] : childrenOf(value)),
);

/** Selects the non-empty maps and lists at any depth, parents first. */
export const selectDescendants: Step = forEachValue(function visit(value, found, budget): void {
  budget.spend();
  const children = childrenOf(value);
  if (children.length > 0) found.push(value);
  for (const child of children) visit(child, found, budget);
});

function goTypeOf(value: Json): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  if (typeof value === 'boolean') return 'bool';
  return typeof value === 'string' ? 'string' : 'map[string]interface {}';
}

/** Selects `[index]` or `[from:to:stride]`. An omitted part is undefined. */
export function selectSlice(parts: readonly (number | undefined)[]): Step {
  const [first = 0, last, stride = 1] = parts;
  return forEachValue((list, found) => {
    if (list === null) return;
    if (!isList(list)) fail(`${goTypeOf(list)} is not array or slice`);
    const { length } = list;
    const from = positionOf(first, length);
    const to = parts.length === 1 ? from + 1 : positionOf(last ?? length, length);
    if (from === to) return;
    if (from < 0 || from >= length) fail(outOfBounds(from, length));
    if (to < 0 || to > length) fail(outOfBounds(to - 1, length));
    if (from > to) fail(`starting index ${from} is greater than ending index ${to}`);
    if (stride <= 0) fail('step must be > 0');
    // A lone minus is NaN. As a stride it selects nothing, and as a bound it counts as 0.
    if (Number.isNaN(stride)) return;
    for (let i = from || 0; i < to; i += stride) found.push(list[i] as Json);
  });
}

const positionOf = (index: number, length: number): number => (index < 0 ? index + length : index);

const outOfBounds = (index: number, length: number): string =>
  `array index out of bounds: index ${index}, length ${length}`;

export const selectItems = (passes: Predicate): Step =>
  forEachValue((list, found, budget) => {
    if (!isList(list)) fail(`${goPlain(list)} is not array or slice and cannot be filtered`);
    for (const item of list) if (passes(item, budget)) found.push(item);
  });

type Scalar = string | number | boolean;

const operators: Readonly<Record<string, (a: Scalar, b: Scalar) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** Builds the test of a filter such as `@.port > 80`. An item that lacks either side fails it. */
export function compareSides(left: Step, operator: string, right: Step): Predicate {
  const holds = operators[operator] ?? (() => fail(`unrecognized filter operator ${operator}`));
  return (item, budget) => {
    const a = left([item], budget);
    const b = a.length === 0 ? a : right([item], budget);
    if (b.length === 0) return false;
    if (a.length > 1 || b.length > 1) fail('can only compare one element at a time');
    if (typeof a[0] !== typeof b[0] || typeof a[0] === 'object')
      fail('incompatible types for comparison');
    return holds(a[0] as Scalar, b[0] as Scalar);
  };
}
