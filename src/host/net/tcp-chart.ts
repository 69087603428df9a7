/**
 * The statechart of one side of a TCP connection, with Linux's timers. SYN is resent after 1, 3, 7,
 * 15, 31 and 63 s, and fails after 127 s (tcp_syn_retries 6). SYN-ACK is resent five times. A probe
 * detects lost data after the retransmission timeout, which doubles up to 120 s.
 *
 * synSent ──synAck──▶ open.quiet ──sent──▶ open.busy ──rto, all acked──▶ open.quiet
 * synReceived ──ack──▶ open ──close──▶ closing ──acked──▶ closed
 */
import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';
import type { CloseReason } from './socket.ts';

const synTriesMax = 6;
const synAckTriesMax = 5;
const firstTimeout = 1_000;
const timeoutMax = 120_000;

/** The connection state that the chart's guards and delays read. */
export interface TcpStatus {
  /** Whether everything that was sent has been acknowledged. */
  readonly isAllAcked: boolean;
  /** Whether sent data has gone unanswered for too long. */
  readonly hasTimedOut: boolean;
  /** Whether data was sent or acknowledged within the last retransmission timeout. */
  readonly isProgressing: boolean;
  /** Whether a packet arrived within the last keep-alive interval. */
  readonly hasRecentTraffic: boolean;
  readonly rtoFirst: number;
  readonly keepAlive: number;
}

interface TcpContext {
  readonly book: TcpStatus;
  readonly tries: number;
}

export type TcpEvent =
  | { readonly type: 'synAck' | 'ack' | 'sent' | 'close' | 'fin' | 'reset' | 'deadline' }
  | { readonly type: 'unreachable' };

export type TcpEffect =
  | { readonly type: 'sendSyn' | 'sendSynAck' | 'opened' | 'probe' | 'sendFin' | 'ackFin' }
  | { readonly type: 'closed'; readonly reason: CloseReason };

export const tcpMachine = setup({
  types: {
    context: {} as TcpContext,
    input: {} as { book: TcpStatus; isServer: boolean },
    events: {} as TcpEvent,
    emitted: {} as TcpEffect,
  },
  delays: {
    synRetry: ({ context }) => firstTimeout * 2 ** context.tries,
    rto: ({ context }) => Math.min(context.book.rtoFirst * 2 ** context.tries, timeoutMax),
    keepAlive: ({ context }) => context.book.keepAlive,
  },
  guards: {
    isServer: ({ context }) => context.tries < 0,
    allAcked: ({ context }) => context.book.isAllAcked,
    moving: ({ context }) => context.book.isProgressing,
    givenUp: ({ context }) => context.book.hasTimedOut,
    heard: ({ context }) => context.book.hasRecentTraffic,
    maySyn: ({ context }) => context.tries < synTriesMax,
    maySynAck: ({ context }) => context.tries < synAckTriesMax,
  },
  actions: {
    again: assign({ tries: ({ context }) => context.tries + 1 }),
    anew: assign({ tries: 0 }),
    ackFin: emit({ type: 'ackFin' }),
    endedByPeer: emit({ type: 'closed', reason: 'closed' }),
    timedOut: emit({ type: 'closed', reason: 'timeout' }),
    refused: emit({ type: 'closed', reason: 'refused' }),
    unreachable: emit({ type: 'closed', reason: 'unreachable' }),
    wasReset: emit({ type: 'closed', reason: 'reset' }),
  },
}).createMachine({
  id: 'tcp',
  context: ({ input }) => ({ book: input.book, tries: input.isServer ? -1 : 0 }),
  initial: 'start',
  states: {
    start: { always: [{ guard: 'isServer', target: 'synReceived', actions: 'anew' }, 'synSent'] },
    synSent: {
      entry: emit({ type: 'sendSyn' }),
      after: {
        synRetry: [
          { guard: 'maySyn', target: 'synSent', reenter: true, actions: 'again' },
          { target: 'closed', actions: 'timedOut' },
        ],
      },
      on: {
        synAck: { target: 'open', actions: ['anew', emit({ type: 'opened' })] },
        reset: { target: 'closed', actions: 'refused' },
        unreachable: { target: 'closed', actions: 'unreachable' },
        deadline: { target: 'closed', actions: 'timedOut' },
        close: 'closed',
      },
    },
    synReceived: {
      entry: emit({ type: 'sendSynAck' }),
      after: {
        synRetry: [
          { guard: 'maySynAck', target: 'synReceived', reenter: true, actions: 'again' },
          { target: 'closed', actions: 'timedOut' },
        ],
      },
      on: {
        ack: { target: 'open', actions: 'anew' },
        fin: { target: 'closed', actions: ['ackFin', 'endedByPeer'] },
        reset: { target: 'closed', actions: 'wasReset' },
        close: 'closing',
      },
    },
    open: {
      initial: 'quiet',
      on: {
        fin: { target: 'closed', actions: ['ackFin', 'endedByPeer'] },
        reset: { target: 'closed', actions: 'wasReset' },
        close: 'closing',
      },
      states: {
        quiet: {
          entry: 'anew',
          after: {
            keepAlive: [
              { guard: 'heard', target: 'quiet', reenter: true },
              { target: 'busy', actions: emit({ type: 'probe' }) },
            ],
          },
          on: { sent: 'busy' },
        },
        busy: {
          // An ACK resets the backoff (RFC 6298, section 5). Otherwise a busy connection would take
          // minutes to retransmit.
          on: { ack: { actions: 'anew' } },
          after: {
            rto: [
              { guard: 'givenUp', target: '#tcp.closed', actions: 'timedOut' },
              { guard: 'allAcked', target: 'quiet' },
              { guard: 'moving', target: 'busy', reenter: true, actions: 'anew' },
              { target: 'busy', reenter: true, actions: ['again', emit({ type: 'probe' })] },
            ],
          },
        },
      },
    },
    closing: {
      entry: ['anew', emit({ type: 'sendFin' })],
      initial: 'waiting',
      on: {
        ack: { guard: 'allAcked', target: 'closed' },
        reset: 'closed',
        fin: { target: 'closed', actions: 'ackFin' },
      },
      states: {
        waiting: {
          after: {
            rto: [
              { guard: 'givenUp', target: '#tcp.closed' },
              { target: 'waiting', reenter: true, actions: ['again', emit({ type: 'probe' })] },
            ],
          },
        },
      },
    },
    closed: { type: 'final' },
  },
});

export const tcpChart = new Chart(tcpMachine);
