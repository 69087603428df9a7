import { expect, it } from 'vitest';
import { currentRevision, revisions } from '../../lib/corrections.ts';
import { meaningAt } from './meaning.ts';

it.each([
  ['httpGet', 'path', 'ready', '/ready', true],
  ['httpGet', 'path', '/ready/', '/ready', false],
  ['emptyDir', 'sizeLimit', '1Ki', '1024', true],
])('%s.%s: "%s" means "%s" (%s), but not in a history of 1.0.0', (parent, key, a, b, isSame) => {
  expect(meaningAt(currentRevision)(a, b, key, parent)).toBe(isSame);
  expect(meaningAt(revisions['1.0.0'])(a, b, key, parent)).toBe(false);
});
