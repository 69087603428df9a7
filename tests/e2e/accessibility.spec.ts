/** axe must find no critical or serious accessibility violations in either theme. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { openHeld, run, waitForAnimations } from './page.ts';

/** The themes differ only in colours, so the second needs only the contrast rule. */
const rules = { abyss: undefined, chart: ['color-contrast'] } as const;

/** Returns the serious violations, formatted like `button-name: .reader button`. */
async function seriousViolations(page: Page, only?: readonly string[]): Promise<string[]> {
  const axe = new AxeBuilder({ page }).setLegacyMode();
  axe.options({
    resultTypes: ['violations'],
    ...(only && { runOnly: { type: 'rule', values: [...only] } }),
  });
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'critical' || impact === 'serious')
    .flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target.join(' ')}`));
}

test('the page, a lesson, the catalogue and the editor have no serious axe violations', async ({
  page,
}) => {
  const found: Record<string, readonly string[]> = {};
  const check = async (where: string): Promise<void> => {
    for (const [theme, only] of Object.entries(rules)) {
      const isThere = await page.evaluate(() => document.documentElement.dataset['theme']);
      if (isThere !== theme) await page.getByRole('button', { name: /theme|light|dark/i }).click();
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      await waitForAnimations(page);
      const all = await seriousViolations(page, only);
      if (all.length > 0) found[`${where}, ${theme}`] = all;
    }
  };
  await openHeld(page);
  await check('page');
  const reader = page.getByRole('region', { name: 'Lesson' });
  await reader.getByRole('button', { name: 'Begin' }).click();
  await expect(reader.getByRole('button', { name: 'I’m stuck' })).toBeVisible();
  await run(page, 'kubctl get nodes');
  await expect(page.locator('.help-message')).toBeVisible();
  await check('lesson');
  await page.getByRole('button', { name: 'More controls' }).click();
  await page.getByRole('button', { name: 'Show all' }).click();
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Surprise me' })).toBeVisible();
  await check('catalogue');
  await page.keyboard.press('Escape');
  await page.locator('#toggle-editor').click();
  await expect(page.locator('.monaco-editor').first()).toBeVisible();
  await check('editor');
  expect(found).toEqual({});
});
