/**
 * The statechart of one resource's watch cache: the reflector of apiserver pkg/storage/cacher. It
 * lists once and then watches. After a disconnect it resumes the watch, and lists again only if
 * etcd has compacted the revisions that it missed.
 */
import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

/**
 *   disconnected ──connected──▶ listing ──listed──▶ watching ──lost──▶ disconnected
 *         └───────connected, and it has listed before───▲ └──expired──▶ listing
 *
 * If etcd fails the request (it has no leader), `waiting` retries after a second.
 */
export const cacherMachine = setup({
  types: {
    context: {} as { hasListed: boolean },
    events: {} as
      | { type: 'connected' }
      | { type: 'lost' }
      | { type: 'listed' }
      | { type: 'failed' }
      | { type: 'expired' },
    emitted: {} as { type: 'list' } | { type: 'watch' },
  },
  delays: { retry: 1_000 },
  guards: { hasListed: ({ context }) => context.hasListed },
  actions: {
    remember: assign({ hasListed: true }),
    forget: assign({ hasListed: false }),
  },
}).createMachine({
  id: 'watch-cache',
  context: { hasListed: false },
  initial: 'disconnected',
  states: {
    disconnected: {
      on: { connected: [{ guard: 'hasListed', target: 'watching' }, { target: 'listing' }] },
    },
    listing: {
      entry: emit({ type: 'list' }),
      on: {
        listed: { target: 'watching', actions: 'remember' },
        failed: 'waiting',
        lost: 'disconnected',
      },
    },
    watching: {
      entry: emit({ type: 'watch' }),
      on: {
        lost: 'disconnected',
        failed: 'waiting',
        expired: { target: 'listing', actions: 'forget' },
      },
    },
    waiting: {
      after: { retry: [{ guard: 'hasListed', target: 'watching' }, { target: 'listing' }] },
      on: { lost: 'disconnected' },
    },
  },
});

export const cacherChart = new Chart(cacherMachine);
