import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

/** The context of the node lease's statechart. Times are in ms. */
export interface LeaseContext {
  readonly failures: number;
  readonly intervalMs: number;
}

export type LeaseEvent = { readonly type: 'renewed' } | { readonly type: 'failed' };
export type LeaseEffect = { readonly type: 'renew' };

/** Returns the delay after a failure: 200 ms, doubling up to 7 s. */
export const retryDelay = ({ failures }: LeaseContext): number =>
  Math.min(100 * 2 ** failures, 7_000);

/** The node's heartbeat: renewed every ten seconds, and retried sooner after a failure. */
export const leaseMachine = setup({
  types: {
    context: {} as LeaseContext,
    input: {} as { readonly intervalMs: number },
    events: {} as LeaseEvent,
    emitted: {} as LeaseEffect,
  },
  delays: {
    interval: ({ context }) => context.intervalMs,
    retry: ({ context }) => retryDelay(context),
  },
}).createMachine({
  id: 'node-lease',
  context: ({ input }) => ({ ...input, failures: 0 }),
  initial: 'renewing',
  states: {
    renewing: {
      entry: emit({ type: 'renew' }),
      on: {
        renewed: { target: 'fresh', actions: assign({ failures: 0 }) },
        failed: {
          target: 'retrying',
          actions: assign({ failures: ({ context }) => Math.min(context.failures + 1, 7) }),
        },
      },
    },
    fresh: { after: { interval: 'renewing' } },
    retrying: { after: { retry: 'renewing' } },
  },
});

export const leaseChart = new Chart(leaseMachine);
