import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

/** The context of a probe's statechart. Times are in ms. */
export interface ProbeContext extends ProbeInput {
  readonly verdict: 'unknown' | 'success' | 'failure';
  /** The number of consecutive times that the last result occurred. */
  readonly run: number;
  readonly last: 'none' | 'success' | 'failure';
}

export interface ProbeInput {
  readonly delayMs: number;
  readonly periodMs: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
  /** Whether probing stops after a failure, as for startup and liveness probes. */
  readonly endsOnFailure: boolean;
  /** Whether probing stops after a success, as for startup probes. */
  readonly endsOnSuccess: boolean;
  /** Whether probing pauses after a success, until a `doubted` event resumes it. */
  readonly restsOnSuccess: boolean;
}

export type ProbeEvent =
  | { readonly type: 'succeeded' }
  | { readonly type: 'failed' }
  /** The probe could not be run. This counts as neither success nor failure. */
  | { readonly type: 'errored' }
  | { readonly type: 'doubted' };

export type ProbeEffect = { readonly type: 'probe' } | { readonly type: 'tellVerdict' };

const count = (context: ProbeContext, last: 'success' | 'failure') => ({
  last,
  run: context.last === last ? context.run + 1 : 1,
});

/** A probe: waits, probes, counts consecutive results, and reports when its verdict changes. */
export const probeMachine = setup({
  types: {
    context: {} as ProbeContext,
    input: {} as ProbeInput,
    events: {} as ProbeEvent,
    emitted: {} as ProbeEffect,
  },
  delays: {
    initial: ({ context }) => context.delayMs,
    period: ({ context }) => context.periodMs,
  },
  guards: {
    turnsGood: ({ context }) =>
      context.last === 'success' &&
      context.run >= context.successThreshold &&
      context.verdict !== 'success',
    turnsBad: ({ context }) =>
      context.last === 'failure' &&
      context.run >= context.failureThreshold &&
      context.verdict !== 'failure',
    mayRest: ({ context: { restsOnSuccess, last, verdict } }) =>
      restsOnSuccess && last === 'success' && verdict === 'success',
    isOver: ({ context: { verdict, endsOnFailure, endsOnSuccess } }) =>
      verdict === 'failure' ? endsOnFailure : endsOnSuccess,
  },
  actions: {
    countSuccess: assign(({ context }) => count(context, 'success')),
    countFailure: assign(({ context }) => count(context, 'failure')),
  },
}).createMachine({
  id: 'probe',
  context: ({ input }) => ({ ...input, verdict: 'unknown', run: 0, last: 'none' }),
  initial: 'delaying',
  states: {
    delaying: { after: { initial: 'probing' } },
    probing: {
      entry: emit({ type: 'probe' }),
      on: {
        succeeded: {
          target: 'judging',
          actions: 'countSuccess',
        },
        failed: { target: 'judging', actions: 'countFailure' },
        errored: 'waiting',
      },
    },
    judging: {
      always: [
        {
          guard: 'turnsGood',
          target: 'settling',
          actions: [assign({ verdict: 'success' }), emit({ type: 'tellVerdict' })],
        },
        {
          guard: 'turnsBad',
          target: 'settling',
          actions: [assign({ verdict: 'failure' }), emit({ type: 'tellVerdict' })],
        },
        { guard: 'mayRest', target: 'resting' },
        { target: 'waiting' },
      ],
    },
    settling: {
      always: [
        { guard: 'isOver', target: 'over' },
        { guard: 'mayRest', target: 'resting' },
        { target: 'waiting' },
      ],
    },
    waiting: { after: { period: 'probing' } },
    resting: { on: { doubted: 'probing' } },
    over: { type: 'final' },
  },
});

export const probeChart = new Chart(probeMachine);
