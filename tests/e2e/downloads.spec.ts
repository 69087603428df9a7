/** The offer to download a missing file. Every request goes to a server on loopback. */
import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { greeting, startDownloadServer } from '../fixtures/download-server.ts';
import {
  consoleText,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  untilFinished,
  waitUntilStored,
} from './page.ts';

const examples = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples';
const offerIn = (page: Page) => page.getByRole('region', { name: 'Missing file' });
let server: Awaited<ReturnType<typeof startDownloadServer>>;

test.beforeEach(async ({ context }) => {
  server = await startDownloadServer();
  await context.addCookies([
    { name: 'login', value: 'secret', url: examples, sameSite: 'None', secure: true },
  ]);
  await context.route(/^https:/, async (route) => {
    const url = server.localUrl(route.request().url());
    const headers = await route.request().allHeaders();
    await route.fulfill({ response: await route.fetch({ url, headers, maxRedirects: 0 }) });
  });
});
test.afterEach(() => server.close());

test('a click downloads a missing file, a dropped file stands for another, and a reload needs neither again', async ({
  page,
}, info) => {
  const offer = offerIn(page);
  await openHeld(page);
  await run(page, 'kubectl apply -f https://k8s.io/examples/greeting.yaml');
  await run(page, 'echo later');
  await expect(offer).toContainText(`${examples}/greeting.yaml`);
  expect(server.requests).toHaveLength(0);
  await offer.getByRole('button', { name: 'Download' }).click();
  await expect(page.getByText('Press Enter to run the command again')).toBeVisible();
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await expect.poll(() => consoleText(page)).toContain('configmap/greeting created');
  expect(server.requests[0].headers.cookie).toBeUndefined();
  expect(server.requests[0].headers.referer ?? '').toBe('');

  await run(page, 'curl https://jane.github.io/moved.yaml');
  await offer.getByRole('button', { name: 'Download' }).click();
  await expect(offer).toContainText('the server redirects');

  await run(page, 'kubectl apply -f https://example.org/own.yaml');
  await expect(offer).toContainText('cannot download this file');
  const file = info.outputPath('own (1).yaml');
  writeFileSync(file, greeting.replace('greeting', 'own'));
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [file], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 600, y: 200, data });
  await expect(page.getByText('own.yaml is now part of this session')).toBeVisible();
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await run(page, 'echo stored');
  await waitUntilStored(page, 'echo stored');

  await reloadHeld(page);
  await run(
    page,
    'kubectl delete -f https://example.org/own.yaml -f https://k8s.io/examples/greeting.yaml',
  );
  await expect.poll(() => consoleText(page)).toMatch(/"own" deleted[^]*"greeting" deleted/);
  await expect(offer).toHaveCount(0);
  expect(server.requests).toHaveLength(2);
});

/** Opens the page in a frame. Returns the frame, with the keyboard that the console's functions need. */
async function openInFrame(page: Page): Promise<Page> {
  await page.goto('./licences.txt');
  await page.evaluate(() => {
    document.body.innerHTML = '<iframe width="1200" height="640"></iframe>';
  });
  const element = await page.locator('iframe').elementHandle();
  const frame = Object.assign((await element!.contentFrame())!, {
    keyboard: page.keyboard,
  }) as unknown as Page;
  await openHeld(frame);
  return frame;
}

for (const [place, open] of [
  ['a lesson', (page: Page) => openLesson(page, 'your-first-manifest')],
  ['an embedded page', (page: Page) => openHeld(page, '&embed')],
  ['a frame without ?embed', openInFrame],
] as const) {
  test(`${place} offers no download`, async ({ page: tab }) => {
    const page = (await open(tab)) ?? tab;
    const loaded = tab.waitForResponse(/DownloadOffer.*\.js$/);
    await run(page, 'kubectl apply -f https://k8s.io/examples/greeting.yaml');
    await loaded;
    await run(page, 'kubectl get podz');
    await expect(page.locator('.command-note')).toContainText('podz');
    await expect(offerIn(page)).toHaveCount(0);
    expect(server.requests).toHaveLength(0);
  });
}
