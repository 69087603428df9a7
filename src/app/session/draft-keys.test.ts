import { expect, it } from 'vitest';
import { draftKey, nameOfSharedDraft, parseDraftKey } from './draft-keys.ts';

it('reads a key back, and takes none of an earlier release for one', () => {
  const [session, name] = ['lesson/a/tab/1', 'program:/tmp/a\nb'];
  expect(parseDraftKey(draftKey(session, name))).toEqual({ session, name });
  for (const key of ['app.yaml', 'lesson:a:app.yaml', 'edit:/tmp/a\nb'])
    expect(parseDraftKey(key)).toBeUndefined();
});

const sessions: Record<string, string | undefined> = {
  'tab/1': undefined,
  'lesson/a': 'a',
  'lesson/a/best': 'a',
  'foreign/tab/2': 'a',
  'lesson/task.7': 'task.7',
};

it.each([
  ['app.yaml', { 'tab/1': 'file:app.yaml' }],
  ['lesson:a:web.yaml', { 'lesson/a': 'file:web.yaml' }],
  ['lesson:foreign/a:web.yaml', { 'foreign/tab/2': 'file:web.yaml' }],
  ['lesson:other:web.yaml', {}],
  ['edit:lesson::laptop:/a:0:5', { 'tab/1': 'program:laptop:/a:0:5' }],
  ['edit:lesson:task.7:/a\nb', { 'lesson/task.7': 'program:/a\nb' }],
  ['edit:/a\nb', { 'tab/1': 'program:/a\nb', 'lesson/a': 'program:/a\nb' }],
])('gives the shared draft %j to the sessions that showed it', (key, names) => {
  const found = Object.entries(sessions).map(([session, lesson]) => [
    session,
    nameOfSharedDraft(key, session, lesson),
  ]);
  expect(Object.fromEntries(found)).toEqual(names);
});
