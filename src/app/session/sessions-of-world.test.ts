import { expect, test } from 'vitest';
import { resolveWorldName } from '../../lib/kubernetes/world-name.ts';
import type { SessionFile } from '../../worker/protocol.ts';
import { sessionsOfWorld } from './sessions-of-world.ts';

const newest = resolveWorldName('ha@latest');
const typed = [{ at: 1, input: { type: 'line', terminal: 'console', text: 'ls' } }];
const entry = (world: string, inputs = typed) =>
  [world, { session: { world, inputs } as unknown as SessionFile }] as const;

test.each([
  ['ha', [newest, 'ha@1.33.1', 'ha'], ['ha']],
  ['ha', ['ha@1.33.1', 'ha@1.34.3', newest], [newest]],
  ['ha', ['ha@1.34.3', 'ha@1.33.1'], ['ha@1.33.1']],
  ['ha', ['ha@1.34.3', 'three-nodes'], []],
  ['ha@latest', ['ha', newest], [newest]],
  ['ha@1.33', [newest, 'ha@1.33.1', 'ha'], ['ha@1.33.1', 'ha']],
])('?world=%s among %j continues %j', (given, stored, expected) => {
  const entries = stored.map((world) => entry(world));
  expect(sessionsOfWorld(entries, given).map(([key]) => key)).toEqual(expected);
});

test('an untouched cluster of 1.33 does not hide the newest release', () => {
  expect(sessionsOfWorld([entry('ha', [])], 'ha')).toEqual([]);
});
