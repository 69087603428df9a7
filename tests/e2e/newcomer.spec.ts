/** A newcomer goes from Begin to a Deployment and a Service from their own manifest, in the browser. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import {
  answerQuestions,
  apply,
  atStep,
  editorLines,
  editorShows,
  finishStep,
  guess,
  inPanel,
  pasteManifest,
  press,
  typeManifest,
} from './lesson-panel.ts';
import {
  advance,
  advanceUntil,
  collectErrors,
  holdClock,
  readyPods,
  reloadHeld,
  run,
  untilFinished,
  waitForServiceWorker,
} from './page.ts';

const solution = (name: string): string =>
  readFileSync(`lessons/01-basics/02-manifests/solutions/${name}`, 'utf8');

test.use({ serviceWorkers: 'allow' });

for (const [language, network] of [
  ['en', 'online'],
  ['zh', 'offline'],
]) {
  test(`a learner gets from Begin to a website from their own manifest (${language}, ${network})`, async ({
    page,
    context,
  }) => {
    const errors = collectErrors(page);
    // Only the service worker may ask for the files of Node.js, so that these lessons never wait for them.
    page.on('request', (request) => {
      if (/\/node-(engine|api|packages)-/.test(request.url())) errors.push(request.url());
    });
    await page.goto(`./?lang=${language}`);
    await holdClock(page);
    if (network === 'offline') {
      await waitForServiceWorker(page);
      await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
      await context.setOffline(true);
      await reloadHeld(page);
    }
    await inPanel(page, '.welcome .big').click();

    await atStep(page, 0);
    await expect(page).toHaveURL(/#lesson=what-is-kubernetes$/);
    await run(page, 'kubectl get nodes');
    await finishStep(page);
    await atStep(page, 1);
    await guess(page);
    await untilFinished(page, () => press(page, '.task .command'));
    await run(page, 'kubectl get pods');
    await finishStep(page);
    await atStep(page, 2);
    await answerQuestions(page);
    await finishStep(page);
    await atStep(page, 3);
    await run(page, 'kubectl run cache --image=redis');
    await finishStep(page);
    await expect(inPanel(page, '.listing')).toContainText('kubectl get nodes');
    await inPanel(page, '.foot .next').click();

    // The manifest opens by itself.
    await expect(page).toHaveURL(/#lesson=your-first-manifest$/);
    await editorShows(page, 'web.yaml');
    await expect(editorLines(page)).toContainText('Deployment');
    await expect(page.locator('.sheets')).toBeInViewport({ ratio: 1 });
    expect(await apply(page)).toBe('deployment.apps/web created');
    await finishStep(page);
    await atStep(page, 1);
    await answerQuestions(page);
    await finishStep(page);
    await atStep(page, 2);
    await pasteManifest(page, solution('web.yaml'));
    expect(await apply(page)).toBe('deployment.apps/web configured');
    await finishStep(page);
    await atStep(page, 3);
    await guess(page);
    await untilFinished(page, () => press(page, '.task .command'));
    await run(page, 'kubectl apply -f web.yaml');
    await finishStep(page);

    await editorShows(page, 'shop.yaml');
    expect(await apply(page)).toContain('yaml: line');
    await expect(page.locator('.editor .error-line')).toBeInViewport();
    await expect(page.locator('.editor .answer')).toHaveCount(0);
    await untilFinished(page, () => press(page, '.task .command'));
    await pasteManifest(page, solution('shop.yaml'));
    expect(await apply(page)).toBe('deployment.apps/shop created');
    await finishStep(page);
    await editorShows(page, 'service.yaml');
    await apply(page);
    await advance(page, 3_000);
    await press(page, '.task .visit');
    await finishStep(page);

    await editorShows(page, 'blog.yaml');
    await expect(editorLines(page)).toHaveText('');
    await typeManifest(page, solution('blog.yaml'));
    expect(await apply(page)).toBe('deployment.apps/blog created\nservice/blog created');
    await advanceUntil(page, async () => (await readyPods(page, 'blog').count()) === 2);
    await advance(page, 3_000);
    await page.locator('#tab-browser').click();
    await page.locator('.browser input').fill('worker-1:30081');
    await page.keyboard.press('Enter');
    await finishStep(page);
    await expect(page.frameLocator('.browser iframe').getByText('It works!')).toBeVisible();
    await expect(inPanel(page, 'a[href="#cheat-sheet"]')).toBeVisible();
    expect(errors).toEqual([]);
  });
}
