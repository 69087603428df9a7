/** The card that shows what is assumed about an image. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import {
  advance,
  advanceUntil,
  collectErrors,
  consoleText,
  openHeld,
  reloadHeld,
  run,
  startCommand,
  waitUntilStored,
} from './page.ts';

const deployShop = [
  'standin --all-tags jane/shop',
  'kubectl create deploy cart --image=nginx --replicas=0',
  'kubectl expose deploy cart --port=80',
  `kubectl create deploy shop --image=jane/shop:1 --port=8080 --dry-run=client -o yaml | kubectl set env -f - --local -o yaml CART_URL=http://cart | kubectl apply -f -`,
  'kubectl expose deploy shop --port=80 --target-port=8080',
  'kubectl rollout status deploy/shop',
].join('; ');

const cardOf = (page: Page) =>
  page.getByRole('dialog', { name: /What is assumed about jane.shop/ });

async function openFromPod(page: Page): Promise<void> {
  await page
    .getByRole('treeitem', { name: /^\s*Pod shop/ })
    .first()
    .press('Enter');
  await page.getByRole('button', { name: 'What is assumed about shop:1' }).click();
}

test('visitors are served again once a call is optional, also after a reload', async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page, '&view=application');
  await run(page, deployShop);
  await page.getByRole('treeitem', { name: /^\s*Service shop/ }).press('Enter');
  await page.getByRole('button', { name: 'Send visitors' }).click();
  await advance(page, 3_000);
  const chart = page.getByRole('region', { name: 'Visitors', exact: true });
  await expect(chart).toContainText(/\s0 served\s+[1-9]\d* failed/);

  await startCommand(page, 'kubectl get pods -w');
  await openFromPod(page);
  const card = cardOf(page);
  await expect(card).toContainText('Found in the variable CART_URL');
  const call = card.getByRole('radiogroup', { name: 'Call to cart' });
  await call.getByRole('radio', { name: 'Required' }).press('ArrowRight');
  await expect(call.getByRole('radio', { name: 'Optional' })).toBeChecked();
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().include('dialog').analyze();
  expect(violations).toEqual([]);
  await card.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(card).toHaveCount(0);
  await advanceUntil(page, chart.getByText(/[1-9]\d* served/).first());

  await waitUntilStored(page, 'cart: optional');
  await reloadHeld(page);
  await openFromPod(page);
  await expect(call.getByRole('radio', { name: 'Optional' })).toBeChecked();
  await expect(card.getByText('set by you')).toHaveCount(1);
  await card.getByRole('button', { name: 'Use the guess: cart' }).click();
  await expect(call.getByRole('radio', { name: 'Required' })).toBeFocused();
  expect(errors).toEqual([]);
});

test('an invalid value stays with its message, and a start-up time offers the restart @release', async ({
  page,
}) => {
  await openHeld(page, '&view=application');
  await run(page, deployShop);
  await openFromPod(page);
  const card = cardOf(page);
  const memory = card.getByRole('textbox', { name: 'Memory' });
  await memory.fill('300');
  await card.getByRole('textbox', { name: 'Start-up time' }).fill('20');
  await page.keyboard.press('Enter');
  await expect(memory).toBeFocused();
  await expect(memory).toHaveAccessibleDescription(/such as 300Mi/);
  await page.keyboard.press('Escape');
  await openFromPod(page);
  await expect(memory).toHaveValue('300');

  await memory.fill('300Mi');
  await card.getByLabel('Add a call').selectOption('kubernetes');
  await card.getByRole('button', { name: 'Add', exact: true }).click();
  await card.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('button', { name: 'Restart now' }).click();
  await advanceUntil(page, async () => (await consoleText(page)).includes('shop restarted'));

  await openFromPod(page);
  await card.getByText('As an image description').click();
  await card.getByRole('button', { name: 'Save in the home folder' }).click();
  await expect(card).toContainText('Saved as ~/kubarium-images.yaml');
  await page.keyboard.press('Escape');
  await run(page, 'clear; echo $(cat kubarium-images.yaml)');
  await expect
    .poll(() => consoleText(page))
    .toContain('memory: 300Mi startTime: 20s calls: kubernetes: required');
});

test('the message after "Use a stand-in" and the console’s note open the card @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl run shop --image=jane/shop:1');
  const offer = page.getByRole('button', { name: 'Use a stand-in' });
  await advanceUntil(page, offer);
  await offer.click();
  await page.getByRole('button', { name: 'What is assumed' }).click();
  await expect(cardOf(page)).toContainText('Pod shop');
  await page.keyboard.press('Escape');

  await run(page, 'kubectl run other --image=jane/shop:1 --command -- server; sleep 10');
  const link = page
    .locator('.xterm-rows')
    .getByText(/What|assumed/)
    .last();
  await link.hover({ force: true });
  await expect(page.locator('.xterm-cursor-pointer')).toBeVisible();
  await link.click({ force: true });
  await expect(cardOf(page)).toContainText('Pod shop');
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: /plain text/i }).click();
  await page.getByRole('button', { name: '[What is assumed]' }).first().click();
  await expect(cardOf(page)).toContainText('Pod shop');
});
