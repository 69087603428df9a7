/** Deep copies. The one of core-js-pure would return its own Map and Set. */
import { notSimulated } from '../errors.ts';

/** Returns the copy of an object that has no other objects in it. */
function copyLeaf(value: object): object | undefined {
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof DataView)
    return new DataView(value.buffer.slice(0), value.byteOffset, value.byteLength);
  if (ArrayBuffer.isView(value)) return Uint8Array.prototype.slice.call(value);
  if (!(value instanceof Error)) return undefined;
  const Type = [TypeError, RangeError, SyntaxError, ReferenceError].find(
    (one) => value instanceof one,
  );
  return Object.assign(new (Type ?? Error)(value.message), { stack: value.stack });
}

function emptyLike(value: object): object {
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  return Array.isArray(value) ? new Array<unknown>(value.length) : {};
}

export function structuredClone(root: unknown, options?: { transfer?: unknown[] }): unknown {
  if (options?.transfer?.length) throw notSimulated('structuredClone({ transfer })');
  const copies = new Map<object, object>();
  const clone = (value: unknown): unknown => {
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new DOMException(`${value.toString()} could not be cloned.`, 'DataCloneError');
    if (typeof value !== 'object' || value === null) return value;
    const finished = copies.get(value) ?? copyLeaf(value);
    const copy = finished ?? emptyLike(value);
    copies.set(value, copy);
    if (finished) return copy;
    if (copy instanceof Map)
      for (const [key, item] of value as typeof copy) copy.set(clone(key), clone(item));
    else if (copy instanceof Set) for (const item of value as typeof copy) copy.add(clone(item));
    else for (const [key, item] of Object.entries(value)) Reflect.set(copy, key, clone(item));
    return copy;
  };
  return clone(root);
}
