import { expect, it } from 'vitest';
import type { ChangeCause, Reason } from '../../../worker/protocol.ts';
import { groupCauses } from './cause-groups.ts';

const cause = (at: number, by: string, what: string, because: Reason): ChangeCause => ({
  at,
  by,
  what,
  because,
});

it('groups causes by object and merges repeated ones', () => {
  const chain = groupCauses([
    cause(9, 'kubelet', 'update Pod web-1', ['the kubelet synced the Pod']),
    cause(8, 'kubelet', 'update Pod web-1', ['the kubelet synced the Pod']),
    cause(7, 'replicaset-controller', 'create Pod web-1', ['{} wants {} replicas', 'web', 1]),
    cause(6, 'you', 'create Deployment web', ['{}', 'kubectl create deployment web']),
  ]);
  expect(chain.map(({ what, steps }) => [what, ...steps.map((step) => step.times)])).toEqual([
    ['Pod web-1', 2, 1],
    ['Deployment web', 1],
  ]);
  expect(chain[0]?.steps[0]).toMatchObject({ at: 9, verb: 'update' });
});
