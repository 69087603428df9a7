import { expect, test } from 'vitest';
import type { SessionFile } from '../../worker/protocol.ts';
import { decodeChecked, encodeChecked, historyHash, sessionAtSnapshot } from './view-snapshot.ts';

const stored: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  world: 'three-nodes',
  seed: 1,
  epoch: 0,
  inputs: [{ at: 10, input: { type: 'line', terminal: 'console', text: 'ls' } }],
  until: 100,
};
const snapshot = { key: 'tab/a', history: historyHash(stored), until: 200, savedAt: 60_000 };

test.each([
  ['of the same time is used', {}, {}, 200],
  ['of a paused session is used', {}, { at: 200 }, 200],
  ['of the same time in the past is used', { at: 50 }, { at: 50 }, 200],
  ['from just before a crash sets the time', { until: 150 }, {}, 150],
  ['from after the last save sets the time', { until: 250 }, {}, 250],
  ['from long before is ignored', { until: 150, savedAt: 0 }, {}, undefined],
  ['from before the last save is ignored', { until: 90 }, {}, undefined],
  ['from before a pause is ignored', { until: 150 }, { at: 200 }, undefined],
  ['of the past is ignored in the present', { at: 50 }, {}, undefined],
  ['of the present is ignored in the past', {}, { at: 50 }, undefined],
  ['of another key is ignored', { key: 'tab/b' }, {}, undefined],
  ['of other inputs is ignored', {}, { inputs: [] }, undefined],
  ['of another seed is ignored', {}, { seed: 2 }, undefined],
])('a snapshot %s', (_, ofSnapshot, ofSession, until) => {
  const session = { ...stored, until: 200, ...ofSession };
  const query = { key: 'tab/a', session, storedUntil: stored.until, leftAt: 62_000 };
  expect(sessionAtSnapshot({ ...snapshot, ...ofSnapshot }, query)?.until).toBe(until);
});

test('a text that is cut, changed or of another build is ignored', () => {
  const text = encodeChecked(snapshot, 'build 1');
  expect(decodeChecked(text, 'build 1')).toEqual(snapshot);
  expect(decodeChecked(text, 'build 2')).toBeUndefined();
  for (let at = 0; at < text.length; at += 1) {
    expect(decodeChecked(text.slice(0, at), 'build 1')).toBeUndefined();
    expect(decodeChecked(`${text.slice(0, at)}~${text.slice(at + 1)}`, 'build 1')).toBeUndefined();
  }
});
