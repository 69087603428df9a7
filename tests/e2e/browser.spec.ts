import { expect, test } from '@playwright/test';
import { shortPodName } from '../../src/scene/text.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  openHeld,
  readyPods,
  run,
  setSpeed,
} from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("the browser shows a Service's website, and a reload reaches another Pod", async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'kubectl create deployment web --image=nginxdemos/hello --replicas=2');
  await run(page, 'kubectl create service nodeport web --tcp=80 --node-port=30080');
  await advanceUntil(page, readyPods(page, 'web-').nth(1));
  // kube-proxy adds a ready Pod after a short delay.
  await run(page, 'until curl -so /dev/null 192.168.56.11:30080; do sleep 1; done; echo open');
  await expect.poll(() => consoleText(page)).toMatch(/\nopen\s/);
  await setSpeed(page, '1');
  await page.getByRole('tab', { name: 'Browser' }).click();
  await page.getByRole('button', { name: 'web 192.168.56.11:30080' }).click();
  // The page and the browser's status line both name the Pod that answered.
  const heading = page.frameLocator('iframe').getByRole('heading');
  const first = /web-\S+/.exec((await heading.textContent()) ?? '')?.[0] ?? '';
  expect(first).not.toBe('');
  const answerer = page.getByTitle('Answered by the Pod');
  await expect(answerer).toHaveText(shortPodName(first));
  await expectShownWhole(answerer);
  await expect(async () => {
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(answerer).not.toHaveText(shortPodName(first), { timeout: 2_000 });
  }).toPass();
  await expect(async () => {
    const name = (await answerer.getAttribute('title'))?.split(' ').at(-1);
    await expect(heading).toHaveText(`Hello from ${name}`, {
      timeout: 2_000,
    });
  }).toPass();
  // A URL in the console opens in the browser. If the connection fails, the browser says why.
  await page.getByRole('tab', { name: 'Nodes', exact: true }).click();
  await run(page, 'clear; echo http://192.168.56.11:80/');
  await expect.poll(() => consoleText(page)).toMatch(/^http/);
  await page.locator('div.screen').click({ position: { x: 60, y: 9 } });
  await expect(page.locator('.browser .problem')).toContainText(
    '192.168.56.11 refused to connect.',
  );
  await expectShownWhole(page.locator('.browser .viewport'));
  await page.getByRole('button', { name: 'Open 192.168.56.11:30080' }).click();
  await expect(heading).toContainText('Hello from web-');
  // The explanation follows the cluster while the error page stays.
  await page.getByRole('combobox', { name: 'Address' }).fill('worker-1:30081');
  await page.keyboard.press('Enter');
  await expect(page.locator('.browser .problem')).toContainText('Port 30081 of worker-1 is closed');
  await run(
    page,
    `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"nodePort":30081}]}}'`,
  );
  await expect(page.locator('.browser .problem')).toContainText('The cause is gone.');
  expect(errors).toEqual([]);
});
