/**
 * The views of a session's past, in bounded memory. A recording is found by its inputs, so it serves
 * every branch that shares them, whichever engine made it.
 */
import { type Ms, type RecordedChoices, timeResolution } from '../../kernel/index.ts';
import type { ViewUpdate } from '../protocol.ts';
import { viewsOf } from './cells.ts';
import { type HistoryKey, Recording } from './recording.ts';
import { framesToRemove } from './thinning.ts';

const defaultMaxBytes = 24e6;
const maxRecordings = 200;
/** The last frame of a recording stands in for this long after it, under its own time. */
export const maxOverhang: Ms = 1_000;

/** Returns `HistoryKey.book`. An empty book gives the same history as none. */
export const bookKey = (book: RecordedChoices | undefined): string => JSON.stringify(book ?? {});

export class KeptViews {
  maxBytes = defaultMaxBytes;
  private recordings: Recording[] = [];
  /** The only recording that has key frames. */
  private lastRead: Recording | undefined;

  /** An estimate of the memory that the frames take. */
  get bytes(): number {
    return this.recordings.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Returns the whole views at a time, or else at the latest time before it that is kept. */
  viewsAt(history: HistoryKey, at: Ms): ViewUpdate | undefined {
    let best: { recording: Recording; index: number; now: Ms } | undefined;
    for (const recording of this.recordings) {
      if (at < recording.from || at > recording.until + maxOverhang) continue;
      const end = Math.min(at, recording.sharedUntil(history));
      const index = recording.indexAt(end);
      const frame = recording.frames[index];
      if (frame === undefined || at > end + maxOverhang) continue;
      const now = Math.min(end, frame.until);
      if (best === undefined || now > best.now) best = { recording, index, now };
    }
    if (best === undefined) return undefined;
    if (this.lastRead !== best.recording) this.lastRead?.dropKeyFrames();
    this.lastRead = best.recording;
    return viewsOf(best.recording.cellsAt(best.index), best.now);
  }

  /** Returns the first time from `at` on that no recording has. */
  firstMissing(history: HistoryKey, at: Ms): Ms {
    let missing = at;
    for (const recording of this.recordings) {
      if (recording.from > missing || recording.until < missing) continue;
      missing = Math.max(missing, recording.sharedUntil(history) + timeResolution);
    }
    return missing;
  }

  start(history: HistoryKey, from: Ms): Recording {
    const recording = new Recording(history, from);
    this.recordings = [...this.recordings, recording].sort((a, b) => a.from - b.from);
    return recording;
  }

  has(recording: Recording): boolean {
    return this.recordings.includes(recording);
  }

  /** Frees memory if a recording's new frame has exceeded the limit. */
  enforceLimit(growing: Recording): void {
    const { maxBytes } = this;
    if (this.recordings.length > maxRecordings) this.dropLeastUseful(growing);
    if (this.bytes <= maxBytes) return;
    while (this.bytes > 0.8 * maxBytes) {
      const { recordings } = this;
      const firstFrames = recordings.reduce((sum, { frames }) => sum + (frames[0]?.bytes ?? 0), 0);
      const hasTooMany = recordings.length > 1 && firstFrames > maxBytes / 3;
      const removed = framesToRemove(hasTooMany ? [] : recordings, maxBytes / 4);
      if (removed.size > 0) for (const recording of recordings) recording.remove(removed);
      // A single state may be larger than the limit. The observer holds as much anyway.
      else if (recordings.length === 1) return;
      else this.dropLeastUseful(growing);
    }
  }

  /** Drops the recording that has the least of the history that is being played. */
  private dropLeastUseful(growing: Recording): void {
    const [least] = this.recordings
      .filter((each) => each !== growing)
      .map((each) => ({ each, span: Math.max(0, each.sharedUntil(growing) - each.from) }))
      .sort((a, b) => a.span - b.span);
    this.recordings = this.recordings.filter((each) => each !== least?.each);
    // A paused engine may still refer to it.
    least?.each.frames.splice(0);
    least?.each.dropKeyFrames();
  }
}
