/** Measures how soon after a reload each pane is readable, typing shows, and the world is open. */
import type { Browser, Page } from 'playwright';
import type { SessionFile } from '../../session/session-file.ts';
import type { Director } from '../../worker/protocol.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median, repeat, withBaselineRows } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { openStoredSession, waitForSavedState } from './reopen.ts';
import { workSession } from './work-session.ts';

declare const kubarium: { readonly world: { readonly director: Director } };
/** The real ms from the start of the reload until each part was on the page. */
declare const shownAt: Record<string, number>;

const timeoutMs = 600_000;
const lesson = 'what-is-kubernetes';
const letter = 'ø';
const file = { type: 'file', path: 'nginx-deployment.yaml', text: 'kind: Deployment\n' } as const;

/** A selector and a text for each part. They also fit commit 63f09cf5. */
type Parts = Readonly<Record<string, readonly [selector: string, text: string]>>;
const commonParts: Parts = {
  picture: [':is(.stage, .close-up) svg text', 'worker-1'],
  console: ['.xterm-rows', 'learner@'],
  typing: ['.xterm-rows', letter],
  open: ['[data-open=true]', ''],
};
const partsOf = {
  sandbox: { editor: ['.view-lines, .sheets > textarea', 'Deployment'], ...commonParts },
  // The lesson's first step offers no editor.
  lesson: { task: ['.goals li', ''], ...commonParts },
} as const;

export async function measureReload(options: BenchOptions): Promise<readonly Measurement[]> {
  const rows: Measurement[] = [];
  for (const place of ['sandbox', 'lesson'] as const) {
    const measure = (root: string): Promise<readonly Measurement[]> =>
      measureBuiltPage(`${root}/dist`, (browser, url) => measureIn(browser, url, place, options));
    const ours = await measure('.');
    const baseline = options.baseline === undefined ? [] : await measure(options.baseline);
    rows.push(...withBaselineRows(ours, baseline));
    // The last row is the time until the world is open.
    const usable = Math.max(...ours.slice(0, -1).map(({ value }) => value));
    const ratio = usable / (baseline.at(-1)?.value ?? NaN);
    if (ratio > 0)
      rows.push(measurement(`reload ${place}: last part / baseline open`, ratio, '', '<= 0.2'));
  }
  return rows;
}

async function measureIn(
  browser: Browser,
  url: string,
  place: keyof typeof partsOf,
  { minutes, runs }: BenchOptions,
): Promise<readonly Measurement[]> {
  const work = workSession(minutes);
  const start = place === 'lesson' ? await startLesson(browser, url) : undefined;
  const page = await newPage(browser);
  await openStoredSession(page, url, withWork(work, start));
  await waitForSavedState(page);
  const parts: Parts = partsOf[place];
  if ('editor' in parts) await showEditor(page);
  await page.addInitScript(watchParts, parts);
  const samples = await repeat(runs, () => reload(page, Object.keys(parts)));
  return Object.keys(parts).map((part) => {
    const ms = median(samples.map((sample) => sample[part] ?? NaN));
    return measurement(`reload ${place}: ${part}`, ms / 1_000, 's');
  });
}

async function newPage(browser: Browser): Promise<Page> {
  const viewport = { width: 1440, height: 900 };
  const page = await browser.newPage({ serviceWorkers: 'block', viewport });
  page.setDefaultTimeout(timeoutMs);
  return page;
}

/** Returns a session at the lesson's first step. */
async function startLesson(browser: Browser, url: string): Promise<SessionFile> {
  const page = await newPage(browser);
  await page.goto(`${url}?lang=en#lesson=${lesson}`);
  await page.locator('[data-open=true]').waitFor({ state: 'attached' });
  const json = await page.evaluate(async () =>
    JSON.stringify(await kubarium.world.director.export()),
  );
  await page.close();
  const { record: _record, at: _at, ...session } = JSON.parse(json) as SessionFile;
  return session;
}

/** Returns a session in which the editor's file is saved and the work is done. */
function withWork(work: SessionFile, start: SessionFile | undefined): SessionFile {
  const from = (work.inputs[0]?.at ?? 0) - 1_000;
  const shift = Math.max(0, (start?.until ?? 0) - from);
  const added = [{ at: from, input: file }, ...work.inputs].map((each) => ({
    ...each,
    at: each.at + shift,
  }));
  return {
    ...(start ?? work),
    inputs: [...(start?.inputs ?? []), ...added],
    until: work.until + shift,
  };
}

/** Opens the editor, unless the page has opened it itself. */
async function showEditor(page: Page): Promise<void> {
  if (await page.locator('[data-pane=editor]').isHidden())
    await page.locator('#toggle-editor, #tab-editor').dispatchEvent('click');
  await page.locator('.view-lines', { hasText: 'Deployment' }).waitFor();
}

async function reload(page: Page, parts: readonly string[]): Promise<Record<string, number>> {
  const waitFor = (part: string) =>
    page.waitForFunction((name) => name in shownAt, part, { polling: 20 });
  // The session is saved, and the computer comes to rest.
  await page.waitForTimeout(3_000);
  await page.reload({ waitUntil: 'commit' });
  await waitFor('console');
  await page.keyboard.insertText(letter);
  await waitFor('typing');
  await page.keyboard.press('Backspace');
  if (parts.includes('editor')) await showEditor(page);
  for (const part of parts) await waitFor(part);
  return page.evaluate(() => shownAt);
}

/** Runs on the page. Looks for the parts in each frame. */
function watchParts(parts: Parts): void {
  const times: Record<string, number> = {};
  Object.assign(globalThis, { shownAt: times });
  const check = (): void => {
    const missing = Object.entries(parts).filter(([part]) => !(part in times));
    for (const [part, [selector, text]] of missing) {
      const texts = [...document.querySelectorAll(selector)].map((each) =>
        each instanceof HTMLTextAreaElement ? each.value : each.textContent,
      );
      if (texts.some((each) => each.includes(text))) times[part] = performance.now();
    }
    if (missing.length > 0) requestAnimationFrame(check);
  };
  check();
}
