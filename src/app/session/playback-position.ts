/** Works out the playback position to store, so that the next page continues from it. */
import type { Breakpoint, Playback } from '../../worker/protocol.ts';
import type { PlaybackPosition } from './session-keeper.ts';

/** A time within this many simulated ms of the end counts as the present. */
export const PRESENT_MS = 50;

interface ShownState {
  readonly playback: Playback;
  readonly now: number;
  readonly breakpoints: readonly Breakpoint[];
}

export function positionOf(
  { playback, now, breakpoints }: ShownState,
  isAutoPaused: boolean,
): PlaybackPosition {
  const { isPlaying, until, pace } = playback;
  // While playing, the page lags a little. While paused, even a small distance is deliberate.
  const isPresent = until - now <= (isPlaying ? PRESENT_MS : 1);
  // An automatic pause is not saved, so playback resumes on return.
  const isPaused = !isPlaying && !isAutoPaused;
  return { now: isPresent ? until : now, until, isPaused, pace, breakpoints };
}
