/** The main parts of the page work in Firefox, and its engine simulates the same history as Node's. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { apply, atStep, editorShows, finishStep } from './lesson-panel.ts';
import { consoleText, openLesson, readyPods, reloadHeld, run } from './page.ts';

test('a lesson runs in Firefox, survives a reload, and replays in Node to the same hash', async ({
  page,
}) => {
  await openLesson(page, 'your-first-manifest');
  expect(await page.evaluate(() => navigator.userAgent)).toContain('Firefox');
  await editorShows(page, 'web.yaml');
  expect(await apply(page)).toBe('deployment.apps/web created');
  await finishStep(page);
  await atStep(page, 1);
  await run(page, 'kubectl get pods');
  await expect.poll(() => consoleText(page)).toMatch(/web-\S+\s+1\/1\s+Running/);

  const session = await page.evaluate('kubarium.world.director.export()');
  const file = test.info().outputPath('session.json');
  writeFileSync(file, JSON.stringify(session));
  const { at, hash } = session.record.mark;
  const replay = ['bin/kubarium.js', 'replay', file, '--until', String(at)];
  expect(execFileSync(process.execPath, replay, { encoding: 'utf8' })).toContain(`\n${hash}\n`);

  await reloadHeld(page);
  await atStep(page, 1);
  await expect(readyPods(page, 'web').first()).toBeAttached();
});
