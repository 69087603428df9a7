/** The page with its clock held, driven through its test hooks and not through its markup. */
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Page, Request, ViewportSize } from '@playwright/test';
import type {
  BrowserView,
  Director,
  Input,
  LessonMove,
  LessonView,
  Playback,
} from '../../src/worker/protocol.ts';

/** The test hooks that src/app/main.ts exposes. */
declare const kubarium: {
  readonly prompts: number | undefined;
  readonly world: {
    readonly director: Director;
    readonly opened: Promise<void>;
    readonly playback: Playback;
    readonly now: number;
    readonly isOpening: boolean;
    readonly isAtPrompt: boolean;
    readonly lesson: LessonView | undefined;
    readonly browser: BrowserView | undefined;
    readonly crash: unknown;
    browserOpenings: number;
    openLesson(id: string, isAnew: boolean): Promise<void>;
    act(input: Input): Promise<void>;
    move(move: LessonMove): Promise<void>;
  };
};

export interface PageStatus {
  readonly lesson?: LessonView | undefined;
  readonly browser?: BrowserView | undefined;
  /** How many prompts the shell has shown. Undefined while a command runs. */
  readonly prompts?: number | undefined;
}

/** Real ms without a download before a screenshot. Diagrams and the editor refresh in that time. */
const settleMs = 350;
/** Real ms after loading within which the page's script must have run. */
const startMs = 10_000;

export class HeldPage {
  /** The page's state after the last `advance`. */
  status: PageStatus = {};
  readonly page: Page;
  readonly devTools: CDPSession;
  private downloads = 0;
  private settledDownloads = 0;

  private constructor(page: Page, devTools: CDPSession) {
    this.page = page;
    this.devTools = devTools;
    // A class's pages poll their server all the time, so requests for data do not count.
    const count = (request: Request): void => {
      if (request.resourceType() !== 'fetch') this.downloads += 1;
    };
    page.context().on('request', count).on('requestfinished', count);
  }

  static async create(
    browser: Browser,
    viewport: ViewportSize,
    onError: (message: string) => void,
  ): Promise<HeldPage> {
    const page = await browser.newPage({
      viewport,
      locale: 'en-US',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    // The caller limits the time.
    page.setDefaultTimeout(0);
    page.on('pageerror', ({ message }) => onError(`page error: ${message}`));
    page.on('console', (message) => {
      if (message.type() === 'error') onError(`page error: ${message.text()}`);
    });
    return new HeldPage(page, await page.context().newCDPSession(page));
  }

  /** Loads the page, and holds the clock before a session opens, so that no time has passed in it. */
  async openHeld(url: URL): Promise<void> {
    await this.page.addInitScript(() => {
      function onAssigned<Value>(owner: object, key: string, use: (value: Value) => void): void {
        const set = (value: Value): void => {
          Object.defineProperty(owner, key, { value, writable: true });
          use(value);
        };
        Object.defineProperty(owner, key, { configurable: true, set });
      }
      onAssigned(globalThis, 'kubarium', ({ world }: typeof kubarium) =>
        onAssigned(world, 'director', (director: Director) => void director.setPace(1, 0)),
      );
    });
    await this.page.goto(url.href);
    await this.page.evaluate(() => kubarium.world.opened);
    await this.advance(0);
    await this.waitUntilDrawn();
  }

  /** Starts a lesson from its beginning. Only the first call loads the page. */
  async openLesson(url: URL, id: string): Promise<void> {
    const { page } = this;
    if (page.url() === 'about:blank') {
      await page.goto(new URL(`#lesson=${id}`, url).href);
      await page.waitForFunction(() => 'kubarium' in globalThis, null, { timeout: startMs });
    } else await page.evaluate((lesson) => kubarium.world.openLesson(lesson, true), id);
    await page.evaluate(async () => {
      await kubarium.world.opened;
      // A cue of the previous lesson may have changed the speed.
      await kubarium.world.director.setPace('explain', 0);
    });
    await this.advanceUntil(
      'the lesson to begin',
      ({ lesson }) => lesson?.id === id && lesson.step !== undefined,
    );
  }

  /** Enters an input. Opening an address also shows the browser. */
  act(input: Input): Promise<void> {
    return this.page.evaluate((entered) => {
      if (entered.type === 'visit') kubarium.world.browserOpenings += 1;
      return kubarium.world.act(entered);
    }, input);
  }

  move(move: Exclude<LessonMove, { do: 'restore' }>): Promise<void> {
    return this.page.evaluate((made) => kubarium.world.move(made), move);
  }

  readFile(path: string): Promise<string | undefined> {
    return this.page.evaluate((file) => kubarium.world.director.readFile(file), path);
  }

  /** Plays this many simulated ms, also past a cue that pauses. */
  async advance(ms: number): Promise<void> {
    this.status = await this.page.evaluate(async (allowance) => {
      const { world } = kubarium;
      const { director } = world;
      const { now = 0 } = await director.stats();
      await director.setPace(world.playback.pace, allowance);
      while (world.isOpening || world.playback.isSeeking || world.now < now + allowance - 0.001) {
        if (world.crash) throw new Error(`crashed: ${JSON.stringify(world.crash).slice(0, 200)}`);
        if (!world.playback.isPlaying) await director.play();
        await new Promise(requestAnimationFrame);
      }
      const { lesson, browser, isAtPrompt } = world;
      return { lesson, browser, prompts: isAtPrompt ? (kubarium.prompts ?? 0) : undefined };
    }, ms);
  }

  /** Plays in growing intervals until a condition is true. Throws after `limitMs` of simulated time. */
  async advanceUntil(
    what: string,
    isMet: (status: PageStatus) => boolean,
    limitMs = 600_000,
  ): Promise<void> {
    for (let passed = 0; !isMet(this.status);) {
      if (passed >= limitMs) throw new Error(`waited ${limitMs / 1_000} simulated s for ${what}`);
      const ms = Math.min(15_000, 1_000 + Math.round(passed / 2));
      await this.advance(ms);
      passed += ms;
    }
  }

  /** Waits until the editor is drawn, unless the layout hides it. It loads slowly the first time. */
  async waitForEditor(): Promise<void> {
    await this.page.locator('.sheet[data-ready=false]').first().waitFor({ state: 'hidden' });
  }

  /** Waits for the director's answers, for the next draw, and for the code that it loads. */
  async waitUntilDrawn(): Promise<void> {
    await this.page.evaluate(async () => {
      await new Promise(requestAnimationFrame);
      await kubarium.world.director.stats();
      await new Promise(requestAnimationFrame);
    });
    if (this.settledDownloads === this.downloads) return;
    await this.waitForDownloads();
    await this.waitUntilDrawn();
  }

  /** Waits until the page and the windows that it opened have stopped loading code and fonts. */
  async waitForDownloads(): Promise<void> {
    do {
      this.settledDownloads = this.downloads;
      await sleep(settleMs);
      await this.page.evaluate(async () => void (await document.fonts.ready));
    } while (this.settledDownloads !== this.downloads);
  }

  async screenshot(path: string): Promise<void> {
    await this.waitForDownloads();
    writeFileSync(path, await this.capture());
  }

  /** Returns the page as it is now, as a PNG file. */
  async capture(): Promise<Buffer> {
    const { data } = await this.devTools.send('Page.captureScreenshot', { optimizeForSpeed: true });
    return Buffer.from(data, 'base64');
  }

  close(): Promise<void> {
    return this.page.close();
  }
}
