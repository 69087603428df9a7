/**
 * A connection to a Service's address, in the kernel of the node that it starts on. kube-proxy only
 * writes the rules. They see the first packet, and conntrack translates all later ones.
 */
import { emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

export type ServiceConnectionEvent = { readonly detail?: string | undefined } & (
  | { type: 'ruleMatched'; hasEndpoint: boolean }
  | { type: 'reply' | 'timeout' | 'deleted' }
);

export interface ServiceConnectionEffect {
  readonly type: 'translate' | 'reject' | 'markAnswered' | 'forget';
}

export const serviceConnectionMachine = setup({
  types: { events: {} as ServiceConnectionEvent, emitted: {} as ServiceConnectionEffect },
  guards: {
    hasEndpoint: ({ event }) => event.type === 'ruleMatched' && event.hasEndpoint,
    hasNoEndpoint: ({ event }) => event.type === 'ruleMatched' && !event.hasEndpoint,
  },
}).createMachine({
  id: 'service-connection',
  initial: 'matching',
  states: {
    matching: {
      on: {
        ruleMatched: [
          { guard: 'hasEndpoint', target: 'translated' },
          { guard: 'hasNoEndpoint', target: 'noEndpoints' },
        ],
      },
    },
    translated: {
      entry: emit({ type: 'translate' }),
      on: { reply: 'established', timeout: 'expired', deleted: 'expired' },
    },
    established: {
      entry: emit({ type: 'markAnswered' }),
      on: { timeout: 'expired', deleted: 'expired' },
    },
    expired: { type: 'final', entry: emit({ type: 'forget' }) },
    noEndpoints: { type: 'final', entry: emit({ type: 'reject' }) },
  },
});

export const serviceConnectionChart = new Chart(serviceConnectionMachine);
