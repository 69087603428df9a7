import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, inClusterView, openHeld, untilFinished } from './page.ts';

test('in the cloud, a disk follows its Pod to a node that arrives, and rewinding removes that node', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '&world=cloud');
  const stage = page.locator('.stage');
  const machines = stage.locator('g.machine[data-role="worker"]');
  await expect(stage).toContainText('run by the provider');
  await expect(stage).toContainText('You have no Pods yet.');
  await expect(machines).toHaveCount(3);

  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inClusterView(page, /^control-plane, /).press('Enter');
  await expect(inspector).toContainText('you cannot log in to it');
  await expect(inspector.getByRole('button', { name: /Power off|cable/i })).toHaveCount(0);
  await page.keyboard.press('Escape');

  const suggestion = page.locator('.try');
  const follow = () => untilFinished(page, () => suggestion.locator('button.command').click());
  const disk = (state: string) => stage.locator(`g.disk[data-state="${state}"]`);
  await follow();
  await advanceUntil(page, suggestion.getByText('Drain that node'));
  const before = await disk('attached').getAttribute('transform');
  await follow();
  await advanceUntil(page, stage.locator('g.cloud-part', { hasText: 'creating' }));
  await advanceUntil(page, disk('detached'));
  await advanceUntil(page, disk('attached'));
  await expect(machines).toHaveCount(4);
  await expect(disk('attached')).not.toHaveAttribute('transform', before!);

  await page.getByRole('slider', { name: 'Position on the timeline' }).press('Home');
  await expect(machines).toHaveCount(3);
  await expect(stage.locator('g.disk')).toHaveCount(0);
  expect(errors).toEqual([]);
});
