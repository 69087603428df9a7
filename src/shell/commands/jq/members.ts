/** Reads the members of jq's arrays and objects. */
import { checkLimit } from '../../../kernel/limits.ts';
import { maxDepth } from '../../../lib/depth.ts';
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { type Items, recurse } from './limits.ts';
import type { Item } from './scope.ts';
import { type Step, JqError, child, describeValue, typeOf } from './values.ts';

export const isCollection = (value: Json): boolean => isList(value) || isObject(value);

/** `.[step]`. */
export function indexItem({ value, path }: Item, step: Step): Item {
  if (typeof step !== 'string' && typeof step !== 'number' && !isObject(step as Json)) {
    throw new JqError(`Cannot index ${typeOf(value)} with ${typeOf(step as Json)}`);
  }
  if (path !== undefined) checkLimit(path.length, maxDepth, 'levels of nesting');
  return { value: child(value, step), ...(path === undefined ? {} : { path: [...path, step] }) };
}

/** `.[]`. */
export function* members(item: Item): Items {
  const { value } = item;
  if (isList(value)) for (let i = 0; i < value.length; i++) yield indexItem(item, i);
  else if (isObject(value)) for (const key of Object.keys(value)) yield indexItem(item, key);
  else throw new JqError(`Cannot iterate over ${value === null ? 'null' : describeValue(value)}`);
}

export const valuesOf = (value: Json): readonly Json[] =>
  isList(value) ? value : Array.from(members({ value }), (member) => member.value);

/** `..`: the item and everything in it, parents first. */
export const descendants = (root: Item): Items =>
  recurse(root, (item) => (isCollection(item.value) ? members(item) : [].values()));
