import { describe, expect, test } from 'vitest';
import { Choices } from './choices.ts';

const what = 'name Pod default/web-';

describe('Choices', () => {
  test('uses the random values and numbers them in order', () => {
    const choices = new Choices();
    expect(choices.choose(what, 'web-a')).toBe('web-a');
    expect(choices.choose(what, 'web-b')).toBe('web-b');
    expect([...choices.made]).toEqual([
      [`${what} 1`, 'web-a'],
      [`${what} 2`, 'web-b'],
    ]);
    expect(choices.keyOf('web-b')).toBe(`${what} 2`);
  });

  test('uses a recorded value if it is still available', () => {
    const choices = new Choices({ [`${what} 2`]: 'web-typed', [`${what} 3`]: 'web-taken' });
    const isPossible = (value: string) => value !== 'web-taken';
    const names = ['a', 'b', 'c'].map((drawn) => choices.choose(what, drawn, isPossible));
    expect(names).toEqual(['a', 'web-typed', 'c']);
  });

  test('reuses the index of a choice that was released', () => {
    const choices = new Choices();
    for (const drawn of ['a', 'b', 'c']) choices.choose(what, drawn);
    choices.release(what, 'c');
    choices.release(what, 'a');
    for (const drawn of ['d', 'e', 'f']) choices.choose(what, drawn);
    const indexes = Object.fromEntries(
      [...choices.made].map(([key, value]) => [value, key.at(-1)]),
    );
    expect(indexes).toEqual({ d: '1', b: '2', e: '3', f: '4' });
  });
});
