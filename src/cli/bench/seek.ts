/** Measures clicks and a drag on the page's timeline after a long session, and the page's memory. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright';
import type { Director, Playback } from '../../worker/protocol.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median, repeat, withBaselineRows } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { liveBytes } from './page-memory.ts';
import { openStoredSession } from './reopen.ts';
import { workSession } from './work-session.ts';

/** The page's state after a painted frame. */
interface PaintedFrame {
  /** Real ms since the mouse button was pressed. */
  readonly ms: number;
  readonly now: number;
  readonly isSeeking: boolean;
  /** The console's visible text, and the Pods that are drawn. */
  readonly content: string;
}

/** The hooks of app/main.ts. `frames` is set by this file. */
declare const kubarium: {
  readonly world: {
    readonly now: number;
    readonly playback: Playback;
    readonly director: Director;
  };
  frames: PaintedFrame[];
};

/** The clicked points, as shares of the timeline's width. */
const clickedShares = [0.93, 0.85, 0.77, 0.52, 0.41];
/** Real ms: the stay at each point, and the drag across the timeline. */
const dwellMs = 1_500;
const dragMs = 4_000;
/** Real ms for each minute of the session, in which the idle page builds its checkpoints. */
const idleMsPerMinute = 700;
const shownName = 'click until shown';

export async function measureSeek(options: BenchOptions): Promise<readonly Measurement[]> {
  const ours = await measureCheckout('.', options);
  const theirs = options.baseline ? await measureCheckout(options.baseline, options) : [];
  const rows = ours.flatMap((row) =>
    withBaselineRows([row], theirs, row.name === shownName ? '<= 0.1' : undefined),
  );
  const [own, other] = [ours, theirs].map((all) => all.find(({ unit }) => unit === 'MB'));
  if (own && other) rows.push(measurement('memory, added', own.value - other.value, 'MB', '<= 50'));
  return rows.map((row) => ({ ...row, name: `seek in ${options.minutes} min: ${row.name}` }));
}

function measureCheckout(
  root: string,
  { minutes, runs }: BenchOptions,
): Promise<readonly Measurement[]> {
  return measureBuiltPage(`${root}/dist`, async (browser, url) => {
    const samples = await repeat(runs, async () => {
      const viewport = { width: 1440, height: 900 };
      const page = await browser.newPage({ serviceWorkers: 'block', viewport });
      page.setDefaultTimeout(600_000);
      await openStoredSession(page, url, workSession(minutes));
      await page.locator('[data-open=true]').waitFor({ state: 'attached' });
      await page.evaluate(() => kubarium.world.director.pause());
      await sleep(dwellMs + minutes * idleMsPerMinute);
      const bytes = await liveBytes(browser);
      const clicks: ClickWaits[] = [];
      for (const share of clickedShares) clicks.push(await click(page, share));
      const frames = await drag(page);
      await page.close();
      return { bytes, clicks, frames };
    });
    const waits = samples.flatMap(({ clicks }) => clicks);
    const shown = waits.map(({ shownMs }) => shownMs);
    const rate = (field: keyof PaintedFrame): number =>
      median(samples.map(({ frames }) => changesPerSecond(frames, field)));
    return [
      measurement(shownName, median(shown), 'ms'),
      measurement(`${shownName}, slowest`, Math.max(...shown), 'ms'),
      measurement('click until caught up', median(waits.map(({ caughtUpMs }) => caughtUpMs)), 'ms'),
      measurement('drag, new pictures', rate('now'), 'per s', '>= 30'),
      measurement('drag, other Pods or console text', rate('content'), 'per s'),
      measurement('memory with workers', median(samples.map(({ bytes }) => bytes / 1e6)), 'MB'),
    ];
  });
}

async function trackPoints(page: Page): Promise<(share: number) => [x: number, y: number]> {
  const box = await page.locator('.timeline [role=slider]').boundingBox();
  if (box === null) throw new Error('the timeline is not visible');
  return (share) => [box.x + box.width * share, box.y + box.height / 2];
}

interface ClickWaits {
  /** Until the console and the picture are as they stay once the world has caught up. */
  readonly shownMs: number;
  readonly caughtUpMs: number;
}

async function click(page: Page, share: number): Promise<ClickWaits> {
  const pointAt = await trackPoints(page);
  const before = await page.evaluate(() => kubarium.world.now);
  await page.evaluate(recordFrames);
  await page.mouse.click(...pointAt(share));
  await page.waitForFunction(
    (left) => kubarium.world.now !== left && !kubarium.world.playback.isSeeking,
    before,
    { polling: 100 },
  );
  await sleep(dwellMs);
  const frames = (await page.evaluate(takeFrames)).filter(({ now }) => now !== before);
  return {
    shownMs: frames.find(({ content }) => content === frames.at(-1)?.content)?.ms ?? NaN,
    caughtUpMs: frames.find(({ isSeeking }) => !isSeeking)?.ms ?? NaN,
  };
}

async function drag(page: Page): Promise<readonly PaintedFrame[]> {
  const pointAt = await trackPoints(page);
  await page.evaluate(recordFrames);
  await page.mouse.move(...pointAt(0.95));
  await page.mouse.down();
  const start = performance.now();
  // A real mouse does not wait for the page either.
  const moves: Promise<void>[] = [];
  for (let ms = 0; ms < dragMs; ms = performance.now() - start) {
    moves.push(page.mouse.move(...pointAt(0.95 - (0.9 * ms) / dragMs)));
    await sleep(15);
  }
  await Promise.all(moves);
  return (await page.evaluate(takeFrames)).filter(({ ms }) => ms <= dragMs);
}

function changesPerSecond(frames: readonly PaintedFrame[], field: keyof PaintedFrame): number {
  const changed = frames.slice(1).filter((frame, i) => frame[field] !== frames[i]?.[field]);
  return (changed.length * 1_000) / dragMs;
}

/** Runs on the page. Records each frame from the next press of the mouse button until `takeFrames`. */
function recordFrames(): void {
  const frames: PaintedFrame[] = (kubarium.frames = []);
  const painted = new MessageChannel();
  let pressedAt = 0;
  const onFrame = (): void => {
    if (kubarium.frames !== frames) return;
    const { now, playback } = kubarium.world;
    painted.port2.postMessage({ now, isSeeking: playback.isSeeking });
    requestAnimationFrame(onFrame);
  };
  painted.port1.onmessage = ({ data }) => {
    const pods = [...document.querySelectorAll<SVGElement>('.stage .pod')];
    const keys = pods.map(({ dataset }) => dataset['key'] ?? '').toSorted();
    const content = `${document.querySelector('.xterm-rows')?.textContent}${keys.join()}`;
    const state = data as Pick<PaintedFrame, 'now' | 'isSeeking'>;
    frames.push({ ...state, ms: performance.now() - pressedAt, content });
  };
  const start = ({ timeStamp }: Event): void => {
    pressedAt = timeStamp;
    requestAnimationFrame(onFrame);
  };
  addEventListener('pointerdown', start, { capture: true, once: true });
}

/** Runs on the page. */
function takeFrames(): readonly PaintedFrame[] {
  const { frames } = kubarium;
  kubarium.frames = [];
  return frames;
}
