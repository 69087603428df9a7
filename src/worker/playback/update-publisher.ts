/** Sends changes to the page, one update at a time, so a busy page gets fewer, larger updates. */
import type { Engine } from '../engine.ts';
import type { LessonView, UpdateListener, Playback } from '../protocol.ts';

export class UpdatePublisher {
  private listener: UpdateListener | undefined;
  private isDirty = true;
  private isReset = true;
  private isSending = false;
  private sentLesson: LessonView | undefined;

  /** Sets the listener. Its first update contains the whole state. */
  setListener(listener: UpdateListener): void {
    this.listener = listener;
    this.reset();
  }

  /** Marks that there are changes to send. */
  markDirty(): void {
    this.isDirty = true;
  }

  /** Makes the next update contain the whole state, as needed after a seek or a new world. */
  reset(): void {
    this.isReset = true;
    this.isDirty = true;
  }

  /** Sends the changes, unless the page is still processing the last update. */
  publish({ observer, now, lesson }: Engine, playbackNow: () => Playback): void {
    const { listener } = this;
    if (listener === undefined || !this.isDirty || this.isSending) return;
    // Both calls may throw, so `isSending` is set only after them.
    const playback = playbackNow();
    const view = lesson?.view;
    const isSent = view === undefined || (!this.isReset && view === this.sentLesson);
    const update = { ...observer.update(now, this.isReset), ...(isSent ? {} : { lesson: view }) };
    this.sentLesson = view;
    this.isDirty = observer.hasMore;
    this.isReset = false;
    this.isSending = true;
    const sent: unknown = listener(update, playback);
    void Promise.resolve(sent).finally(() => {
      this.isSending = false;
    });
  }
}
