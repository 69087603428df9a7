import { expect, test } from 'vitest';
import { affectedTests } from '../tools/testing/affected-tests.ts';

const graph = new Map([
  ['src/a.ts', ['src/b.ts']],
  ['src/b.ts', ['src/a.ts', 'src/c.ts']],
  ['src/c.ts', ['lib/d.ts']],
  ['src/page/e.ts', []],
  ['tests/whole.test.ts', ['src/whole.ts']],
  ['src/whole.ts', ['src/page/e.ts']],
  ['src/b.test.ts', ['src/b.ts']],
  ['tests/far/a.test.ts', ['src/a.ts']],
  ['tests/e2e/page.spec.ts', ['tests/e2e/gone.ts']],
]);

test.each([
  [['src/c.ts'], ['src/b.test.ts'], ['tests/far/a.test.ts']],
  [['lib/d.ts'], ['src/b.test.ts'], ['tests/far/a.test.ts']],
  [['src/page/e.ts'], ['src/b.test.ts'], ['tests/whole.test.ts']],
  [['src/a.ts'], ['tests/far/a.test.ts'], ['src/b.test.ts']],
  [['src/a.ts', 'src/c.ts'], ['src/b.test.ts', 'tests/far/a.test.ts'], []],
  [['src/b.test.ts'], ['src/b.test.ts'], []],
  [['tests/far/cases/recording.txt'], ['tests/far/a.test.ts'], []],
  [['tests/e2e/gone.ts'], ['tests/e2e/page.spec.ts'], []],
  [['src/gone.test.ts'], [], []],
  [['README.md'], [], []],
])('a change to %j starts with %j, and goes on to %j', (changed, nearest, others) => {
  expect(affectedTests(changed, graph)).toEqual({ nearest, others });
});
