/**
 * A Pod in the scheduler, from the queue to its binding. Upstream: pkg/scheduler/schedule_one.go,
 * pkg/scheduler/backend/queue/scheduling_queue.go.
 *
 * Simplified (Scheduling): An unschedulable Pod is retried after any change of a kind that could
 * help it. The real scheduler looks at the changed object first (QueueingHints). A Pod always waits
 * out its back-off; a real scheduler that has nothing else to do ends it early.
 */
import { assign, emit, setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';
import type { ClusterChange } from './plugin.ts';
import { plugins } from './plugins/index.ts';

const initialBackoffMs = 1_000;
const maxBackoffMs = 10_000;
const unschedulableMaxMs = 300_000;

interface PodContext {
  readonly clock: () => number;
  /** The time at which it was last queued. Older Pods go first. */
  readonly since: number;
  readonly attempts: number;
  /** The plugins that rejected it last time. */
  readonly rejectedBy: readonly string[];
}

export type SchedulerPodEvent = { readonly detail?: string } & (
  | { type: 'add' | 'pop' | 'scored' | 'bindSucceeded' | 'podUpdated' | 'flush' | 'remove' }
  | { type: 'filtered'; feasible: number }
  | { type: 'attemptFailed'; rejectedBy: readonly string[] }
  | { type: 'bindFailed'; isPending: boolean }
  | { type: 'clusterChanged'; change: ClusterChange }
);

export type QueueEffect = 'enqueue' | 'dequeue' | 'park' | 'unpark' | 'requeue';
export type CycleEffect = 'filter' | 'score' | 'preempt' | 'bind' | 'recordScheduled' | 'unassume';

/** Returns the rest of a Pod's back-off, which is 1 s, 2 s, 4 s, 8 s, then 10 s. */
const backoffLeft = ({ since, attempts, clock }: PodContext): number =>
  since + Math.min(maxBackoffMs, initialBackoffMs * 2 ** (attempts - 1)) - clock();

/** Whether an event may make a Pod schedulable, given the plugins that rejected it. */
function mayHelp({ rejectedBy }: PodContext, event: SchedulerPodEvent): boolean {
  if (event.type !== 'clusterChanged') return true;
  return plugins.some(
    ({ name, requeueOn }) => requeueOn?.includes(event.change) && rejectedBy.includes(name),
  );
}

const feasibleIn = (event: SchedulerPodEvent): number =>
  event.type === 'filtered' ? event.feasible : 0;
const rejectionsIn = (event: SchedulerPodEvent): readonly string[] =>
  event.type === 'attemptFailed' ? event.rejectedBy : [];
const isPending = (event: SchedulerPodEvent): boolean =>
  event.type === 'bindFailed' && event.isPending;

const retry = [
  { guard: 'mayHelpAfterBackoff', target: 'backoff' },
  { guard: 'mayHelpNow', target: 'active' },
] as const;

export const schedulerPodMachine = setup({
  types: {
    context: {} as PodContext,
    input: {} as { clock: () => number },
    events: {} as SchedulerPodEvent,
    emitted: {} as { type: QueueEffect | CycleEffect },
  },
  delays: { backoff: ({ context }) => backoffLeft(context) },
  guards: {
    severalNodesFit: ({ event }) => feasibleIn(event) > 1,
    oneNodeFits: ({ event }) => feasibleIn(event) === 1,
    noNodeFits: ({ event }) => feasibleIn(event) === 0,
    wasRejected: ({ event }) => rejectionsIn(event).length > 0,
    hasNoNodes: ({ event }) => rejectionsIn(event).length === 0,
    isPending: ({ event }) => isPending(event),
    isGoneOrBound: ({ event }) => !isPending(event),
    mayHelpAfterBackoff: ({ context, event }) =>
      backoffLeft(context) > 0 && mayHelp(context, event),
    mayHelpNow: ({ context, event }) => backoffLeft(context) <= 0 && mayHelp(context, event),
    hasWaitedLong: ({ context }) => context.clock() - context.since >= unschedulableMaxMs,
  },
  actions: {
    countAttempt: assign({ attempts: ({ context }) => context.attempts + 1 }),
    noteFailure: assign(({ context, event }) => ({
      since: context.clock(),
      rejectedBy: rejectionsIn(event),
    })),
    reset: assign({ since: ({ context }) => context.clock(), attempts: 0 }),
  },
}).createMachine({
  id: 'scheduler-pod',
  context: ({ input: { clock } }) => ({ clock, since: clock(), attempts: 0, rejectedBy: [] }),
  initial: 'unscheduled',
  states: {
    unscheduled: { on: { add: 'active' } },
    active: {
      entry: emit({ type: 'enqueue' }),
      on: {
        pop: { target: 'filtering', actions: 'countAttempt' },
        remove: { target: 'removed', actions: emit({ type: 'dequeue' }) },
      },
    },
    filtering: {
      entry: emit({ type: 'filter' }),
      on: {
        filtered: [
          { guard: 'severalNodesFit', target: 'scoring' },
          { guard: 'oneNodeFits', target: 'binding' },
          { guard: 'noNodeFits', target: 'preempting' },
        ],
      },
    },
    scoring: { entry: emit({ type: 'score' }), on: { scored: 'binding' } },
    // A binding cannot be cancelled. If the Pod is deleted meanwhile, the API server refuses it.
    binding: {
      entry: emit({ type: 'bind' }),
      on: {
        bindSucceeded: { target: 'bound', actions: emit({ type: 'recordScheduled' }) },
        bindFailed: [
          {
            guard: 'isPending',
            target: 'active',
            actions: ['reset', emit({ type: 'unassume' }), emit({ type: 'requeue' })],
          },
          { guard: 'isGoneOrBound', target: 'removed', actions: emit({ type: 'unassume' }) },
        ],
      },
    },
    bound: { type: 'final' },
    preempting: {
      entry: emit({ type: 'preempt' }),
      exit: 'noteFailure',
      on: {
        attemptFailed: [
          { guard: 'wasRejected', target: 'unschedulable' },
          { guard: 'hasNoNodes', target: 'backoff' },
        ],
      },
    },
    unschedulable: {
      entry: emit({ type: 'park' }),
      exit: emit({ type: 'unpark' }),
      on: {
        clusterChanged: retry,
        podUpdated: retry,
        flush: { guard: 'hasWaitedLong', target: 'active' },
        remove: 'removed',
      },
    },
    backoff: { after: { backoff: 'active' }, on: { remove: 'removed' } },
    removed: { type: 'final' },
  },
});

export const schedulerPodChart = new Chart(schedulerPodMachine);
