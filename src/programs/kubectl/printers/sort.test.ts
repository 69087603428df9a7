import { expect, it } from 'vitest';
import { sortObjects } from './sort.ts';

it.each([
  ['numbers', [-1, 2, 10]],
  ['quantities', ['500Mi', '1Gi', '2Gi']],
  ['names', ['pod-2', 'pod-10', 'web']],
  ['quantities among texts', ['500Mi', '2x', '1Gi']],
])('sorts %s the same way from any order', (_, keys) => {
  const sorted = keys.map((key) => ({ key }));
  for (const start of keys.keys()) {
    const rotated = [...sorted.slice(start), ...sorted.slice(0, start)];
    expect(sortObjects(rotated, '.key')).toEqual(sorted);
    expect(sortObjects(rotated.toReversed(), '.key')).toEqual(sorted);
  }
});

it.each([0, 12, 13, 1_000])(
  'keeps the order of ties and missing fields in %i objects',
  (length) => {
    const keys = [undefined, 'a', 'b'];
    const objects = Array.from({ length }, (_, i) => ({ key: keys[i % 3], i }));
    expect(sortObjects(objects, '.key')).toEqual(
      keys.flatMap((key) => objects.filter((one) => one.key === key)),
    );
  },
);
