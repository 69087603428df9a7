/** A bug in the simulation is reported, loses nothing, and lets the user continue. */
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { expect, type Page, test } from '@playwright/test';
import { consoleText, inClusterView, openHeld, run, startCommand } from './page.ts';

/** Injected code that makes a worker throw at `echo boom`, and a program panic at the text `panic42`. */
const trap = `{
  const { trim } = String.prototype;
  String.prototype.trim = function () {
    if (String(this) === 'echo boom') throw new Error('the trap was sprung');
    return trim.call(this);
  };
  const { split } = String.prototype;
  String.prototype.split = function (...args) {
    if (String(this).startsWith('panic42')) throw new TypeError('the text is a trap');
    return split.apply(this, args);
  };
}`;

test.beforeEach(async ({ page }) => {
  await page.route('**/*.worker*.js', async (route) => {
    const response = await route.fetch();
    // At the end, it does not move the code that the source map describes.
    await route.fulfill({ response, body: `${await response.text()}\n${trap}` });
  });
  await openHeld(page);
});

async function saveBugReport(page: Page) {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save a bug report' }).click();
  return JSON.parse(readFileSync(await (await download).path(), 'utf8'));
}

test('a worker crash shows a dialog that saves a bug report or continues from before the error', async ({
  page,
}) => {
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment web/)).toBeAttached();
  const address = 'https://example.org/issues';
  await page.route('**/bug-reports.json', (route) => route.fulfill({ json: { address } }));
  await startCommand(page, 'echo boom');

  const dialog = page.getByRole('dialog', { name: 'The simulation stopped' });
  await expect(dialog).toContainText('the trap was sprung');
  await expect(dialog.getByRole('link', { name: address })).toHaveAttribute('href', address);
  expect(await saveBugReport(page)).toMatchObject({
    format: 'kubarium-session',
    inputs: [{}, {}],
    crash: expect.stringMatching(/^Error: the trap was sprung\n +at /),
  });

  await dialog.getByRole('button', { name: 'Continue from before the error' }).click();
  await expect(dialog).toBeHidden();
  await expect(inClusterView(page, /^Deployment web/)).toBeAttached();
  await expect.poll(() => consoleText(page)).not.toContain('echo boom');
  await run(page, 'echo all is well');
  await expect.poll(() => consoleText(page)).toMatch(/\nall is well\s/);
});

test('a panic ends only its program, and its bug report leads to the source @release', async ({
  page,
}) => {
  await run(page, 'echo panic$((6 * 7)) | sort');
  await expect.poll(() => consoleText(page)).toContain('sort: Kubarium cannot simulate this');
  await expect(page.getByText('sort: TypeError: the text is a trap')).toBeVisible();
  const report = await saveBugReport(page);
  expect(report).toMatchObject({ format: 'kubarium-session', inputs: [{}] });

  // The first frame is the trap.
  const [, [, file, line, column]] = report.crash.matchAll(/(assets\/\S+\.js):(\d+):(\d+)/g);
  const map = new SourceMap(JSON.parse(readFileSync(`dist/${file}.map`, 'utf8')));
  expect(map.findEntry(line - 1, column - 1).originalSource).toMatch(/src\/(shell|lib)\/.*\.ts$/);
  await run(page, 'echo all is well');
  await expect.poll(() => consoleText(page)).toMatch(/\nall is well\s/);
});

test('an uncaught error in the page offers a bug report', async ({ page }) => {
  await run(page, 'echo before');
  await page.evaluate('setTimeout(() => kubarium.world.onTerminal(null))');
  expect(await saveBugReport(page)).toMatchObject({
    inputs: [{ input: { text: 'echo before' } }],
    crash: expect.stringMatching(/^TypeError: .*\n +at .*assets/),
  });
});
