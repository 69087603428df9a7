/**
 * Deep-freezes plain data and returns it. Skips anything that is already frozen, which here is
 * always deeply frozen, so a path-copied object costs only its new parts.
 */
export function freeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  if (Array.isArray(value)) for (const item of value as readonly unknown[]) freeze(item);
  else for (const key in value) freeze((value as Record<string, unknown>)[key]);
  return value;
}
