import { expect, it } from 'vitest';
import { readSpans } from './spans.ts';

it.each([
  ['app=web', 'label'],
  ['kubernetes.io/hostname=worker-1', 'label'],
  ['LOG_LEVEL=debug', 'code'],
  ['ttl=', 'code'],
])('reads `%s` as %s', (text, kind) => {
  expect(readSpans(`\`${text}\``, (cause) => expect.fail(cause))).toEqual([{ [kind]: text }]);
});
