/** The life of the page's session, from its opening until another one replaces it. */
import { and, assign, not, setup, stateIn } from 'xstate';
import type { CrashReport, LessonView } from '../../worker/protocol.ts';
import type { ViewSnapshot } from '../session/view-snapshot.ts';
import {
  type Opening,
  openingActor,
  type OpeningEvent,
  type PreviousSession,
  type SessionIdentity,
} from './opening-actor.ts';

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
  /** The newest opening, and then those that it has overtaken. */
  readonly openings: readonly Opening[];
  readonly requestId: number;
  readonly isRepeated: boolean;
  /** Set until the director has answered. Meanwhile it may have either session. */
  readonly previous: PreviousSession | undefined;
}

export type LifecycleEvent =
  /** `slot` is that of the session that is left. */
  | { readonly type: 'open'; readonly opening: Opening; readonly slot: PreviousSession['slot'] }
  | OpeningEvent
  /** The page now waits for this session's first update. */
  | {
      readonly type: 'expect';
      readonly session: SessionIdentity;
      readonly resumption?: Resumption | undefined;
      readonly firstStep?: LessonView | undefined;
    }
  /** Describes the open session anew. */
  | { readonly type: 'identify'; readonly session: SessionIdentity }
  /** `reset` is an update that replaces all views, as a session's first does. */
  | { readonly type: 'reset' | 'update'; readonly position: Position }
  | { readonly type: 'crash'; readonly crash: CrashReport }
  | { readonly type: 'start' | 'holdInputs' | 'beginStep' | 'drag' | 'release' }
  | { readonly type: 'repeatInputs' | 'compare' | 'showComparison' | 'closeComparison' };

/** Goes to the state that an update's position calls for. */
const relocate = { target: '#locating', actions: 'remember' } as const;

export const lifecycleMachine = setup({
  types: {
    context: {} as Context,
    events: {} as LifecycleEvent,
    tags: {} as 'settled' | 'preview',
  },
  actors: { opening: openingActor },
  guards: { isOvertaking: ({ context }) => context.openings.length > 1 },
  actions: {
    /** They get no refusal, after which their callers would open something in place of the newer session. */
    resolveOvertaken: ({ context }) => {
      for (const opening of context.openings.slice(1)) opening.resolve(undefined);
    },
    clearOpenings: assign({ openings: [], previous: undefined }),
    returnToPrevious: assign({ session: ({ context }) => (context.previous ?? context).session }),
    /** Copies an event's values to the context. */
    remember: assign(({ event: { type: _, ...values } }) => values as Partial<Context>),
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
    openings: [],
    requestId: 0,
    isRepeated: false,
    previous: undefined,
  },
  states: {
    // A page may try several sessions before one opens.
    page: { initial: 'starting', states: { starting: { on: { start: 'started' } }, started: {} } },
    inputs: {
      initial: 'held',
      states: {
        held: {
          on: {
            start: { guard: stateIn({ request: 'idle' }), target: 'sent' },
            finish: 'sent',
            refuse: {
              guard: and([stateIn({ page: 'started' }), not('isOvertaking')]),
              target: 'sent',
            },
          },
        },
        sent: { on: { holdInputs: 'held' } },
      },
    },
    session: {
      initial: 'none',
      on: {
        expect: { target: '.opening', actions: 'remember' },
        refuse: {
          guard: not('isOvertaking'),
          target: '#locating',
          actions: ['returnToPrevious', 'clearFirstStep'],
        },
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
              on: { finish: '#locating' },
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
    request: {
      initial: 'idle',
      on: {
        // This leaves `running` first, which stops its actor.
        open: {
          target: '.running',
          actions: assign(({ context: { openings, previous, session }, event }) => ({
            openings: [event.opening, ...openings],
            previous: previous ?? { session, slot: event.slot },
            isRepeated: false,
          })),
        },
      },
      states: {
        idle: {},
        running: {
          entry: assign({ requestId: ({ context }) => context.requestId + 1 }),
          invoke: {
            src: 'opening',
            input: ({ context: { openings, previous, requestId, isRepeated } }) => ({
              opening: openings[0] as Opening,
              previous: previous as PreviousSession,
              isOvertaking: openings.length > 1,
              requestId,
              isRepeated,
            }),
          },
          on: {
            accept: {
              actions: [
                'resolveOvertaken',
                assign({
                  openings: ({ context }) => context.openings.slice(0, 1),
                  previous: undefined,
                }),
              ],
            },
            finish: { target: 'idle', actions: 'clearOpenings' },
            refuse: [
              // The director may lack the overtaken session, whose slot would then get another one's history.
              {
                guard: 'isOvertaking',
                target: 'running',
                reenter: true,
                actions: assign({
                  openings: ({ context }) => context.openings.slice(1),
                  isRepeated: true,
                }),
              },
              { target: 'idle', actions: 'clearOpenings' },
            ],
            // An error is no answer, so `previous` stays, and nothing is saved to a wrong slot.
            fail: { target: 'idle', actions: 'resolveOvertaken' },
          },
        },
      },
    },
  },
});
