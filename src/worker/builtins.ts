/**
 * Polyfills the array methods added in Chrome 110, because 109 is the last version for Windows 7
 * and 8. The page and the workers import this file first. No other polyfill is needed for the
 * browsers listed in vite.config.ts.
 */
type Sliceable = unknown[] & { slice(): Sliceable };

const copyingMethods = {
  toReversed(this: Sliceable) {
    return this.slice().reverse();
  },
  toSorted(this: Sliceable, compare?: (a: unknown, b: unknown) => number) {
    return this.slice().sort(compare);
  },
  with(this: Sliceable, index: number, value: unknown) {
    const at = index < 0 ? this.length + index : index;
    if (at < 0 || at >= this.length) throw new RangeError(`there is no index ${index}`);
    const copy = this.slice();
    copy[at] = value;
    return copy;
  },
};

function toSpliced(this: Sliceable, ...change: [start: number, count: number, ...unknown[]]) {
  const copy = this.slice();
  copy.splice(...change);
  return copy;
}

addMissingMethods(Array.prototype, { ...copyingMethods, toSpliced });
addMissingMethods(Object.getPrototypeOf(Uint8Array.prototype) as object, copyingMethods);

function addMissingMethods(prototype: object, methods: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(methods)) {
    if (name in prototype) continue;
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
  }
}
