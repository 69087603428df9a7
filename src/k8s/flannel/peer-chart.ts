/** Another node, as flanneld sees it. Upstream: pkg/backend/vxlan/vxlan_network.go (handleSubnetEvents). */
import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';
import { type SubnetLease, isSameLease } from './backend.ts';

export type PeerEvent = { readonly detail?: string | undefined } & (
  | { type: 'nodeSeen'; lease: SubnetLease | undefined }
  | { type: 'nodeDeleted' }
);

export interface PeerEffect {
  readonly type: 'addRoutes' | 'removeRoutes';
  readonly lease: SubnetLease | undefined;
}

const leaseIn = (event: PeerEvent): SubnetLease | undefined =>
  event.type === 'nodeSeen' ? event.lease : undefined;

export const peerMachine = setup({
  types: {
    context: {} as { readonly lease: SubnetLease | undefined },
    events: {} as PeerEvent,
    emitted: {} as PeerEffect,
  },
  guards: {
    hasNewLease: ({ context, event }) => {
      const lease = leaseIn(event);
      return lease !== undefined && !isSameLease(context.lease, lease);
    },
  },
  actions: {
    keepLease: assign({ lease: ({ event }) => leaseIn(event) }),
    addRoutes: emit(({ context: { lease } }) => ({ type: 'addRoutes' as const, lease })),
    removeRoutes: emit(({ context: { lease } }) => ({ type: 'removeRoutes' as const, lease })),
  },
}).createMachine({
  id: 'flannel-peer',
  context: { lease: undefined },
  initial: 'discovered',
  on: { nodeDeleted: '.removed' },
  states: {
    discovered: { on: { nodeSeen: { guard: 'hasNewLease', target: 'routesInstalled' } } },
    routesInstalled: {
      entry: ['keepLease', 'addRoutes'],
      exit: 'removeRoutes',
      on: { nodeSeen: { guard: 'hasNewLease', target: 'routesInstalled', reenter: true } },
    },
    removed: { type: 'final' },
  },
});

export const peerChart = new Chart(peerMachine);
