/** Compares a browser's history with the command line's. Works with Playwright and Puppeteer. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { nodeSession } from '../workers/node-session.ts';
import { consoleText } from './page.ts';

/** Its offset is not a whole number of hours, and it has daylight saving time. */
export const unusualTimeZone = 'Pacific/Chatham';

export async function expectSameHistoryInNode(page: Page): Promise<void> {
  const session = await page.evaluate('kubarium.world.director.export().then(JSON.stringify)');
  const file = test.info().outputPath('session.json');
  writeFileSync(file, session);
  const { at, hash } = JSON.parse(session).record.mark;
  const replay = ['bin/kubarium.js', 'replay', file, '--until', String(at)];
  const output = execFileSync(process.execPath, replay, { encoding: 'utf8' });
  expect(output).toContain(`\n${hash}\n`);
}

export async function expectSameNodePods(page: Page): Promise<void> {
  const request = JSON.stringify({ session: { ...nodeSession, at: nodeSession.until } });
  expect(await page.evaluate(`kubarium.world.director.open(${request})`)).toBeUndefined();
  expect(await page.evaluate('kubarium.world.crash?.message')).toBeUndefined();
  await expect.poll(() => consoleText(page)).toContain('OOMKilled');
  await expectSameHistoryInNode(page);
}
