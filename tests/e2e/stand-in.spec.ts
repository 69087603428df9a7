/** The help message offers stand-ins for images that Kubarium lacks. */
import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  consoleText,
  openHeld,
  readyPods,
  reloadHeld,
  run,
  startCommand,
  untilFinished,
  waitUntilStored,
} from './page.ts';

test('one click starts two Pods during a watch, and covers another tag after a reload', async ({
  page,
}) => {
  await openHeld(page);
  await startCommand(
    page,
    'kubectl run shop --image=jane/shop:1.0; kubectl run cart --image=jane/cart:1.0; kubectl get pods -w',
  );
  const offer = page.getByRole('button', { name: 'Use stand-ins' });
  await advanceUntil(page, offer);
  await expect(page.getByRole('button', { name: /^standin / })).toHaveCount(0);
  await expect(page.locator('g.stand-in')).toHaveCount(0);
  await offer.click();
  await advanceUntil(page, readyPods(page, 'shop'));
  await advanceUntil(page, readyPods(page, 'cart'));
  await expect(offer).toHaveCount(0);
  await expect.poll(() => consoleText(page)).toMatch(/1\/1\s+Running/);
  await page.keyboard.press('Control+c');
  await run(page, 'echo stored');
  await waitUntilStored(page, 'echo stored');

  await reloadHeld(page);
  await run(page, 'kubectl run next --image=jane/shop:2.0');
  await advanceUntil(page, readyPods(page, 'next'));
  await expect(page.locator('g.stand-in')).toHaveCount(3);
  await page.locator('g.pod', { hasText: 'next' }).click();
  await expect(page.locator('span.stand-in')).toHaveText('stand-in');
});

test('one click repeats a failed docker pull, and keeps a half-typed line @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'docker pull jane/shop:1.0');
  await page.keyboard.insertText('echo $((6 * 7))');
  const offer = page.getByRole('button', { name: 'Use a stand-in and run again' });
  await untilFinished(page, () => offer.click());
  await expect.poll(() => consoleText(page)).toContain('Downloaded newer image');
  await untilFinished(page, () => startCommand(page, 'nd'));
  await expect.poll(() => consoleText(page)).toContain('42nd');
});

test('the message after a wait names the guess, and opens the card at its field @release', async ({
  page,
}) => {
  await openHeld(page);
  const probe = { name: 'shop', readinessProbe: { exec: { command: ['stat', '/tmp/ready'] } } };
  const overrides = JSON.stringify({ spec: { containers: [probe] } });
  await run(
    page,
    `standin jane/shop:1; kubectl run shop --image=jane/shop:1 --override-type=strategic --overrides='${overrides}'`,
  );
  await run(page, 'kubectl wait pod/shop --for=condition=Ready --timeout=40s');
  const message = page.locator('.help-message');
  await expect(message).toContainText('This may happen only in Kubarium');
  await message.getByRole('button', { name: 'Change the readiness' }).click();
  await expect(page.getByRole('dialog').locator(':focus')).toHaveAccessibleName(/Read/i);
});

test('one click finishes a failed build as a stand-in, and later builds need none @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, `mkdir shop && printf 'FROM golang\\nRUN go build\\n' > shop/Dockerfile`);
  await run(page, 'docker build -t shop:1 shop');
  const offer = page.getByRole('button', { name: 'Use a stand-in and run again' });
  await untilFinished(page, () => offer.click());
  await expect.poll(() => consoleText(page)).toContain('shop:1 is a stand-in');
  await run(page, 'docker build -t cart:1 shop');
  await expect.poll(() => consoleText(page)).toContain('cart:1 is a stand-in');
  await expect(offer).toHaveCount(0);
});
