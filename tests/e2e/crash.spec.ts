/** A bug in the simulation is reported, loses nothing, and lets the user continue. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { consoleText, inClusterView, openHeld, run, startCommand } from './page.ts';

/** Injected code that makes a worker throw when it reads `echo boom`. */
const trap = `{
  const { trim } = String.prototype;
  String.prototype.trim = function () {
    if (String(this) === 'echo boom') throw new Error('the trap was sprung');
    return trim.call(this);
  };
}`;

test('a worker crash shows a dialog that downloads the session or continues from before the error', async ({
  page,
}) => {
  await page.route('**/*.worker*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${trap}${await response.text()}` });
  });
  await openHeld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment web/)).toBeAttached();
  await startCommand(page, 'echo boom');

  const dialog = page.getByRole('dialog', { name: 'The simulation stopped' });
  await expect(dialog).toContainText('the trap was sprung');
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Download the session' }).click();
  const file = readFileSync(await (await download).path(), 'utf8');
  expect(JSON.parse(file)).toMatchObject({ format: 'kubarium-session', inputs: [{}, {}] });

  await dialog.getByRole('button', { name: 'Continue from before the error' }).click();
  await expect(dialog).toBeHidden();
  await expect(inClusterView(page, /^Deployment web/)).toBeAttached();
  await expect.poll(() => consoleText(page)).not.toContain('echo boom');
  await run(page, 'echo all is well');
  await expect.poll(() => consoleText(page)).toMatch(/\nall is well\s/);
});
