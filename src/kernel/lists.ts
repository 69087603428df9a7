/**
 * Helpers for arrays of any length. Spreading an array into a call is limited by the JavaScript
 * engine to about 100,000 arguments, and fewer when the stack is deep.
 */

/** Like `Math.max(least, ...numbers)`. */
export const largest = (numbers: readonly number[], least = -Infinity): number =>
  numbers.reduce((most, number) => Math.max(most, number), least);

/** Like `list.push(...items)`. */
export function pushAll<T>(list: T[], items: readonly T[]): void {
  for (const item of items) list.push(item);
}
