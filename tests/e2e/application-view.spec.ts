import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { makeBannersOptional, ticketShop } from '../application/twelve-services.ts';
import {
  advanceToCount,
  advanceUntil,
  collectErrors,
  openHeld,
  openLesson,
  run,
  waitForAnimations,
} from './page.ts';

const viewOf = (page: Page) => page.getByRole('region', { name: 'Application', exact: true });
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();

async function savedSvg(page: Page): Promise<string> {
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as SVG' }).click();
  return readFileSync(await (await saving).path(), 'utf8');
}

test('the application view works with the pointer and the keyboard, as text and as a file', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '&view=application');
  const view = viewOf(page);
  await expect(view).toContainText('No application yet');
  await run(
    page,
    'kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=81; kubectl run other --image=nginx',
  );
  await advanceToCount(page, view.locator('[data-shape=pod][data-look=ready]'), 3);
  const service = view.locator('[data-shape=service]');
  await advanceUntil(page, service.filter({ hasText: 'Pods listen on 80' }));
  await service.hover({ position: { x: 30, y: 10 } });
  await expect(view.locator('[data-highlights=pod]')).toHaveCount(2);
  await service.click({ button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('Escape');

  const svg = await savedSvg(page);
  expect(svg).toMatch(/<text[^>]* fill="rgb[^>]*>Pods listen on 80</);
  expect(svg).not.toMatch(/var\(|class=|currentcolor/i);

  await view.locator('[role=treeitem][tabindex="0"]').focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.locator('h2')).toBeFocused();
  await expect(view.getByRole('treeitem', { selected: true })).toContainText('Deployment web');
  await service.click();
  await expect(inspector).toContainText('ClusterIP');

  for (const name of ['kube-system', 'Show as text']) {
    await view.getByRole('button', { name }).click();
    await expect(view.getByRole('treeitem', { name: /^Deployment coredns/ })).toBeAttached();
    await waitForAnimations(page);
    expect((await new AxeBuilder({ page }).include('.application').analyze()).violations).toEqual(
      [],
    );
  }
  expect(errors).toEqual([]);
});

test('twelve services fit a small window with their assumed calls, which open the card @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.setViewportSize({ width: 1366, height: 650 });
  await openHeld(page, '&view=application');
  await run(
    page,
    `standin --auto; kubectl create ns tickets; echo '${ticketShop}' | kubectl -n tickets apply -f -; ${makeBannersOptional}`,
  );
  const view = viewOf(page);
  const picture = view.locator('.application-picture');
  await advanceToCount(page, picture.locator('[data-shape=pod][data-look=ready]'), 12);
  await expect(page.getByText('Your cluster runs nothing yet')).toHaveCount(0);
  await expect(picture.locator('.reference[data-type=required]')).toHaveCount(14);
  await expect(view.locator('.application-legend')).toContainText('optional call');

  const middle = await picture
    .locator('.reference[data-type=optional] .target')
    .evaluate((path: SVGPathElement) => {
      const point = path.getPointAtLength(path.getTotalLength() - 3);
      const { x, y } = point.matrixTransform(path.getScreenCTM()!);
      return { x, y };
    });
  await page.mouse.move(middle.x, middle.y);
  await expect(view.locator('.toolbar')).toContainText('found in the variable BANNERS_URL');
  await page.mouse.click(middle.x, middle.y);
  await expect(page.getByRole('dialog')).toContainText('tickets/storefront');
  await page.keyboard.press('Escape');
  await picture.locator('.stand-in-sign').first().click();
  await expect(page.getByRole('dialog')).toContainText('tickets/banners');
  await page.keyboard.press('Escape');
  const svg = await savedSvg(page);
  expect(svg).toContain('Assumed call from booking to mailer:8080');
  expect(svg).toMatch(/stroke-dasharray="6, 3"[^]*>optional call</);

  await view.getByRole('switch').click();
  await run(page, 'kubectl -n tickets scale deploy mailer --replicas=0');
  await advanceToCount(page, view.locator('[data-flow=failed]'), 2);
  await expect(view.locator('.flow-broken')).toHaveCount(1);
  const tiles = picture.locator('[data-shape=workload]');
  await expect(tiles).toHaveCount(12);
  for (const tile of await tiles.all()) await expect(tile).toBeInViewport({ ratio: 0.99 });
  expect(errors).toEqual([]);
});

test('Pods start from their place in the other view @release', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openHeld(page, '&view=application');
  await run(page, 'kubectl run web --image=nginx');
  const ready = viewOf(page).locator('[data-shape=pod][data-look=ready]');
  await advanceToCount(page, ready, 1);
  const pod = page
    .locator(`svg [data-key="${await ready.getAttribute('data-key')}"]:visible`)
    .first();
  async function centre(): Promise<number> {
    const box = (await pod.boundingBox())!;
    return box.x + box.width / 2;
  }
  // Holds each movement at its start.
  await page.evaluate(() => {
    SVGElement.prototype.animate = function (...parameters) {
      const animation = Element.prototype.animate.apply(this, parameters);
      animation.pause();
      return animation;
    };
  });
  await waitForAnimations(page);
  for (const tab of ['Nodes', 'Application']) {
    const before = await centre();
    await openTab(page, tab);
    await page.waitForFunction(() =>
      document.getAnimations().some(({ id }) => id === 'move-shape'),
    );
    await expect.poll(centre).toBeCloseTo(before, -1);
    await page.evaluate(() => {
      for (const each of document.getAnimations()) if (each.id === 'move-shape') each.finish();
    });
    expect(await centre()).not.toBeCloseTo(before, -1);
  }
});

test('a challenge marks a broken reference only on request @release', async ({ page }) => {
  await openLesson(page, 'site-answers-503');
  await openTab(page, 'Application');
  await run(page, 'kubectl create service clusterip lonely --tcp=80');
  await expect(viewOf(page).locator('[data-shape=service]', { hasText: 'lonely' })).toBeVisible();
  await expect(viewOf(page).locator('[data-broken], [data-type=broken]')).toHaveCount(0);
  expect(await savedSvg(page)).not.toMatch(/Selector needs|Broken/);

  await viewOf(page).locator('[data-shape=service]', { hasText: 'lonely' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inspector.getByRole('button', { name: 'Diagnose (counts as a hint)' }).click();
  await expect(inspector).toContainText('app=lonely');
  await expect(viewOf(page)).toContainText('Selector needs app=lonely');
  await expect(viewOf(page)).not.toContainText('Sends to');
});
