import type { TerminalFeed } from '../../state/terminal-feed.svelte.ts';
import { world } from '../../state/world.svelte.ts';

/** In this many simulated ms, a command has opened its redirections and done what takes no time. */
const START_MS = 100;

/**
 * Waits until the next command in a terminal has ended, or has run for a moment.
 * @returns false if a seek or another session comes first.
 */
export function waitForCommandStart(feed: TerminalFeed): Promise<boolean> {
  const { resets } = world;
  const { prompts } = feed.whole;
  let startedAt = Infinity;
  return new Promise((resolve) => {
    const stop = world.updates.add(() => {
      if (!feed.isAtPrompt) startedAt = Math.min(startedAt, world.now);
      const isSameHistory = resets === world.resets;
      const hasEnded = feed.isAtPrompt && feed.whole.prompts !== prompts;
      if (isSameHistory && !hasEnded && world.now <= startedAt + START_MS) return;
      stop();
      resolve(isSameHistory);
    });
  });
}
