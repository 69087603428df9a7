/** A newcomer goes from Begin to a Deployment and a Service from their own manifest, in the browser. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { finishFirstLesson } from './first-lesson.ts';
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
  reloadHeld,
  run,
  untilFinished,
  waitForServiceWorker,
} from './page.ts';

const solution = (name: string, lesson = '02-manifests'): string =>
  readFileSync(`lessons/01-basics/${lesson}/solutions/${name}`, 'utf8');

test.use({ serviceWorkers: 'allow' });

for (const [language, network, tag] of [
  ['en', 'online', ' @main'],
  ['zh', 'offline', ' @release'],
]) {
  test(`a learner gets from Begin to a website from their own manifest (${language}, ${network})${tag}`, async ({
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
    await finishFirstLesson(page);
    await inPanel(page, '.foot .next').click();

    // The manifest opens by itself.
    await expect(page).toHaveURL(/#lesson=your-first-manifest$/);
    await editorShows(page, 'web.yaml');
    await expect(editorLines(page)).toContainText('Deployment');
    await expect(page.locator('.sheets')).toBeInViewport({ ratio: 1 });
    expect(await apply(page)).toBe('deployment.apps/web created');
    await finishStep(page);
    for (const index of [1, 2]) {
      await atStep(page, index);
      await answerQuestions(page);
      await finishStep(page);
    }
    await atStep(page, 3);
    await pasteManifest(page, solution('web.yaml'));
    expect(await apply(page)).toBe('deployment.apps/web configured');
    await finishStep(page);
    await atStep(page, 4);
    await guess(page);
    await untilFinished(page, () => press(page, '.task .command'));
    await run(page, 'kubectl apply -f web.yaml');
    await finishStep(page);

    await editorShows(page, 'shop.yaml');
    expect((await apply(page)).replaceAll(/\s/g, '')).toContain('yaml:line');
    await expect(page.locator('.editor .error-line')).toBeInViewport();
    await expect(page.locator('.editor .answer')).toHaveCount(0);
    await untilFinished(page, () => press(page, '.task .command'));
    await pasteManifest(page, solution('shop.yaml'));
    expect(await apply(page)).toBe('deployment.apps/shop created');
    await finishStep(page);
    await editorShows(page, 'blog.yaml');
    await apply(page);
    await advanceUntil(page, page.locator('.help-message', { hasText: /gap|空没填/ }));
    await typeManifest(page, solution('filled.yaml'));
    expect(await apply(page)).toBe('deployment.apps/blog created');
    await finishStep(page);
    await inPanel(page, '.foot .next').click();

    await expect(page).toHaveURL(/#lesson=your-first-service$/);
    await atStep(page, 0);
    await run(page, 'kubectl get pods --show-labels');
    await finishStep(page);
    await atStep(page, 1);
    await answerQuestions(page);
    await finishStep(page);
    await editorShows(page, 'service.yaml');
    await guess(page);
    expect(await apply(page)).toBe('service/web created');
    await finishStep(page);
    const visit = async (): Promise<void> => {
      await advance(page, 3_000);
      await press(page, '.task .visit');
    };
    await atStep(page, 3);
    await visit();
    await finishStep(page);
    await editorShows(page, 'service.yaml');
    await guess(page);
    await pasteManifest(page, solution('service.yaml', '03-labels-and-ports'));
    expect(await apply(page)).toBe('service/web configured');
    await visit();
    await finishStep(page);

    await editorShows(page, 'blog-service.yaml');
    await typeManifest(page, solution('blog-service.yaml', '03-labels-and-ports'));
    expect(await apply(page)).toBe('service/blog created');
    await visit();
    await advanceUntil(page, page.frameLocator('.browser iframe').getByText('It works!'));
    await finishStep(page);
    await expect(inPanel(page, 'a[href="#cheat-sheet"]')).toBeVisible();
    expect(errors).toEqual([]);
  });
}
