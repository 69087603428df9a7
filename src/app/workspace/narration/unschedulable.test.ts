import { expect, test } from 'vitest';
import { whyUnschedulable } from '../../locales/unschedulable.ts';

const message = (why: string) =>
  `0/3 nodes are available: ${why}. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.`;
const full =
  '1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 2 Insufficient cpu';

test.each([
  [full, 'en', '1 node has the control plane taint, 2 nodes have too little unreserved CPU'],
  [full, 'zh', '1 个节点有控制平面污点，2 个节点未预留的 CPU 不够'],
  [
    'persistentvolumeclaim "disk" not found',
    'en',
    'its PersistentVolumeClaim is missing or not bound',
  ],
  ['1 Too many pods, 2 Insufficient example.com/dongle', 'en', undefined],
] as const)('%s, in %s', (why, language, plain) => {
  expect(whyUnschedulable(message(why), language)).toBe(plain);
});
