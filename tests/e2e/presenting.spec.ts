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
