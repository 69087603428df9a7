/** Adds the array methods of ES2023, which Node 20 lacks while it builds a snapshot. */
/* oxlint-disable unicorn/no-array-sort, unicorn/no-array-reverse -- these change a copy */

const polyfills = {
  toSorted(this: unknown[], compare?: (a: unknown, b: unknown) => number): unknown[] {
    return Array.from(this).sort(compare);
  },
  toReversed(this: unknown[]): unknown[] {
    return Array.from(this).reverse();
  },
  toSpliced(this: unknown[], ...args: [start: number, count: number]): unknown[] {
    const copy = Array.from(this);
    copy.splice(...args);
    return copy;
  },
  with(this: unknown[], index: number, value: unknown): unknown[] {
    if (index >= this.length || index < -this.length) throw new RangeError('Invalid index');
    const copy = Array.from(this);
    copy[index < 0 ? index + copy.length : index] = value;
    return copy;
  },
};

const missing = Object.entries(polyfills).filter(([name]) => !(name in Array.prototype));
for (const [name, value] of missing) {
  Reflect.defineProperty(Array.prototype, name, { value, configurable: true });
}

/** V8 adds its own methods when it loads the snapshot, and crashes if their names are taken. */
export function removeArrayPolyfills(): void {
  for (const [name] of missing) Reflect.deleteProperty(Array.prototype, name);
}
