/** The limits of a jq program: the depth of its filters, and the size of its values. */
import {
  checkLimit,
  checkListLength,
  checkTextLength,
  type Nesting,
} from '../../../kernel/limits.ts';
import { maxDepth } from '../../../lib/depth.ts';
import { type Json, isList } from '../../../lib/json.ts';
import type { Item } from './scope.ts';

const maxRecursions = 100_000;

export type Items = Generator<Item, void, undefined>;

/** Counts one level of nesting while a filter computes its next output. */
export class NestedItems {
  private readonly items: Items;
  private readonly nesting: Nesting;

  constructor(items: Items, nesting: Nesting) {
    this.items = items;
    this.nesting = nesting;
  }

  [Symbol.iterator](): this {
    return this;
  }

  next(): IteratorResult<Item, void> {
    this.nesting.enter();
    try {
      return this.items.next();
    } finally {
      this.nesting.leave();
    }
  }
}

/** `recurse(f)`, with its own stack, so that loops such as `until` are not limited by the nesting. */
export function* recurse(start: Item, childrenOf: (item: Item) => Iterator<Item>): Items {
  const stack: Iterator<Item>[] = [[start].values()];
  for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
    const next = top.next();
    if (next.done === true) stack.pop();
    else {
      yield next.value;
      checkLimit(stack.push(childrenOf(next.value)), maxRecursions, 'repetitions in one loop');
    }
  }
}

/** Returns the steps that building a value takes, without its members. Throws if it is too long. */
export function stepsFor(value: Json): number {
  if (typeof value === 'string') return checkTextLength(value.length) >> 14;
  return isList(value) ? checkListLength(value.length) >> 6 : 0;
}

/**
 * Returns a value, for code that visits all of it recursively. Throws if it is too deep or too large:
 * a few steps of `[., .]` build a value that shares its halves, and is huge when it is written out.
 */
export function checkWhole(whole: Json): Json {
  let [items, characters] = [0, 0];
  const visit = (value: Json, depth: number): void => {
    checkLimit(depth, maxDepth, 'levels of nesting');
    items = checkListLength(items + 1);
    if (typeof value === 'string') characters = checkTextLength(characters + value.length);
    else if (typeof value === 'object' && value !== null)
      for (const member of Object.values(value)) visit(member as Json, depth + 1);
  };
  visit(whole, 0);
  return whole;
}
