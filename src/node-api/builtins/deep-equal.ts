/** Compares values by their contents. */

/** Returns what an object holds besides its enumerable properties. */
function innerValue(value: object): unknown {
  if (value instanceof RegExp || value instanceof Error || value instanceof URL)
    return String(value);
  if (value instanceof ArrayBuffer) return new Uint8Array(value).join();
  if (value instanceof Map || value instanceof Set) return value.size;
  if (Array.isArray(value)) return value.length;
  return [Date, Number, String, Boolean].some((Type) => value instanceof Type)
    ? value.valueOf()
    : undefined;
}

export function isDeepEqual(first: unknown, second: unknown, isStrict = true): boolean {
  /** The pairs that are being compared, to end cycles. */
  const open = new Map<object, object>();
  const hasSameMembers = (a: Iterable<unknown>, b: Iterable<unknown>): boolean => {
    const unmatched = [...b];
    return [...a].every((member) => {
      const index = unmatched.findIndex((other) => isEqual(member, other));
      unmatched.splice(index, 1);
      return index >= 0;
    });
  };
  const isEqual = (a: unknown, b: unknown): boolean => {
    if (Object.is(a, b)) return true;
    if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return !isStrict && a == b;
    if (open.get(a) === b) return true;
    if (isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    const keys = Object.keys(a);
    if (keys.length !== Object.keys(b).length || !Object.is(innerValue(a), innerValue(b)))
      return false;
    open.set(a, b);
    const result =
      keys.every(
        (key) => Object.hasOwn(b, key) && isEqual(Reflect.get(a, key), Reflect.get(b, key)),
      ) &&
      (!(a instanceof Map || a instanceof Set) || hasSameMembers(a, b as typeof a));
    open.delete(a);
    return result;
  };
  return isEqual(first, second);
}
