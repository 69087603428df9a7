import { expect, it } from 'vitest';
import { parseRequirements } from './selector-parser.ts';

it.each([
  ['a in ()', ['']],
  ['a in (c,b,c,,,)', ['', 'b', 'c']],
  ['in in (notin)', ['notin']],
])('%s has the values %j', (text, values) => {
  expect(parseRequirements(text)[0]?.values).toEqual(values);
});

it('rejects an even number of commas at the end of a list', () => {
  expect(() => parseRequirements('a in (b,,)')).toThrow("found ')', expected: ',', or identifier");
});
