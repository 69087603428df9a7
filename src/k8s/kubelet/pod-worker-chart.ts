import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

/** The context of a Pod worker's statechart. Times are in ms. */
export interface PodWorkerContext {
  /** Whether something changed during the current sync. */
  readonly isDirty: boolean;
  /** The time until the next periodic sync; Infinity for none. */
  readonly againMs: number;
}

export type PodWorkerEvent =
  | { readonly type: 'begin' }
  /** Its Pod, its containers or its probes changed. */
  | { readonly type: 'update' }
  | { readonly type: 'synced'; readonly againMs: number }
  /** The Pod must stop: it was deleted, has finished, or was evicted. */
  | { readonly type: 'terminate' }
  /** The Pod's grace period was shortened. */
  | { readonly type: 'hurry' }
  | { readonly type: 'stopped' }
  | { readonly type: 'cleaned' }
  | { readonly type: 'again' };

export type PodWorkerEffect =
  | { readonly type: 'sync' }
  | { readonly type: 'cancelSync' }
  | { readonly type: 'stopContainers' }
  | { readonly type: 'cleanUp' }
  | { readonly type: 'tellFinished' };

/**
 * A Pod's life on its node: synced repeatedly until it must stop, then terminated and cleaned up.
 */
export const podWorkerMachine = setup({
  types: {
    context: {} as PodWorkerContext,
    events: {} as PodWorkerEvent,
    emitted: {} as PodWorkerEffect,
  },
  delays: { again: ({ context }) => context.againMs },
  guards: {
    isDirty: ({ context }) => context.isDirty,
    comesAgain: ({ context }) => context.againMs < Infinity,
  },
}).createMachine({
  id: 'pod-worker',
  context: { isDirty: false, againMs: Infinity },
  initial: 'new',
  states: {
    new: { on: { begin: 'syncing', terminate: 'terminating' } },
    syncing: {
      entry: [assign({ isDirty: false }), emit({ type: 'sync' })],
      on: {
        update: { actions: assign({ isDirty: true }) },
        synced: { target: 'settling', actions: assign({ againMs: ({ event }) => event.againMs }) },
        terminate: { target: 'terminating', actions: emit({ type: 'cancelSync' }) },
      },
    },
    settling: {
      always: [
        { guard: 'isDirty', target: 'syncing' },
        { guard: 'comesAgain', target: 'waiting' },
        { target: 'resting' },
      ],
    },
    /** The Pod is in sync, and no further sync is scheduled. */
    resting: { on: { update: 'syncing', terminate: 'terminating' } },
    /** Another sync is scheduled, because of a failure or a volume that needs updates. */
    waiting: {
      after: { again: 'syncing' },
      on: { update: 'syncing', terminate: 'terminating' },
    },
    terminating: {
      entry: emit({ type: 'stopContainers' }),
      on: {
        hurry: { target: 'terminating', reenter: true },
        stopped: 'terminated',
      },
    },
    terminated: {
      entry: emit({ type: 'cleanUp' }),
      on: { cleaned: 'finished' },
    },
    finished: { type: 'final', entry: emit({ type: 'tellFinished' }) },
  },
});

export const podWorkerChart = new Chart(podWorkerMachine);
