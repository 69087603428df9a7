/** Tests that a session's saved state keeps apart the objects that two clusters have under one name. */
import '../../world/index.ts';
import { expect, test } from 'vitest';
import { Choices } from '../../kernel/index.ts';
import { restoreInputs } from './restore-inputs.ts';
import { compareStates } from './compare-states.ts';

test('each cluster gets its recorded name again, whichever asks first', () => {
  const what = 'name Pod default/web-';
  const saved = new Choices();
  for (const cluster of ['a', 'b']) saved.within(cluster).choose(what, `web-of-${cluster}`);
  const later = new Choices(Object.fromEntries(saved.made));
  const names = ['b', 'a'].map((cluster) => later.within(cluster).choose(what, 'web-drawn'));
  expect(names).toEqual(['web-of-b', 'web-of-a']);
});

test('a missing object is restored only in its own cluster', () => {
  const metadata = { name: 'web', namespace: 'default', uid: '' };
  const manifest = { apiVersion: 'v1', kind: 'ConfigMap', metadata };
  const objects = ['a', 'b'].map((cluster) => ({ ...manifest, cluster }));
  const [inA, inB] = objects.map((object) => ({ objects: [object], files: {} }));
  expect(compareStates({ objects, files: {} }, inA)).toEqual([
    { what: 'missing', object: 'ConfigMap default/web (b)' },
  ]);
  expect(restoreInputs(inB)).toMatchObject([
    { type: 'file', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [manifest] }) },
    { type: 'script', script: expect.stringMatching(/^kubectl='kubectl --context=b'\n.* apply /) },
  ]);
});
