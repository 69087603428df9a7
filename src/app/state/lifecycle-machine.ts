/** The life of the page's session, from its opening until another one replaces it. */
import { assign, setup } from 'xstate';
import type { CrashReport, LessonView } from '../../worker/protocol.ts';
import type { ViewSnapshot } from '../session/view-snapshot.ts';

export interface SessionIdentity {
  /** Undefined in the sandbox. */
  readonly lessonId: string | undefined;
  /** The first screen's demo is not saved. A foreign session came from someone's link or file. */
  readonly owner: 'learner' | 'demo' | 'foreign';
  /** Whether it had no history to replay. */
  readonly isNew: boolean;
  /** The id of the request that opens it. */
  readonly requestId?: number;
}

/** A stored session that is being replayed, and what is shown of it meanwhile. */
export interface Resumption {
  readonly snapshot: ViewSnapshot | undefined;
}

/** The views' place on the timeline, as the director last reported it. */
export interface Position {
  /** `kept` views are shown before the world has reached their time. `outdated` ones wait for a replay. */
  readonly views: 'current' | 'kept' | 'outdated';
  readonly isBehind: boolean;
}

interface Context {
  readonly session: SessionIdentity;
  /** The owner of the views on the page, which stay until the next session's first update. */
  readonly shownOwner: SessionIdentity['owner'];
  readonly resumption: Resumption | undefined;
  /** A new lesson's first step, from the request until the world has begun it. */
  readonly firstStep: LessonView | undefined;
  readonly position: Position;
  readonly crash: CrashReport | undefined;
}

export type LifecycleEvent =
  | {
      readonly type: 'open';
      readonly session: SessionIdentity;
      readonly resumption?: Resumption | undefined;
      readonly firstStep?: LessonView | undefined;
    }
  /** `refuse` has the session that stays open. `identify` describes the open one anew. */
  | { readonly type: 'refuse' | 'identify'; readonly session: SessionIdentity }
  /** `reset` is an update that replaces all views, as a session's first does. */
  | { readonly type: 'reset' | 'update'; readonly position: Position }
  | { readonly type: 'crash'; readonly crash: CrashReport }
  | { readonly type: 'start' | 'resume' | 'beginStep' | 'drag' | 'release' }
  | { readonly type: 'repeatInputs' | 'compare' | 'showComparison' | 'closeComparison' };

/** Goes to the state that an update's position calls for. */
const relocate = { target: '#locating', actions: 'remember' } as const;

export const lifecycleMachine = setup({
  types: {
    context: {} as Context,
    events: {} as LifecycleEvent,
    tags: {} as 'settled' | 'preview',
  },
  actions: {
    /** Copies an event's values to the context. */
    remember: assign(({ event: { type: _, ...values } }) => values),
    ownViews: assign({ shownOwner: ({ context }) => context.session.owner }),
    clearResumption: assign({ resumption: undefined }),
    clearFirstStep: assign({ firstStep: undefined }),
    clearCrash: assign({ crash: undefined }),
  },
}).createMachine({
  id: 'lifecycle',
  type: 'parallel',
  context: {
    session: { lessonId: undefined, owner: 'learner', isNew: true },
    shownOwner: 'learner',
    resumption: undefined,
    firstStep: undefined,
    position: { views: 'current', isBehind: false },
    crash: undefined,
  },
  states: {
    // A page may try several sessions before one opens. Inputs wait until it has started.
    page: { initial: 'starting', states: { starting: { on: { start: 'started' } }, started: {} } },
    session: {
      initial: 'none',
      on: {
        open: { target: '.opening', actions: 'remember' },
        refuse: { ...relocate, actions: ['remember', 'clearFirstStep'] },
        beginStep: { actions: 'clearFirstStep' },
        identify: { actions: ['remember', 'ownViews'] },
        crash: { target: '.failed', actions: 'remember' },
        reset: { actions: 'remember' },
        update: { actions: 'remember' },
      },
      states: {
        // A served world, or a presenter's, arrives without being opened.
        none: { on: { reset: relocate } },
        opening: {
          initial: 'waiting',
          exit: 'clearResumption',
          states: {
            waiting: { on: { reset: { target: 'takingOver', actions: ['remember', 'ownViews'] } } },
            // The inputs that were typed during a replay are checked before they run.
            takingOver: {
              always: {
                guard: ({ context }) => context.resumption === undefined,
                target: '#locating',
              },
              on: { resume: '#locating' },
            },
          },
        },
        open: {
          initial: 'following',
          on: {
            repeatInputs: '.comparing.replaying',
            compare: '.comparing.comparing',
            showComparison: '.comparing.comparison',
          },
          states: {
            following: {
              initial: 'locating',
              on: { reset: relocate, update: relocate, drag: 'scrubbing' },
              states: {
                locating: {
                  id: 'locating',
                  always: [
                    {
                      guard: ({ context }) => context.position.views === 'kept',
                      target: 'catchingUp',
                    },
                    {
                      guard: ({ context }) => context.position.views === 'outdated',
                      target: 'replaying',
                    },
                    { guard: ({ context }) => context.position.isBehind, target: 'past' },
                    { target: 'live' },
                  ],
                },
                live: { tags: 'settled' },
                past: { tags: 'settled' },
                catchingUp: { tags: 'preview' },
                replaying: {},
              },
            },
            scrubbing: { tags: 'preview', on: { release: 'following' } },
            comparing: {
              initial: 'comparing',
              on: { closeComparison: 'following' },
              states: { replaying: {}, comparing: {}, comparison: { tags: 'settled' } },
            },
          },
        },
        failed: { entry: 'clearFirstStep', exit: 'clearCrash' },
      },
    },
  },
});
