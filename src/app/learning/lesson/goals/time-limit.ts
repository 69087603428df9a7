/** Limits a wait of "Show me" in simulated time, and speeds the simulation up if the wait is long. */
import { world } from '../../../state/world.svelte.ts';

/** After this many real ms, the wait continues at `FAST_PACE`. */
const PATIENCE_MS = 20_000;
const FAST_PACE = 60;

/**
 * Returns false if the time ran out or the wait was cancelled.
 * @param wait must end when the function that it gets returns false.
 */
export async function withTimeLimit(
  ms: number,
  isCurrent: () => boolean,
  wait: (isInTime: () => boolean) => Promise<void>,
): Promise<boolean> {
  const end = world.now + ms;
  let isInTime = true;
  let isFast = false;
  const timer = setTimeout(() => {
    isFast = isCurrent() && world.playback.pace === 'explain';
    if (isFast) world.setPace(FAST_PACE);
  }, PATIENCE_MS);
  await wait(() => (isInTime &&= isCurrent() && world.now < end));
  clearTimeout(timer);
  if (isFast && isCurrent()) world.setPace('explain');
  return isInTime;
}
