/** Runs the session's state machine. Each question has its own signal, so that only its readers update. */
import { createActor, type SnapshotFrom, waitFor } from 'xstate';
import type { Playback, ViewUpdate } from '../../worker/protocol.ts';
import { PRESENT_MS } from '../session/playback-position.ts';
import { showWait } from '../ui/press-feedback.ts';
import { type LifecycleEvent, lifecycleMachine, type Position } from './lifecycle-machine.ts';

/** While the world plays, the page lags behind it by up to this many simulated ms. */
export const PLAYING_LAG_MS = 2_000;

const COMPARISON_STAGES = ['replaying', 'comparing', 'comparison'] as const;

const actor = createActor(lifecycleMachine).start();
let state = $state.raw<SnapshotFrom<typeof lifecycleMachine>>(actor.getSnapshot());
actor.subscribe((next) => (state = next));

class Lifecycle {
  readonly session = $derived(state.context.session);
  readonly lessonId = $derived(state.context.session.lessonId);
  readonly isDemo = $derived(state.context.session.owner === 'demo');
  /** Whether the session, or what is still shown of the last one, is someone else's. Its steps earn nothing. */
  readonly isForeign = $derived(
    [state.context.session.owner, state.context.shownOwner].includes('foreign'),
  );

  /** Whether the page's first session is open. */
  readonly hasStarted = $derived(state.matches({ page: 'started' }));
  readonly #started: Promise<void> = this.until(() => this.hasStarted);
  /** Whether a session was requested, and its first update has not arrived. */
  readonly isOpening = $derived(state.matches({ session: { opening: 'waiting' } }));
  /** Whether an opening is running. It may end before or after the session's first update. */
  readonly isSwitching = $derived(state.matches({ request: 'running' }));
  /** Resolves when the page has requested its first session. Another one may then overtake it. */
  readonly requested: Promise<void> = this.until(() => this.isOpening || this.hasStarted);
  /** The step that is shown while a new lesson's cluster loads, boots and is set up. Inputs and moves wait. */
  readonly firstStep = $derived(state.context.firstStep);
  readonly isSettingUp = $derived(this.firstStep !== undefined);
  /** Whether a stored session is being replayed. Inputs and queries wait, and a snapshot may be shown. */
  readonly isResuming = $derived(state.context.resumption !== undefined);
  readonly snapshot = $derived(state.context.resumption?.snapshot);
  /** Whether the views still have the last session, whose cluster would be taken for the new one's. */
  readonly showsLastSession = $derived(
    this.isOpening && this.hasStarted && this.session.isNew === true && !this.isDemo,
  );
  /** Whether the page has started, and shows the session that was last requested. */
  readonly isOpen = $derived(state.matches({ page: 'started', session: 'open' }));

  /** Whether the world is at the time that is shown. */
  readonly isSettled = $derived(state.hasTag('settled'));
  /** Whether the page shows the present. */
  readonly isLive = $derived(
    state.matches({ page: 'started', session: { open: { following: 'live' } } }),
  );
  /** Whether the user is dragging the timeline, or holding one of its keys. */
  readonly isScrubbing = $derived(state.matches({ session: { open: 'scrubbing' } }));
  /** Whether a time is only being looked at, so that nothing should be asked, saved or reported. */
  readonly isPreviewing = $derived(state.hasTag('preview'));
  readonly isInPast = $derived.by(() => {
    const { position, resumption, firstStep } = state.context;
    if (firstStep) return false;
    const { until = 0, at = until } = resumption?.snapshot ?? {};
    if (resumption?.snapshot) return until - at > PRESENT_MS;
    return position.isBehind || state.matches({ session: { open: 'scrubbing' } });
  });
  /** The stage of a comparison of two branches. */
  readonly comparing = $derived(
    COMPARISON_STAGES.find((comparing) => state.matches({ session: { open: { comparing } } })),
  );
  readonly crash = $derived(state.context.crash);

  /** Resolves when the page's first session is open. */
  get started(): Promise<void> {
    return showWait(this.#started);
  }

  /** Whether the director has not answered an opening, so that an export may be of either session. */
  get isUnanswered(): boolean {
    return actor.getSnapshot().context.previous !== undefined;
  }

  /** Whether inputs wait. It is no signal, so an effect that sends an input does not run again. */
  get holdsInputs(): boolean {
    return actor.getSnapshot().matches({ inputs: 'held' });
  }

  send(event: LifecycleEvent): void {
    actor.send(event);
  }

  /** Passes on an update of the director, if it can change the state. */
  follow(
    { now, reset, lesson }: ViewUpdate,
    { isKept, isSeeking, isPlaying, until }: Playback,
  ): void {
    const views: Position['views'] = isKept ? 'kept' : isSeeking ? 'outdated' : 'current';
    const isBehind =
      views !== 'outdated' && until - now > (isPlaying ? PLAYING_LAG_MS : PRESENT_MS);
    const last = actor.getSnapshot().context.position;
    if (reset || views !== last.views || isBehind !== last.isBehind)
      actor.send({ type: reset ? 'reset' : 'update', position: { views, isBehind } });
    if (this.isSettingUp && !this.isOpening && (lesson?.step !== undefined || isBehind))
      actor.send({ type: 'beginStep' });
  }

  /** Resolves when a condition on this object holds. */
  async until(holds: () => boolean): Promise<void> {
    await showWait(waitFor(actor, holds));
  }
}

export const lifecycle = new Lifecycle();

/** Wraps the function of a `$derived`, so that it keeps its value during a drag of the timeline. */
export function holdWhileScrubbing<Value>(read: () => Value): () => Value {
  let last: { readonly value: Value } | undefined;
  return () => {
    // Always read: Svelte runs this again with old values in a teardown, and keeps those dependencies.
    const value = read();
    if (!lifecycle.isScrubbing || last === undefined) last = { value };
    return last.value;
  };
}
