/** The files of a release: their checksums, and the site's zip on disk and on a real nginx. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { finishFirstLesson } from './first-lesson.ts';
import { hasNginx, startNginx } from './nginx.ts';
import { collectErrors, holdClock, reloadHeld, waitForServiceWorker } from './page.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const [zip, tarball] = [`kubarium-${version}-site.zip`, `kubarium-${version}.tgz`];
const tool = ['tools/release-files.mjs', '--no-build'];
let folder = '';

// One worker runs these tests, so the files are made once.
test.describe.configure({ mode: 'default' });
test.use({ serviceWorkers: 'allow' });
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubarium release '));
  execFileSync(process.execPath, [...tool, '--out', folder, '--tag', `v${version}`]);
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(join(folder, zip))))) {
    const file = join(folder, 'www/courses/2027', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
});
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('SHA256SUMS has both files, and a tag must name the version @release', () => {
  const lineOf = (name: string): string =>
    `${createHash('sha256')
      .update(readFileSync(join(folder, name)))
      .digest('hex')}  ${name}\n`;
  expect(readFileSync(join(folder, 'SHA256SUMS'), 'utf8')).toBe(lineOf(zip) + lineOf(tarball));
  const refused = spawnSync(process.execPath, [...tool, '--tag', 'v0.0.1'], { encoding: 'utf8' });
  expect([refused.status, refused.stderr]).toEqual([1, expect.stringContaining('v0.0.1')]);
});

test('opened from disk, index.html says what to do and links to the manual @release', async ({
  page,
}) => {
  await page.goto(pathToFileURL(join(folder, 'www/courses/2027/kubarium/index.html')).href);
  await expect(page.getByRole('alert')).toContainText('Copy this whole folder to a web server');
  await page.getByRole('link', { name: 'The manual' }).click();
  await expect(page.getByRole('heading', { name: 'Host the page' })).toBeVisible();
});

for (const network of ['online', 'offline']) {
  test(`a lesson is finished under a sub-path of nginx, ${network} @release`, async ({ page }) => {
    test.skip(!hasNginx, 'nginx is not installed');
    const { origin, stop } = await startNginx(folder);
    try {
      const errors = collectErrors(page);
      // Without the last slash, as people type it.
      await page.goto(`${origin}/courses/2027/kubarium?lang=en`);
      await holdClock(page);
      if (network === 'offline') {
        await waitForServiceWorker(page);
        await stop();
        await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
        await reloadHeld(page);
      }
      await finishFirstLesson(page);
      // Offline, the page still asks the server for packs and updates, and does without them.
      const isOptional = (error: string) =>
        network === 'offline' && /ERR_CONNECTION_REFUSED/.test(error);
      expect(errors.filter((error) => !isOptional(error))).toEqual([]);
    } finally {
      await stop();
    }
  });
}
