import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { advance, advanceUntil, collectErrors, openHeld, run } from './page.ts';

test('the chart shows the visitors that the inspector starts, and leads to their failures', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '&view=application');
  await run(
    page,
    'kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80; kubectl rollout status deploy/web; sleep 2',
  );
  await page.locator('[data-shape=service]').click({ position: { x: 30, y: 10 } });
  const chart = page.getByRole('region', { name: 'Visitors', exact: true });
  const controls = page.getByRole('form', { name: 'Visitors: Service web' });
  await controls.getByRole('textbox').fill('101');
  await page.keyboard.press('Enter');
  await expect(controls.getByRole('alert')).toContainText('The limit is 100');
  await expect(chart).toHaveCount(0);
  await controls.getByRole('textbox').fill('5');
  await controls.getByRole('button', { name: 'Send visitors' }).click();
  await advance(page, 5_000);
  await expect(chart).toContainText(/5\/s\s+2\d served\s+0 failed.*nginx:1\.27/s);

  await run(page, 'kubectl delete service web');
  await advance(page, 6_000);
  const small = (await chart.boundingBox())!;
  await chart.getByRole('button', { name: 'Details' }).click();
  await expect.poll(async () => (await chart.boundingBox())?.height).toBeGreaterThan(small.height);
  expect((await chart.boundingBox())?.y).toBe(small.y);
  await chart.getByRole('button', { name: 'Stop visitors' }).click();
  await advanceUntil(page, chart.getByText('stopped'));
  await expect(chart.getByRole('listitem').first()).toContainText('GET /');
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('.traffic')
    .analyze();
  expect(violations).toEqual([]);
  await page.keyboard.press('Escape');

  const mark = chart.getByRole('button', { name: /failed requests? (at|from)/ });
  await mark.first().press('Enter');
  await expect(chart).toContainText(/served\s+1 failed/);
  await chart.getByRole('button', { name: 'Next failed request' }).click();
  await expect(chart).toContainText(/served\s+2 failed/);
  await page.getByRole('slider').press('Home');
  await expect(chart).toContainText(/\s0 served/);
  await expect(mark.first()).toBeVisible();
  await run(page, 'true');
  await expect(chart).toHaveCount(0);
  expect(errors).toEqual([]);
});
