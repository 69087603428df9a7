import { expect, it } from 'vitest';
import { exampleOf } from './pattern-example.ts';

it.each([
  ['^$', ''],
  ['Address: 10\\.96.0.1\\b', 'Address: 10.96.0.1'],
  ['web\\s+([2-9]|\\d\\d+)\\s.*deployed', 'web …deployed'],
  ['^(\\S+ blocked\\n?){2}$', '… blocked\n… blocked'],
  ['(?i)nodePort: "?30080', 'nodePort: 30080'],
  ['^(?=[^]*--a)(?![^]*--b)(?=[\\s\\S]*--c)', '…--a…--c'],
])('shows /%s/ as %j', (pattern, example) => {
  expect(exampleOf(pattern)).toBe(example);
});
