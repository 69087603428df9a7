/**
 * Shallow copies for hot paths. In Node 20, an object literal that starts with a spread and is then
 * extended or frozen gets a new hidden class each time, which slows down all code that reads it.
 */

/** Returns `{ ...object }`. */
export const copyOf = <T extends object>(object: T): T =>
  // An assignment cannot copy a field named `__proto__`, which a custom resource may have.
  Object.hasOwn(object, '__proto__') ? { ...object } : Object.assign({}, object);

/** Returns `{ ...object, [key]: value }`. */
export function withField<T extends object, Key extends keyof T>(
  object: T,
  key: Key,
  value: T[Key],
): T {
  const copy = copyOf(object);
  copy[key] = value;
  return copy;
}
