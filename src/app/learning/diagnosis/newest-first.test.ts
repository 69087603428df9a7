import { expect, test } from 'vitest';
import { newestFirst } from './newest-first.ts';

const causes = (...ids: string[]) => ids.map((id) => ({ id, cause: { is: id } }) as never);

test('a new cause comes first and stays there, unless it is unknown', () => {
  const found = causes('old', 'new', 'unknown');
  const shown = newestFirst(found, causes('old'));
  expect(shown).toEqual(causes('new', 'old', 'unknown'));
  expect(newestFirst(found, shown)).toEqual(shown);
});
