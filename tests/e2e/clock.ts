/**
 * Simulated time under a test's control. After `holdClock` the simulation moves only in `advance`,
 * `advanceUntil` and `run`, whatever the wall clock does. A reload or `setSpeed` ends that.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Director, Pace, Playback } from '../../src/worker/protocol.ts';

/** The test hooks that src/app/main.ts exposes. `isHeld` is set by this file. */
declare const kubarium: {
  readonly prompts: number | undefined;
  readonly world: {
    readonly director: Director;
    readonly opened: Promise<void>;
    readonly playback: Playback;
    readonly now: number;
    readonly resets: number;
    readonly isOpening: boolean;
    readonly isAtPrompt: boolean;
  };
  isHeld?: boolean;
};

/** Real ms between two checks of a condition. */
const intervals = [20];

/** What a test knows about the page after `synchronize`. */
interface Status {
  readonly isHeld: boolean;
  readonly isAtPrompt: boolean;
  /** How many prompts the console's shell has shown; -1 if it is not known yet. */
  readonly prompts: number;
}

/** Waits until the simulation is open and the page has received its current state. */
function synchronize(page: Page): Promise<Status> {
  return page.evaluate(async () => {
    const pause = () => new Promise((resolve) => setTimeout(resolve, 10));
    while (!('kubarium' in globalThis)) await pause();
    const { world } = kubarium;
    await world.opened;
    // Until the world has caught up with kept views, `stats` has the time that was left.
    while (world.playback.isKept && world.playback.isSeeking) await pause();
    const { resets } = world;
    const { now = 0 } = await world.director.stats();
    const isBehind = (): boolean => world.now < now && world.resets === resets;
    while (world.isOpening || world.playback.isSeeking || isBehind()) await pause();
    const { isHeld = false, prompts = -1 } = kubarium;
    return { isHeld, isAtPrompt: world.isAtPrompt, prompts };
  });
}

/** Stops simulated time. Unlike Pause, it also stays stopped when the learner does something. */
export async function holdClock(page: Page): Promise<void> {
  await synchronize(page);
  await page.evaluate(async () => {
    const { director, playback } = kubarium.world;
    await director.setPace(playback.pace, 0);
    kubarium.isHeld = true;
  });
  await synchronize(page);
}

/** Lets simulated time follow the wall clock again, at this speed. */
export async function releaseClock(page: Page, pace: Pace = 'explain'): Promise<void> {
  await page.evaluate(async (speed) => {
    if (kubarium.isHeld !== true) return;
    kubarium.isHeld = false;
    await kubarium.world.director.setPace(speed, Infinity);
  }, pace);
}

const isClockHeld = (page: Page): Promise<boolean> => page.evaluate(() => kubarium.isHeld === true);

/** Runs this many simulated ms, or up to a breakpoint, and holds the clock there. */
export async function advance(page: Page, ms: number): Promise<void> {
  if (!(await isClockHeld(page))) await holdClock(page);
  await play(page, ms);
}

/** Runs this many simulated ms of a held clock. */
async function play(page: Page, ms: number): Promise<void> {
  await page.evaluate(async (allowed) => {
    const { world } = kubarium;
    while (world.playback.isKept && world.playback.isSeeking)
      await new Promise((resolve) => setTimeout(resolve, 10));
    const { resets, playback, director } = world;
    const { now = 0 } = await director.stats();
    // In this order: a breakpoint that is hit between the two calls must not be resumed.
    await director.play();
    await director.setPace(playback.pace, allowed);
    const isStopped = (): boolean =>
      (world.playback !== playback || world.now > now) && !!world.playback.stoppedBy;
    while (world.now < now + allowed - 0.001 && world.resets === resets && !isStopped()) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    // The page lays that state out in a timer, and draws it in the frame after that.
    await new Promise((resolve) => setTimeout(resolve));
    if (!document.hidden) await new Promise(requestAnimationFrame);
  }, ms);
}

interface AdvanceOptions {
  /** Simulated ms between two checks. By default 250 at first, growing to 5,000. */
  readonly step?: number;
  /** Simulated ms after which the clock stays where it is; 10 minutes by default. */
  readonly limit?: number;
}

/**
 * Advances simulated time until a locator matches something, or a function returns true, and holds
 * the clock there. The function must not wait: `async () => (await pods.count()) === 3`.
 */
export async function advanceUntil(
  page: Page,
  condition: Locator | (() => Promise<boolean>),
  options: AdvanceOptions = {},
): Promise<void> {
  const isMet =
    typeof condition === 'function' ? condition : async () => (await condition.count()) > 0;
  if (!(await isClockHeld(page))) await holdClock(page);
  if (await isMet()) return;
  await playUntil(page, isMet, `advancing simulated time until ${String(condition)}`, options);
}

/** Plays a held clock in steps, and checks a condition after each. */
async function playUntil(
  page: Page,
  isMet: () => Promise<boolean>,
  message: string,
  { step, limit = 600_000 }: AdvanceOptions = {},
): Promise<void> {
  let passed = 0;
  const check = async (): Promise<boolean> => {
    const ms = Math.min(step ?? Math.min(5_000, 250 + Math.round(passed / 4)), limit - passed);
    if (ms > 0) await play(page, ms);
    passed += ms;
    return await isMet();
  };
  await expect.poll(check, { message, intervals, timeout: 120_000 }).toBe(true);
}

/** Waits until the shell is at its prompt and has shown at least `count`. Returns how many. */
export async function waitForPrompts(page: Page, count: number): Promise<number> {
  let status = await synchronize(page);
  const isMet = (): boolean => status.isAtPrompt && status.prompts >= count;
  const isAtPrompt = async (): Promise<boolean> => {
    status = await synchronize(page);
    return isMet();
  };
  const message = 'waiting for the prompt (use startCommand for a command that keeps running)';
  if (isMet()) return status.prompts;
  if (status.isHeld) await playUntil(page, isAtPrompt, message);
  else await expect.poll(isAtPrompt, { message, intervals }).toBe(true);
  return status.prompts;
}
