/** Records an engine's views while it runs through a part of its history that is not kept yet. */
import { type Ms, timeResolution, type TraceEntry } from '../../kernel/index.ts';
import type { TimelineEntry } from '../../session/timeline-entry.ts';
import type { ObservedWorld } from '../../views/observed-world.ts';
import { followContext } from '../../views/queries/current-context.ts';
import type { KeptViews } from './kept-views.ts';
import type { Frame, HistoryKey, Recording } from './recording.ts';
import { ViewCapture } from './view-capture.ts';

/** The time between two frames while the views keep changing. */
const frameInterval: Ms = 500;
/** A token bucket for further frames, so that a rollout has one for each of its events. */
const extraFrames = { burst: 300, interval: 1_000 };

type ViewSource = Pick<ObservedWorld, 'observer' | 'lesson' | 'machines'>;

export class ViewRecorder {
  readonly store: KeptViews;
  private readonly source: ViewSource;
  private history: HistoryKey;
  /** The earliest time at which more can happen. */
  private now: Ms;
  private startAt: Ms = Infinity;
  private active: { readonly recording: Recording; readonly capture: ViewCapture } | undefined;
  /** The last frame, as long as it holds. */
  private frame: Frame | undefined;
  private lessonRevision: number | undefined;
  private capturedAt: Ms = 0;
  private tokens = extraFrames.burst;

  constructor(store: KeptViews, source: ViewSource, book: string, now: Ms) {
    this.store = store;
    this.source = source;
    this.history = { inputs: [], book };
    this.now = now;
  }

  /** Call it before each advance. Since the last one, inputs and other recordings may have been added. */
  resume(inputs: readonly TimelineEntry[]): void {
    const { store, now } = this;
    const history = (this.history = { inputs, book: this.history.book });
    const { openAt } = this.source.observer.definition;
    this.startAt = store.firstMissing(history, Math.max(now, openAt));
    const recording = this.active?.recording;
    if (recording === undefined) return;
    const isValid = store.has(recording) && recording.sharedUntil(history) === recording.until;
    if (isValid && this.startAt === now) recording.inputs = [...inputs];
    else this.stop();
  }

  stop(): void {
    this.source.observer.reportChangesTo(undefined);
    this.active = this.frame = undefined;
  }

  /** Follows kubectl's context, which is not in the trace, whenever a command may have changed it. */
  handleEntry({ record: { type } }: TraceEntry): void {
    if (type === 'terminal' || type === 'prompt' || type === 'write') followContext(this.source);
  }

  /** Moves the lesson's clock and the recording to a time. All entries before it have been shown. */
  advanceTo(at: Ms): void {
    const { lesson } = this.source;
    const { now } = this;
    const isRecorded = at > now && at > this.startAt && lesson?.isCausingIncident !== true;
    this.now = Math.max(now, at);
    if (isRecorded) this.record(now, at);
    lesson?.advanceTo(at);
    if (!isRecorded || this.active === undefined) return;
    this.active.recording.until = at - timeResolution;
    // A lesson's deadline passes at an unknown time between two entries.
    if (this.frame && lesson?.revision === this.lessonRevision)
      this.frame.until = Math.max(now, at - timeResolution);
  }

  /** Records the state at `now`. Nothing happens between then and `next`. */
  private record(now: Ms, next: Ms): void {
    const { observer, lesson } = this.source;
    this.active ??= {
      recording: this.store.start(this.history, now),
      capture: new ViewCapture(observer),
    };
    const { recording, capture } = this.active;
    const isChanged = !capture.changes.isEmpty || lesson?.revision !== this.lessonRevision;
    if (isChanged) {
      const isDue = next - this.capturedAt >= frameInterval || recording.frames.length === 0;
      if (isDue || (capture.changes.hasEvents && this.tokens >= 1)) {
        const refill = (now - this.capturedAt) / extraFrames.interval;
        this.tokens = Math.min(extraFrames.burst, this.tokens + refill) - Number(!isDue);
        this.capturedAt = now;
        this.lessonRevision = lesson?.revision;
        const changes = capture.read(lesson);
        if (changes.length > 0 || !this.frame) this.frame = recording.add(now, changes);
        this.store.enforceLimit(recording);
      } else this.frame = undefined;
    }
    if (this.frame) this.frame.until = now;
  }
}
