import { expect, it } from 'vitest';
import { firstWrongValue } from './named-values.ts';

const release = { chart: 'nginx-1\\.2', replicaCount: '2' };

it.each([
  [release, 'WARNING: x\nreplicaCount: 2\r\nchart: nginx-1.2', undefined],
  [
    release,
    'chart: nginx-1.2\nreplicaCount: null',
    { name: 'replicaCount', want: '2', actual: 'null' },
  ],
  [release, 'chart: nginx-1.20', { name: 'chart', want: 'nginx-1.2', actual: 'nginx-1.20' }],
  [release, 'chart:', { name: 'chart', want: 'nginx-1.2', actual: '' }],
  [release, 'Error: not found', { name: 'chart', want: 'nginx-1.2' }],
  [{ id: '$wanted' }, 'wanted id: a.b\nid: a.b', undefined],
  [
    { id: '$wanted' },
    'wanted id: a.b\nid: axb\nid: a.b',
    { name: 'id', want: 'a.b', actual: 'axb' },
  ],
  [{ id: '$wanted' }, 'wanted id:\nid:', { name: 'id', want: '?', actual: '' }],
])('compares %j with %j', (values, output, wrong) => {
  expect(firstWrongValue(values, output)).toEqual(wrong);
});
