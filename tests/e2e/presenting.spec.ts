/** Presenting to a class, and embedding in other pages. */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, openLesson } from './page.ts';

test("a presenter's remote steps a demo forwards and back in the projector window", async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'one-goes-one-comes');
  const onward = page.locator('.foot .big');
  await expect(onward).toContainText('Run');
  await expect(page.locator('.reader .notes')).toContainText('Who started these three Pods?');
  const opened = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Open a window for the class' }).click();
  const projector = await opened;
  const projectorErrors = collectErrors(projector);
  const caption = projector.locator('.caption');
  await expect(caption).toContainText('a website that stays available');
  // The remote's keys go to the window that has the focus.
  await projector.bringToFront();
  await projector.keyboard.press('PageDown');
  await advanceUntil(
    page,
    projector.locator('.typed', { hasText: 'kubectl create deployment web' }),
    { step: 50 },
  );
  await advanceUntil(page, caption.filter({ hasText: 'We only described the state' }));
  await projector.reload();
  await expect(caption).toContainText('We only described the state');
  const pods = projector.locator('.subject-picture .frame-pod');
  await expect(pods).toHaveCount(3);
  await page.getByRole('button', { name: 'Play again' }).click();
  await page.getByRole('button', { name: 'Show number 1' }).click();
  await expect(pods.first()).toHaveClass(/is-missing/);
  await projector.keyboard.press('PageUp');
  await expect(pods).toHaveCount(0);
  await expect(onward).toContainText('Run');
  await expect(projector.locator('body')).not.toContainText('Who started');
  expect([...errors, ...projectorErrors]).toEqual([]);
});

test('the class sees an answer beside its question, and a container large and without an empty chart @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openLesson(page, 'one-goes-one-comes');
  const opened = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Open a window for the class' }).click();
  const projector = await opened;
  await projector.setViewportSize({ width: 1280, height: 720 });
  const caption = projector.locator('.caption');
  const options = caption.locator('.question li');
  /** Presses the big button until it has another label. A press right after another is ignored. */
  async function press(label: string, next: string): Promise<void> {
    const button = (text: string) => page.locator('.foot .big', { hasText: text });
    await advanceUntil(
      page,
      async () => {
        if ((await button(label).count()) > 0) await page.keyboard.press('PageDown');
        return (await button(label).count()) === 0;
      },
      { step: 50 },
    );
    await advanceUntil(page, button(next), { step: 500 });
  }
  await press('Run', 'Next');
  await press('Next', 'Run');
  await expect(options).toHaveCount(3);
  await expect(caption.locator('.true')).toHaveCount(0);

  await press('Run', 'Next');
  await expect(caption.locator('.explanation')).toContainText('only one Pod?');
  await expect(caption.locator('.question')).toContainText('ten seconds after the deletion?');
  await expect(options).toHaveText([/one of them is new/]);
  await expect(caption.locator('.question + .explanation')).toBeVisible();
  await expect(projector.locator('.traffic')).toContainText('Requests/s');
  await expect(projector.locator('.traffic')).not.toContainText('Latency');

  await press('Next', 'Run');
  await press('Run', 'Next');
  const texts = '.subject-picture text';
  await expect(projector.locator(texts, { hasText: /^container$/ }).first()).toBeVisible();
  await expect(projector.locator(texts, { hasText: '0 → 1' })).toBeVisible();
  await expect(projector.locator(texts)).toHaveText(await page.locator(texts).allTextContents());
  const scale = await projector
    .locator('.subject-picture > g')
    .evaluate((group: SVGGElement) => group.getScreenCTM()?.a);
  expect(scale).toBeGreaterThan(1.25);
});

test("a demo's handout has each step's picture, and only the solution shows an outcome", async ({
  page,
  context,
}) => {
  await page.goto('/?lang=en#demos');
  const opened = context.waitForEvent('page');
  await page
    .locator('#catalogue-demos')
    .getByRole('link', { name: /^Handout: Self-healing/ })
    .click();
  const handout = await opened;
  const errors = collectErrors(handout);
  await expect(handout.getByRole('button', { name: 'Print' })).toBeEnabled({ timeout: 200_000 });
  const steps = handout.locator('.solution .steps > li');
  await expect(steps).toHaveCount(5);
  await expect(steps.filter({ has: handout.locator('.subject-picture') })).toHaveCount(5);
  await expect(steps.nth(2).locator('.subject-picture')).toContainText('0 → 1');
  await expect(steps.nth(2)).toHaveCSS('break-inside', 'avoid');
  await handout.getByRole('checkbox').uncheck();
  await expect(handout.locator('.subject-picture')).toHaveCount(1);
  await expect(handout.locator('article')).not.toContainText('0 → 1');
  expect(errors).toEqual([]);
});

/** Makes storage throw, as browsers do in third-party frames when cookies are blocked. */
function refuseStorage(): void {
  const refuse = {
    get: () => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    },
  };
  if (window === window.top) return;
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
    Object.defineProperty(window, name, refuse);
  }
  navigator.locks.request = () => Promise.reject(new DOMException('denied', 'SecurityError'));
}

test("the guide's example embeds a lesson in another page and controls it with messages", async ({
  page,
  baseURL,
}) => {
  const own = baseURL ?? '';
  const guide = readFileSync('docs/teaching.md', 'utf8');
  const example = /```html\n(<button[^]*?)```/.exec(guide)?.[1] ?? '';
  const body = example
    .replaceAll('https://school.example/kubarium', own)
    .replaceAll('https://school.example', own);
  const wiki = createServer((_, out) => out.setHeader('content-type', 'text/html').end(body));
  await new Promise<void>((listening) => wiki.listen(0, 'localhost', listening));
  const errors = collectErrors(page);
  await page.addInitScript(refuseStorage);
  await page.goto(`http://localhost:${(wiki.address() as AddressInfo).port}/`);
  const progress = page.locator('#progress');
  await expect(progress).toHaveText(/^0 of \d steps$/);
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');

  await page.getByRole('button', { name: 'Which Pods are there?' }).click();
  const frame = page.frameLocator('#kubarium');
  await expect(frame.locator('.xterm-accessibility-tree')).toContainText('No resources found');
  const answers = await page.evaluate(
    async (messages) => {
      const { contentWindow } = document.querySelector('iframe') as HTMLIFrameElement;
      return await new Promise<string[]>((resolve) => {
        const all: string[] = [];
        addEventListener('message', ({ data: { kubarium, id, why } }) => {
          if (id !== undefined) all.push(`${id} ${kubarium}: ${why}`);
          if (all.length === messages.length) resolve(all.toSorted());
        });
        contentWindow?.postMessage('hello', '*');
        for (const [id, message] of messages.entries())
          contentWindow?.postMessage({ ...message, id }, '*');
      });
    },
    [
      { kubarium: 'fly' },
      { kubarium: 'open', lesson: '../../x' },
      { kubarium: 'look', language: 'zh' },
      { kubarium: 'run', command: 'kubectl run web --image=nginx' },
    ],
  );
  expect(answers).toEqual([
    '0 refused: there is no "fly": there are open, run, look, state and result',
    '1 refused: there is no lesson "../../x"',
    '2 done: undefined',
    '3 done: undefined',
  ]);
  await expect(progress).toHaveText(/^1 of \d steps$/);
  await expect(frame.locator('html')).toHaveAttribute('lang', /^zh/);
  // An embedded lesson shows no warning about missing storage.
  await expect(frame.locator('.notice')).toHaveCount(0);

  const refusal = await page.evaluate(
    (address) =>
      new Promise((resolve) => {
        addEventListener('message', ({ data }) => data.kubarium === 'refused' && resolve(data.why));
        document.querySelector('iframe')?.setAttribute('src', address);
      }),
    `${own}/?embed=${page.url()}#lesson=no-such`,
  );
  expect(refusal).toBe('there is no lesson "no-such"');
  expect(errors).toEqual([]);
  wiki.close();
});
