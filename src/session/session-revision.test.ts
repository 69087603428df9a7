import { expect, test } from 'vitest';
import { currentRevision, revisionOf, revisions } from '../lib/corrections.ts';
import { readSession, sessionHeader } from './session-file.ts';

const empty = {
  format: 'kubarium-session',
  version: 1,
  world: 'three-nodes',
  seed: 1,
  epoch: 0,
  inputs: [],
  until: 0,
};
const record = (revision) => ({ mark: { at: 0, hash: '' }, book: {}, failed: [], revision });
const lesson = (fields) => ({
  id: 'a',
  moves: [{ at: 0, move: { do: 'begin', step: 'b', ...fields } }],
});

test.each([
  ['37c7164', {}],
  ['cd656bc', { record: record(undefined) }],
  ['63f09cf5', { record: record(4) }],
  ['63f09cf5', { world: 'three-nodes@1.33.0' }],
  ['63f09cf5', { lesson: lesson({}) }],
  ['63f09cf5', { branches: [{ id: 'b1', inputs: [], until: 0, record: record(4) }] }],
  ['63f09cf5', { revision: 5, record: record(5), book: { revision: '4' } }],
  ['1.0.0', { record: record(5) }],
  ['1.0.0', { world: 'three-nodes@1.37.4' }],
  ['1.0.0', { lesson: lesson({ edition: 1 }) }],
])('a session follows the release %s if it has %j', (release, fields) => {
  const session = readSession({ ...empty, ...fields });
  for (const { book } of [session, ...(session.branches ?? [])])
    expect(revisionOf(book)).toBe(revisions[release]);
  expect(readSession(session)).toEqual(session);
});

test('a new session follows the current revision before it has a record', () => {
  const session = { ...empty, ...sessionHeader('three-nodes') };
  expect(readSession(session)).toEqual({ ...empty, revision: currentRevision });
});

test.each([
  { revision: 'new' },
  { book: { revision: 'old' } },
  { record: { ...record(5), outputs: 'a' } },
  { record: { ...record(5), running: 1 } },
])('a session with %j is damaged', (fields) => {
  expect(readSession({ ...empty, ...fields })).toMatchObject({ error: 'damaged' });
});
