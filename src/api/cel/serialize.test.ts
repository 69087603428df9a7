import { parse } from '@marcbachmann/cel-js';
import { expect, test } from 'vitest';
import { serialize } from './serialize.ts';

test.each(['a == (b == "c")', 'a - (b + 1)', 'a - b + 1', 'l.all(x, !{"k": x != (y == null)}.k)'])(
  'serializes %s as written',
  (expression) => {
    expect(serialize(parse(expression).ast)).toBe(expression);
  },
);
