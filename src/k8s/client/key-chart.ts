/**
 * A key in a controller's work queue. Upstream: client-go/util/workqueue, and the check of
 * expectations in pkg/controller/controller_utils.go.
 */
import { emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

export type KeyEvent = { readonly detail?: string | undefined } & (
  | { type: 'add' | 'addAfter' | 'due' | 'expectationsMet' }
  /** `isReady`: the caches have synced, and show every write that was made for this key. */
  | { type: 'get'; isReady: boolean }
  /** `isScheduled`: a timer will add the key again. `failures` counts consecutive failures. */
  | { type: 'done'; isScheduled: boolean; failures: number }
);

export type KeyEffect = { type: 'enqueue' | 'reconcile' | 'freeWorker' };

export const keyMachine = setup({
  types: { events: {} as KeyEvent, emitted: {} as KeyEffect },
  guards: {
    isCacheCurrent: ({ event }) => event.type === 'get' && event.isReady,
    isCacheBehind: ({ event }) => event.type === 'get' && !event.isReady,
    isFinished: ({ event }) => event.type === 'done' && !event.isScheduled,
    hasFailed: ({ event }) => event.type === 'done' && event.isScheduled && event.failures > 0,
    isScheduled: ({ event }) => event.type === 'done' && event.isScheduled && event.failures === 0,
  },
  actions: { freeWorker: emit({ type: 'freeWorker' }) },
}).createMachine({
  id: 'work-queue-key',
  initial: 'idle',
  states: {
    idle: { on: { add: 'queued', addAfter: 'delayed' } },
    // Adding a queued key changes nothing: this is how many changes become one reconcile.
    queued: {
      entry: emit({ type: 'enqueue' }),
      on: {
        get: [
          { guard: 'isCacheCurrent', target: 'reconciling' },
          { guard: 'isCacheBehind', target: 'waitingForExpectations', actions: 'freeWorker' },
        ],
      },
    },
    reconciling: {
      entry: emit({ type: 'reconcile' }),
      on: {
        add: 'changedMeanwhile',
        done: [
          { guard: 'isFinished', target: 'done', actions: 'freeWorker' },
          { guard: 'hasFailed', target: 'backoff', actions: 'freeWorker' },
          { guard: 'isScheduled', target: 'delayed', actions: 'freeWorker' },
        ],
      },
    },
    done: { type: 'final' },
    changedMeanwhile: { on: { done: { target: 'queued', actions: 'freeWorker' } } },
    waitingForExpectations: { on: { expectationsMet: 'queued', add: 'queued' } },
    backoff: { on: { due: 'queued', add: 'queued' } },
    delayed: { on: { due: 'queued', add: 'queued' } },
  },
});

export const keyChart = new Chart(keyMachine);
