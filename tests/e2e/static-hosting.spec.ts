/** The built page on a static web server: offline use, a newer release, and files that do not load. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  openHeld,
  readyPods,
  reloadHeld,
  run,
  waitForServiceWorker,
} from './page.ts';
import { type Answer, installWorker, scriptIn, type StaticHost, test } from './static-host.ts';

/** Publishes the same build under another id. */
function publish(host: StaticHost, id: string): void {
  const built = /data-build="(\w+)"/.exec(readFileSync('dist/index.html', 'utf8'))![1]!;
  for (const file of ['index.html', 'sw.js'])
    host.answers.set(file, { body: readFileSync(`dist/${file}`, 'utf8').replace(built, id) });
}

test.describe('hosted in a subfolder of a static web server', () => {
  test('the page runs a Pod without errors @release', async ({ page }) => {
    const errors = collectErrors(page);
    await openHeld(page);
    await run(page, 'kubectl run web --image=nginx');
    await advanceUntil(page, readyPods(page, 'web'));
    expect(errors).toEqual([]);
  });

  test('the learner is told if the offline copy fails @release', async ({ page, host }) => {
    const needed = readdirSync('dist/assets').find((file) => file.endsWith('.wasm'));
    host.answers.set(`assets/${needed}`, { status: 404 });
    await openHeld(page);
    await expect(page.locator('.notice')).toContainText('could not be stored for offline use', {
      timeout: 200_000,
    });
  });

  test("the page works offline, a teacher's files stay visible, and a new lesson loads the newer release", async ({
    page,
    context,
    host,
  }) => {
    const nameBugAddress = (address?: string) =>
      host.answers.set('bug-reports.json', { body: JSON.stringify({ address }) });
    const mailLink = page.locator('dialog a[href^="mailto:"]');
    nameBugAddress('first@example.org');
    await openHeld(page);
    await waitForServiceWorker(page);
    expect(readFileSync('dist/sw.js', 'utf8')).not.toMatch(/\.(map|br|gz)"/);

    await test.step('the page works offline after the first visit', async () => {
      // Only the service worker may answer, and not the HTTP cache.
      await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
      await context.setOffline(true);
      // `setOffline` does not reach a service worker whose requests are not recorded.
      host.isUnreachable = true;
      // Programs that were never used work, both before and after a reload.
      await run(page, `awk 'BEGIN { print 6 * 7 }'`);
      await expect.poll(() => consoleText(page)).toMatch(/\n42\s/);
      await run(page, 'node -p "7 * 8"');
      await expect.poll(() => consoleText(page)).toMatch(/\n56\s/);
      await reloadHeld(page);
      await run(page, 'ssh control-plane sudo kubeadm version');
      await expect.poll(() => consoleText(page)).toContain('kubeadm version: &version.Info');
      await page.locator('#toggle-editor').click();
      await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
      await page.evaluate(() => (location.hash = 'lesson=your-first-pod'));
      await expect(page.locator('.reader .option').first()).toBeAttached();
    });

    await test.step('the help opens the licences as UTF-8 text, also offline', async () => {
      await page.getByRole('button', { name: 'Help and shortcuts' }).click();
      const opened = context.waitForEvent('page');
      await page.getByRole('link', { name: 'Licences and credits' }).click();
      const licences = await opened;
      await licences.waitForLoadState();
      expect(await licences.evaluate(() => document.characterSet)).toBe('UTF-8');
      const text = await licences.locator('pre').textContent();
      for (const file of ['NOTICE', 'LICENSE'])
        expect(text).toContain(readFileSync(file, 'utf8').trim());
      // From the page, the simulation's worker, the editor's worker, the manual, and a style sheet.
      for (const name of [
        'svelte',
        'xstate',
        'jsonc-parser',
        'minisearch',
        '@fontsource-variable/inter',
      ])
        expect(text).toContain(`=\n${name} `);
      for (const inMonaco of ['Codicons', 'DOMPurify', 'markedjs'])
        expect(text).toContain(inMonaco);
      await licences.close();
    });

    await test.step('the help opens the manual, which is searched offline in both languages', async () => {
      const opened = context.waitForEvent('page');
      await page.getByRole('link', { name: 'Working through a lesson' }).click();
      const manual = await opened;
      const errors = collectErrors(manual);
      await expect(manual.locator(':target')).toHaveId('in-a-lesson');
      const results = manual.getByRole('search').getByRole('link');
      await manual.getByRole('searchbox').fill('kubectl drain');
      await results.first().click();
      await expect(manual).toHaveURL(`${host.url}manual/en/simplified.html#kubectl-drain`);
      await manual.goto('manual/zh');
      await expect(manual.locator('article img').first()).not.toHaveJSProperty('naturalWidth', 0);
      await manual.getByRole('searchbox').fill('简化之处');
      await results.first().click();
      await expect(manual.getByText('本页还没有中文版')).toBeVisible();
      expect(errors).toEqual([]);
      await manual.close();
      await page.keyboard.press('Escape');
    });
    await test.step('the help saves a bug report and names its address, also offline', async () => {
      await page.getByRole('button', { name: 'Help and shortcuts' }).click();
      await expect(mailLink).toHaveText('first@example.org');
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: 'Save a bug report' }).click();
      expect(readFileSync(await (await download).path(), 'utf8')).toContain('kubarium-session');
      await page.keyboard.press('Escape');
    });
    host.isUnreachable = false;
    await context.setOffline(false);

    await test.step('the host changes the address, and removes it', async () => {
      for (const addresses of [['second@example.org'], []]) {
        nameBugAddress(addresses[0]);
        await page.getByRole('button', { name: 'Help and shortcuts' }).click();
        await expect(page.getByRole('button', { name: 'Save a bug report' })).toBeVisible();
        await expect(mailLink).toHaveText(addresses);
        await page.keyboard.press('Escape');
      }
    });

    host.answers.set('week1/notes.html', { body: '<h1>Week 1</h1>' });
    const notes = await context.newPage();
    await notes.goto('week1/notes.html');
    await expect(notes.locator('h1')).toHaveText('Week 1');
    await notes.close();

    publish(host, 'second-build');
    const reloaded = page.waitForEvent('request', {
      predicate: (request) => request.isNavigationRequest(),
      timeout: 200_000,
    });
    await page.evaluate(() => void (location.hash = 'lesson=brand-new'));
    await reloaded;
    await expect(page.locator('[data-build=second-build]')).toBeAttached();
    // The address was kept, and the newest release does not reload again.
    await expect(page.locator('.notice')).toContainText('There is no lesson “brand-new”');
    await expect(page.locator('.subject-picture')).toContainText('worker-1');
  });
});

test('a new release is offered outside exams and embeds, and reloads only with the work saved @release', async ({
  page,
  host,
}) => {
  const notice = page.locator('.notice');
  const reload = notice.getByRole('button', { name: 'Reload the page' });
  await openHeld(page);
  expect(await installWorker(page)).toBe(true);
  const embed = await page.context().newPage();
  await embed.goto('./?embed&lang=en&profile=other');
  await holdClock(embed);
  await page.bringToFront();
  await expect(notice).toHaveCount(0);
  publish(host, 'second-build');
  expect(await installWorker(page)).toBe(true);
  await expect(notice).toContainText('A new version of Kubarium is ready');

  await test.step('an exam hides the offer until the learner leaves it', async () => {
    await page.evaluate(() => (location.hash = 'exam=kcna&seed=7'));
    await page.getByRole('button', { name: 'Start the exam' }).click();
    await expect(page.getByRole('timer')).toBeVisible();
    await expect(notice).toHaveCount(0);
    await page.evaluate(() => (location.hash = ''));
    await expect(reload).toBeVisible();
  });
  await expect(embed.locator('.notice')).toHaveCount(0);
  await embed.close();

  await test.step('the button keeps the last command', async () => {
    await run(page, 'kubectl run web --image=nginx');
    await expect(page.locator('[data-build=second-build]')).toHaveCount(0);
    await reload.click();
    await expect(page.locator('[data-build=second-build]')).toBeAttached();
    await holdClock(page);
    await advanceUntil(page, readyPods(page, 'web'));
    await expect(notice).toHaveCount(0);
  });

  await test.step('the offer waits for another notice, and unsaved work stops the reload', async () => {
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
    });
    await run(page, 'echo unsaved');
    await expect(notice).toContainText('storage is full');
    publish(host, 'third-build');
    expect(await installWorker(page)).toBe(true);
    await notice.getByRole('button').last().click();
    await reload.click();
    await expect(notice).toContainText('The page was not reloaded');
    await notice.getByRole('button').last().click();
    await expect(notice).toHaveCount(0);
  });
});

const brokenScripts: Record<string, Answer> = {
  missing: { status: 404 },
  'an HTML page': { headers: { 'content-type': 'text/html' }, body: '<h1>Home</h1>' },
  'truncated in the HTTP cache': {
    headers: { 'cache-control': 'max-age=31536000, immutable' },
    body: 'function start() {',
  },
};

for (const [name, answer] of Object.entries(brokenScripts)) {
  test(`a page whose script is ${name} says so, and can try again`, async ({ page, host }) => {
    host.answers.set(scriptIn('dist'), answer);
    await page.goto('./?lang=en&empty');
    await expect(page.getByRole('alert')).toContainText('Kubarium could not be loaded');
    host.answers.clear();
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(page.getByRole('button', { name: 'Help and shortcuts' })).toBeVisible();
  });
}

test('a page without any script shows a text after a while @release', async ({ page, host }) => {
  for (const file of ['browser-check.js', scriptIn('dist')])
    host.answers.set(file, { status: 404 });
  await page.goto('./');
  const shownText = (): Promise<string> =>
    page.locator('#app').evaluate((app) => {
      const { visibility, content } = getComputedStyle(app, '::before');
      return visibility === 'visible' ? content : '';
    });
  await expect.poll(shownText).toContain('Kubarium has not loaded yet');
});
