/** The simulated Node.js in the built page: its downloads, its history and its confinement. */
import { expect, type Page, test } from '@playwright/test';
import { CSP } from '../../build/csp.ts';
import {
  consoleText,
  holdClock,
  openHeld,
  releaseClock,
  reloadHeld,
  run,
  startCommand,
  waitUntilStored,
} from './page.ts';
import { expectSameNodePods, unusualTimeZone } from './same-history.ts';

test.use({ timezoneId: unusualTimeZone });

const assets = '**/assets/node-{engine,api,packages}-*';
const dialogOf = (page: Page) => page.getByRole('dialog', { name: 'The simulation stopped' });
const expectOutput = (page: Page, text: string | RegExp) =>
  expect.poll(() => consoleText(page)).toMatch(text);

test("a shared link's code reaches only the simulation, and Pods have the same history as in Node", async ({
  page,
  context,
  baseURL,
}) => {
  const requests: string[] = [];
  context.on('request', (request) => requests.push(request.url()));
  await context.route(/^https:/, (route) => route.abort());
  await openHeld(page);
  const names = 'document indexedDB caches postMessage importScripts XMLHttpRequest location';
  const urls = [`${baseURL}/from-code`, 'https://jane.github.io/from-code.yaml'];
  const code = `const top = process.exit.constructor("return this")();
    const found = "${names}".split(" ").filter((name) => name in top);
    Promise.allSettled(${JSON.stringify(urls)}.flatMap((url) => [fetch(url), import(url)]))
      .then(() => console.log("found", found.length, Math.random()))`;
  await run(page, `node -e '${code.replaceAll(/\n */g, ' ')}'`);
  await expectOutput(page, /found 0 0\.\d+/);
  const [output] = /found 0 \S+/.exec(await consoleText(page))!;
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.getByRole('slider', { name: 'Position on the timeline' }).press('Home');
  await expect.poll(() => consoleText(page)).not.toContain(output);
  await page.keyboard.press('End');
  await expectOutput(page, output);

  await page.goto('about:blank');
  await page.goto(link);
  await holdClock(page);
  await expectOutput(page, output);
  // The list includes the worker's requests.
  expect(requests).toContainEqual(expect.stringContaining('node-engine'));
  expect(requests.filter((url) => url.includes('from-code'))).toEqual([]);

  await expectSameNodePods(page);
});

test('a wrong download or forbidden WebAssembly stops the world, and loses nothing @release', async ({
  page,
  context,
}) => {
  const downloading = page.getByText('Downloading Node.js');
  await openHeld(page);
  const slowServer = downloading.waitFor();
  await context.route(assets, async (route) => {
    await slowServer;
    await route.fulfill({ contentType: 'text/html', body: '<h1>Log in</h1>' });
  });
  await releaseClock(page, 10);
  await startCommand(page, 'node -p "6 * 7"');
  await expect(dialogOf(page)).toContainText('could not download');
  await context.unroute(assets);
  await dialogOf(page).getByRole('button', { name: 'Try again' }).click();
  await expectOutput(page, /\n42\s/);
  await run(page, 'echo later');
  await waitUntilStored(page, 'echo later');

  await context.route('**/director.worker*.js', async (route) => {
    const response = await route.fetch();
    const policy = { 'content-security-policy': CSP.replace(" 'wasm-unsafe-eval'", '') };
    await route.fulfill({ response, headers: { ...response.headers(), ...policy } });
  });
  await page.reload();
  await expect(dialogOf(page)).toContainText('needs WebAssembly');
  await context.unrouteAll();
  await reloadHeld(page);
  await expectOutput(page, /\n42\s[^]*\nlater\s/);
});
