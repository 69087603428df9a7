/** The chaos test's only access to the page's test hooks, besides the clock. */
import type { BrowserContext, Page } from '@playwright/test';
import type { Director, LessonView, Playback, SessionFile } from '../../../src/worker/protocol.ts';

interface World {
  readonly now: number;
  readonly playback: Playback;
  readonly lesson: LessonView | undefined;
  readonly lessonId: string | undefined;
  readonly isAtPrompt: boolean;
}

declare const kubarium: { readonly world: World & { readonly director?: Director } };

export interface WorldState extends World {
  readonly session: SessionFile;
}

/** Returns the page's state once the worker has answered. */
export async function readWorld(page: Page): Promise<WorldState> {
  // Playwright transfers one string much faster than an object.
  const json = await page.evaluate(async () => {
    const session = await kubarium.world.director?.export(true);
    const { now, playback, lesson, lessonId, isAtPrompt } = kubarium.world;
    return JSON.stringify({ session, now, playback, lesson, lessonId, isAtPrompt });
  });
  return JSON.parse(json);
}

/** Returns the key under which the open session is stored. */
export const readSessionKey = (page: Page): Promise<string | null> =>
  page.evaluate<string | null>('kubarium.world.sessions.key()');

/** Waits until the worker has answered and the page has drawn a frame. */
export const waitForTurn = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await kubarium.world.director?.stats();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 50)));
  });

/** Stops the clock before a session opens, so that its times do not depend on the computer. */
export async function holdClockFromStart(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const timer = setInterval(() => {
      if (!('kubarium' in globalThis) || !kubarium.world.director) return;
      clearInterval(timer);
      void kubarium.world.director.setPace(kubarium.world.playback.pace, 0);
    });
  });
}
