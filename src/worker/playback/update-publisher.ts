/** Sends changes to the page, one update at a time, so a busy page gets fewer, larger updates. */
import type { Engine } from '../engine.ts';
import type { LessonView, UpdateListener, Playback, ViewUpdate } from '../protocol.ts';
import { followContext } from '../../views/queries/current-context.ts';
import { SentViews } from './sent-views.ts';

/**
 * An update that only moves the clock waits until one of these has passed. The clock shows tenths
 * of a second.
 */
const clockInterval = { realMs: 90, simulatedMs: 500 };

/**
 * Real ms between two updates while the objects of a crowded cluster change at real speed or faster.
 * At such a speed no message is in flight for two frames, so there is no movement to show.
 */
const crowdIntervalMs = 150;
/** Real ms without a change after which playback counts as quiet. */
const quietAfterMs = 500;
/** Real ms without a change after which the clock shows only whole seconds. */
const restAfterMs = 3_000;

export class UpdatePublisher {
  private listener: UpdateListener | undefined;
  private isDirty = true;
  private isUrgent = true;
  private isReset = true;
  private isSending = false;
  private sentLesson: LessonView | undefined;
  private readonly sentViews = new SentViews();
  /** The real and simulated time of the last update, and whether it showed something moving. */
  private last = { real: 0, now: 0, isAnimated: false };
  /** The real time of the last update that had more than the clock, and the last speed. */
  private changedAt = 0;
  private factor = 0;
  /** The real time of the last update that ended a rest. */
  private activeAt = 0;
  /** The real time before which only an urgent update is sent. */
  private heldUntil = 0;
  /** The whole views that are shown in place of the engine's, until it has caught up. */
  kept: ViewUpdate | undefined;
  private isArriving = false;

  /** Sets the listener. Its first update contains the whole state. */
  setListener(listener: UpdateListener): void {
    this.listener = listener;
    this.reset();
  }

  /**
   * Marks that there are changes to send.
   * @param isUrgent false if playback has only advanced, which may have changed nothing else.
   */
  markDirty(isUrgent = true): void {
    this.isDirty = true;
    this.isUrgent ||= isUrgent;
  }

  /** Makes the next update contain the whole state, as needed after a seek or a new world. */
  reset(): void {
    this.isReset = true;
    this.markDirty();
  }

  /** Whether the jump from kept views to the engine is unsent. It would hide what happens meanwhile. */
  get hasPendingJump(): boolean {
    return this.isArriving && this.listener !== undefined;
  }

  showKept(views: ViewUpdate): void {
    this.kept = views;
    this.markDirty();
  }

  /** Shows an engine that a seek has moved. After kept views, only the differences are sent. */
  showEngine(): void {
    if (this.kept === undefined) return this.reset();
    this.kept = undefined;
    this.isArriving = true;
    this.markDirty();
  }

  /** Whether playback is stopped or at real speed, and only the clock has changed for a while. */
  isQuiet(real: number): boolean {
    const isSteady = this.factor === 0 || this.factor === 1;
    return isSteady && !this.isUrgent && real - this.changedAt > quietAfterMs;
  }

  /** Sends the changes, unless the page is still processing the last update. */
  publish(engine: Engine, playbackNow: () => Playback, real = 0): void {
    if (this.listener === undefined || !this.isDirty || this.isSending) return;
    if (!this.isUrgent && real < this.heldUntil) return;
    if (this.kept !== undefined) {
      const playback = playbackNow();
      const { kept, sentViews } = this;
      const update = this.isReset ? sentViews.omitKnown(kept) : sentViews.jumpTo(kept);
      this.isDirty = false;
      // During a drag, the next views follow as soon as the page has drawn these.
      return this.send(update, playback, () => this.kept && this.publish(engine, playbackNow));
    }
    const { observer, now, lesson } = engine;
    if (lesson?.isCausingIncident) return this.reset();
    followContext(engine);
    // Both calls may throw, so `isSending` is set only after them.
    const playback = playbackNow();
    const view = lesson?.view;
    // Any write in the cluster makes a new view, which is usually equal to the last.
    if (view !== this.sentLesson && JSON.stringify(view) === JSON.stringify(this.sentLesson))
      this.sentLesson = view;
    const isSent =
      view === undefined || (!this.isReset && !this.isArriving && view === this.sentLesson);
    const changes =
      this.isArriving && !this.isReset
        ? this.sentViews.jumpTo(observer.update(now, true, Infinity))
        : this.sentViews.omitKnown(observer.update(now, this.isReset));
    const update = isSent ? changes : { ...changes, lesson: view };
    const hasChanges = !isClockOnly(update);
    if (hasChanges || this.isUrgent) this.changedAt = real;
    if (this.isUrgent || playback.factor !== 1 || !isRoutine(update)) this.activeAt = real;
    const isResting = real - this.activeAt > restAfterMs;
    if (!hasChanges && !this.isUrgent && !this.isClockDue(real, now, isResting)) return;
    this.factor = playback.factor;
    // The factor of a computer that cannot keep up is lower than the chosen speed.
    const speed = typeof playback.pace === 'number' ? playback.pace : playback.factor;
    const isCrowd = hasChanges && speed >= 1 && observer.isCrowded && !observer.hasMore;
    this.heldUntil = isCrowd ? real + crowdIntervalMs : 0;
    this.last = { real, now, isAnimated: observer.isAnimated };
    this.sentLesson = view;
    this.isDirty = observer.hasMore;
    this.send(update, isResting ? { ...playback, isResting } : playback);
  }

  private isClockDue(real: number, now: number, isResting: boolean): boolean {
    const { last } = this;
    if (last.isAnimated) return true;
    if (isResting) return Math.floor(now / 1_000) !== Math.floor(last.now / 1_000);
    return real - last.real >= clockInterval.realMs || now - last.now >= clockInterval.simulatedMs;
  }

  private send(update: ViewUpdate, playback: Playback, onProcessed?: () => void): void {
    this.isUrgent = this.isReset = this.isArriving = false;
    this.isSending = true;
    const sent: unknown = this.listener?.(update, playback);
    void Promise.resolve(sent).finally(() => {
      this.isSending = false;
      onProcessed?.();
    });
  }
}

/** Whether an update has nothing but the time. */
const isClockOnly = ({ now: _now, reset, ...changes }: ViewUpdate): boolean =>
  !reset && Object.values(changes).every((value) => Array.isArray(value) && value.length === 0);

/** Whether an update has only what an idle cluster does too: messages, and writes that change no view. */
const isRoutine = ({ hasOtherWrites: _, ...update }: ViewUpdate): boolean =>
  isClockOnly({ ...update, flights: [] });
