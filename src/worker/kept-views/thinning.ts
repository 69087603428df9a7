/** Chooses the frames that are missed least: large, old, and close to their neighbors. */
import { minute } from '../../kernel/index.ts';
import type { Frame, Recording } from './recording.ts';

/** A frame of this age is worth half as much as a new one. */
const halfValueAge = 10 * minute;

/** Returns frames whose removal frees at most about `bytes`. A recording keeps its first and its last. */
export function framesToRemove(recordings: readonly Recording[], bytes: number): Set<Frame> {
  const end = Math.max(...recordings.map(({ until }) => until));
  const candidates = recordings.flatMap(({ frames }) =>
    frames.slice(1, -1).map((frame, i) => {
      const [before, after] = [frames[i], frames[i + 2]] as [Frame, Frame];
      // Only what the next frame overwrites is freed.
      const saving = Math.min(frame.bytes, after.bytes);
      const gap = after.from - before.until;
      const value = gap ** 2 / saving / (halfValueAge + end - frame.until);
      return { frame, before, after, saving, value };
    }),
  );
  const removed = new Set<Frame>();
  let saved = 0;
  for (const { frame, before, after, saving } of candidates.sort((a, b) => a.value - b.value)) {
    if (saved >= bytes) break;
    saved += saving;
    // Without its neighbor, a frame is worth more. The next call weighs it again.
    if (!removed.has(before) && !removed.has(after)) removed.add(frame);
  }
  return removed;
}
