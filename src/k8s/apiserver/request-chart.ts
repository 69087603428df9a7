/**
 * A request in the API server. Upstream: apiserver pkg/server/config.go (DefaultBuildHandlerChain),
 * pkg/endpoints/handlers, pkg/registry/generic/registry/store.go.
 */
import { emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

export interface RequestEvent {
  readonly type:
    | 'receive'
    | 'authenticated'
    | 'allowed'
    | 'admit'
    | 'admitRemoval'
    | 'write'
    | 'mutated'
    | 'valid'
    | 'admitted'
    | 'retry'
    | 'stream'
    | 'end'
    | 'succeed'
    | 'fail'
    | 'cancel';
  readonly detail?: string | undefined;
}

export interface RequestEffect {
  readonly type: 'authenticate' | 'authorize' | 'handle' | 'respond' | 'begin' | 'end' | 'abort';
}

/** The states in `writing` have no effects: a handler runs the stage that the state names. */
export const requestMachine = setup({
  types: { events: {} as RequestEvent, emitted: {} as RequestEffect },
  actions: { respond: emit({ type: 'respond' }) },
}).createMachine({
  id: 'api-request',
  initial: 'received',
  on: {
    fail: { target: '.rejected', actions: 'respond' },
    cancel: { target: '.cancelled', actions: emit({ type: 'abort' }) },
  },
  states: {
    received: { on: { receive: 'authenticating' } },
    authenticating: { entry: emit({ type: 'authenticate' }), on: { authenticated: 'authorizing' } },
    authorizing: {
      entry: emit({ type: 'authorize' }),
      on: { allowed: { target: 'handling', actions: emit({ type: 'handle' }) } },
    },
    handling: {
      on: {
        admit: 'writing.mutating',
        admitRemoval: 'writing.admitting',
        write: 'writing.storing',
        succeed: { target: 'answered', actions: 'respond' },
        stream: 'streaming',
      },
    },
    writing: {
      initial: 'mutating',
      on: { retry: 'handling' },
      states: {
        mutating: { on: { mutated: 'validating' } },
        validating: { on: { valid: 'admitting' } },
        admitting: { on: { admitted: 'storing' } },
        storing: { on: { succeed: { target: '#api-request.answered', actions: 'respond' } } },
      },
    },
    answered: { type: 'final' },
    streaming: {
      entry: emit({ type: 'begin' }),
      on: { end: { target: 'answered', actions: emit({ type: 'end' }) } },
    },
    rejected: { type: 'final' },
    cancelled: { type: 'final' },
  },
});

export const requestChart = new Chart(requestMachine);
