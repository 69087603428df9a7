/** Measures how long the page takes to reopen the session that it stored after an hour of work. */
import { performance } from 'node:perf_hooks';
import type { Page } from 'playwright';
import type { SessionFile } from '../../session/session-file.ts';
import { defaultWorld } from '../../lib/kubernetes/world-name.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { mainTerminal } from '../../world/inputs/input-handler.ts';
import { measureBuiltPage } from './chromium.ts';
import { hourCommands, pauseSeconds } from './hour-script.ts';
import { type Measurement, median } from './measure.ts';

/** The key under which the session is stored (app/session/store.ts). */
const tab = 'tab/bench';
const openAt = 120_000;
const timeoutMs = 600_000;

export interface ReopenOptions {
  /** The length of the session, in simulated minutes. */
  readonly minutes?: number;
  readonly reloads?: number;
}

/**
 * Returns the median time from a reload until the session is open. Returns nothing without a built
 * page or Chromium.
 * @param root the folder of a built checkout, which may be an earlier release.
 */
export function measureReopening(
  root: string,
  { minutes = 60, reloads = 3 }: ReopenOptions = {},
): Promise<readonly Measurement[]> {
  return measureBuiltPage(`${root}/dist`, async (browser, url) => {
    const context = await browser.newContext({ serviceWorkers: 'block' });
    context.setDefaultTimeout(timeoutMs);
    const page = await context.newPage();
    // The page plays the session once, and stores it with its own saved state.
    await openStoredSession(page, url, typedSession(minutes));
    await waitForSavedState(page);
    const times: number[] = [];
    for (let i = 0; i < reloads; i += 1) times.push(await reloadMs(page));
    const name = `reopen ${minutes} min on the page`;
    return [{ name, value: median(times) / 1_000, unit: 's', bareSteps: 0 }];
  });
}

/** Loads the page with a session, as if this tab had stored it. */
export async function openStoredSession(
  page: Page,
  url: string,
  session: SessionFile,
): Promise<void> {
  // Any file of this origin gives access to its storage.
  await page.goto(`${url}sw.js`);
  await page.evaluate(store, { tab, session: session as unknown });
  await page.goto(`${url}?lang=en`);
}

/** Waits until the page has replayed that session and stored it again. */
export async function waitForSavedState(page: Page): Promise<void> {
  while (!(await page.evaluate(hasSavedState, tab))) await page.waitForTimeout(500);
}

/** Returns a session in which the commands are typed into the console. */
function typedSession(minutes: number): SessionFile {
  const inputs = hourCommands(minutes).map((text, i) => ({
    at: openAt + (i + 1) * pauseSeconds * 1_000,
    input: { type: 'line', terminal: mainTerminal, text } as const,
  }));
  const until = openAt + (inputs.length + 1) * pauseSeconds * 1_000;
  const format = { format: 'kubarium-session', version: 1 } as const;
  return { ...format, world: defaultWorld, seed: 1, epoch: defaultEpoch, inputs, until };
}

async function reloadMs(page: Page): Promise<number> {
  const start = performance.now();
  await page.reload({ waitUntil: 'commit' });
  await page.locator('[data-open=true]').waitFor({ state: 'attached' });
  return performance.now() - start;
}

/** Runs on the page. Stores a session as this tab's. */
function store({ tab: key, session }: { tab: string; session: unknown }): Promise<unknown> {
  sessionStorage.setItem('kubarium.tab', key);
  const opening = indexedDB.open('kubarium', 1);
  return new Promise((resolve) => {
    opening.onupgradeneeded = () => {
      opening.result.createObjectStore('sessions').put({ savedAt: Date.now(), session }, key);
      opening.result.createObjectStore('drafts');
    };
    opening.onsuccess = () => resolve(opening.result.close());
  });
}

/** Runs on the page. Returns whether the stored session has a saved state. */
function hasSavedState(key: string): Promise<boolean> {
  const opening = indexedDB.open('kubarium', 1);
  return new Promise((resolve) => {
    opening.onsuccess = () => {
      const reading = opening.result.transaction('sessions').objectStore('sessions').get(key);
      reading.onsuccess = () => {
        opening.result.close();
        resolve((reading.result as { session: SessionFile }).session.record !== undefined);
      };
    };
  });
}
