import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  readyPods,
  run,
  setSpeed,
} from './page.ts';

test('in the world desktop, the Browser tab opens a LoadBalancer on localhost', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.goto('./?lang=en&world=desktop');
  await expect(page.locator('[data-open=true]')).toBeAttached();
  await holdClock(page);
  await run(page, 'kubectl run web --image=nginx');
  await run(page, 'kubectl expose pod web --type=LoadBalancer --port=8080 --target-port=80');
  await advanceUntil(page, readyPods(page, 'web'));
  await run(page, 'until curl -so /dev/null localhost:8080; do sleep 1; done; echo open');
  await expect.poll(() => consoleText(page)).toMatch(/\nopen\s/);
  await setSpeed(page, '1');
  await page.getByRole('tab', { name: 'Browser' }).click();
  await page.getByRole('button', { name: 'web localhost:8080' }).click();
  await expect(page.frameLocator('iframe').getByRole('heading')).toHaveText('Welcome to nginx!');
  await expect(page.getByTitle('Answered by the Pod')).toHaveText('web');
  expect(errors).toEqual([]);
});
