import { expect, test } from 'vitest';
import { describeEdit, fieldEdits, withEdit } from './field-edits.ts';
import { patchCommand } from './remedies.ts';

const pod = (spec, metadata = {}) => ({ kind: 'Pod', metadata: { name: 'a', ...metadata }, spec });
const [one, two] = [
  { name: 'one', image: 'nginx' },
  { name: 'two', image: 'redis' },
];

test.each([
  ['what the cluster sets', pod({ nodeName: 'x' }, { uid: '1' }), pod({ nodeName: 'y' }), []],
  ['the order of items', pod({ containers: [two, one] }), pod({ containers: [one, two] }), []],
  [
    'a field of the matching item',
    pod({ containers: [{ ...two, image: 'httpd' }, one] }),
    pod({ containers: [one, two] }),
    [{ path: 'spec.containers[0].image', actual: 'httpd', wanted: 'redis' }],
  ],
  [
    'a missing item',
    pod({ containers: [one] }),
    pod({ containers: [one, two] }),
    [{ path: 'spec.containers', actual: undefined, wanted: '[{name: two, image: redis}]' }],
  ],
  [
    'a surplus item',
    pod({ containers: [one, two] }),
    pod({ containers: [one] }),
    [{ wanted: undefined, patch: { op: 'remove', path: '/spec/containers/1' } }],
  ],
])('the comparison of two Pods handles %s', (_, own, solved, expected) => {
  const edits = fieldEdits(own, solved);
  expect(edits.map((edit) => describeEdit(edit, 'Pod'))).toMatchObject(expected);
  expect(fieldEdits(edits.reduce(withEdit, own), solved)).toEqual([]);
});

test('a surplus label is removed with kubectl label', () => {
  const [edit] = fieldEdits(pod({}, { labels: { 'a.io/b': 'c' } }), pod({}));
  expect(
    patchCommand({ kind: 'Pod', name: 'a', namespace: 'shop' }, describeEdit(edit, 'Pod').patch),
  ).toBe('kubectl label pod a -n shop a.io/b-');
});

test('a Secret’s values are not shown', () => {
  const secret = (key) => ({ kind: 'Secret', metadata: { name: 'a' }, data: { key } });
  const [edit] = fieldEdits(secret('YQ=='), secret('Yg=='));
  expect(JSON.stringify(describeEdit(edit, 'Secret'))).toBe('{"path":"data.key"}');
});
