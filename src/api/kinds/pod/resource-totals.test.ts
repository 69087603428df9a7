import { expect, test } from 'vitest';
import { writeResources } from '../../quota/resource-lists.ts';
import type { Container, PodSpec } from '../../types.gen.ts';
import { podTotals } from './resource-totals.ts';

const plain = (memory: string): Container => ({ name: 'c', resources: { limits: { memory } } });
const sidecar = (memory: string): Container => ({ ...plain(memory), restartPolicy: 'Always' });

test.each<[string, Partial<PodSpec>, string]>([
  [
    'adds an earlier sidecar to an init container',
    { initContainers: [sidecar('1Ki'), plain('4Ki')] },
    '5Ki',
  ],
  ['does not add a later sidecar', { initContainers: [plain('4Ki'), sidecar('1Ki')] }, '4Ki'],
  ['keeps the format of the first of equal sums', { initContainers: [plain('1024')] }, '1Ki'],
  ['prefers the Pod-level amount', { resources: { limits: { memory: '3Ki' } } }, '3Ki'],
  ['adds overhead only to limited resources', { overhead: { cpu: '1', memory: '1Ki' } }, '2Ki'],
])('the total limit %s', (_, more, memory) => {
  const totals = podTotals({ containers: [plain('1Ki')], ...more }, 'limits');
  expect(writeResources(totals)).toEqual({ memory });
});
