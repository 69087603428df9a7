/** What axe finds to keep people out: nothing that is critical or serious, in either theme. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { atRest, openPage } from './page.ts';

/** Another theme has other colours, and nothing else. */
const rules = { abyss: undefined, chart: ['color-contrast'] } as const;

/** Findings as `button-name: .reader button`. */
async function barriers(page: Page, only?: readonly string[]): Promise<string[]> {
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

test('nothing keeps anybody out of the page, a lesson, the lists, the editor', async ({ page }) => {
  const found: Record<string, readonly string[]> = {};
  const look = async (where: string): Promise<void> => {
    for (const [theme, only] of Object.entries(rules)) {
      const isThere = await page.evaluate(() => document.documentElement.dataset['theme']);
      if (isThere !== theme) await page.getByRole('button', { name: /theme|light|dark/i }).click();
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      await atRest(page);
      const all = await barriers(page, only);
      if (all.length > 0) found[`${where}, ${theme}`] = all;
    }
  };
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await look('page');
  const reader = page.getByRole('region', { name: 'Lesson' });
  await reader.getByRole('button', { name: 'Begin' }).click();
  await expect(reader.getByRole('button', { name: 'Hint' })).toBeVisible();
  await look('lesson');
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Surprise me' })).toBeVisible();
  await look('catalogue');
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.monaco-editor').first()).toBeVisible();
  await look('editor');
  expect(found).toEqual({});
});
