/**
 * Keeps a cache in sync with the server: lists once, then watches. Lists again when the
 * resourceVersion is too old. Upstream: client-go/tools/cache/reflector.go.
 *
 *   listing ──listed──▶ watching ──ended──▶ (watching again)
 *      │ failed ▲          │  │ refused ▲
 *      ▼        │ expired, │  ▼         │
 *    resting ◀──┘ broken ──┘ pausing ───┘
 *
 * `resting` and `pausing` are both backoffs: the first is followed by a list, the second by a watch.
 *
 * Simplified (API server): Components fill their caches with a list and then a watch, never with a
 * streaming list.
 */
import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

export const reflectorMachine = setup({
  types: {
    context: {} as { delayMs: number },
    events: {} as
      | { type: 'listed' }
      /** The list failed. `delayMs` is the backoff that the reflector chose. */
      | { type: 'failed'; delayMs: number }
      /** The watch ended normally, at its timeout. */
      | { type: 'ended' }
      /** The watch could not start: the server is down or overloaded. */
      | { type: 'refused'; delayMs: number }
      /** The resourceVersion is too old (410), or the watch broke. */
      | { type: 'expired'; delayMs: number },
    emitted: {} as { type: 'list' } | { type: 'watch' },
  },
  delays: { rest: ({ context }) => context.delayMs },
  actions: {
    setDelay: assign({
      delayMs: ({ event }) => ('delayMs' in event ? event.delayMs : 0),
    }),
  },
}).createMachine({
  id: 'reflector',
  initial: 'listing',
  context: { delayMs: 0 },
  states: {
    listing: {
      entry: emit({ type: 'list' }),
      on: { listed: 'watching', failed: { target: 'resting', actions: 'setDelay' } },
    },
    watching: {
      entry: emit({ type: 'watch' }),
      on: {
        ended: { target: 'watching', reenter: true },
        refused: { target: 'pausing', actions: 'setDelay' },
        expired: { target: 'resting', actions: 'setDelay' },
      },
    },
    resting: { after: { rest: 'listing' } },
    pausing: { after: { rest: 'watching' } },
  },
});

export const reflectorChart = new Chart(reflectorMachine);
