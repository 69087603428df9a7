/** Keyboard navigation. */
import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  consoleField,
  consoleText,
  inClusterView,
  openHeld,
  openPage,
  readyPods,
  run,
  waitForAnimations,
} from './page.ts';

test('Tab moves through the page without a focus trap', async ({ page }) => {
  await openHeld(page);
  await page.locator('h1').click();
  const seen = new Set<string>();
  for (let step = 0; step < 40; step += 1) {
    if (await isInTerminal(page)) await page.keyboard.press('Control+m');
    await page.keyboard.press('Tab');
    seen.add(await page.evaluate(focused));
  }
  expect(seen.size).toBeGreaterThan(12);
});

function focused(): string {
  const element = document.activeElement;
  const name = element?.getAttribute('aria-label') ?? element?.textContent?.trim().slice(0, 20);
  return `${element?.tagName} ${name}`;
}

const isInTerminal = (page: import('@playwright/test').Page): Promise<boolean> =>
  page.evaluate(
    () =>
      document.activeElement?.closest('.screen') !== null &&
      document.activeElement !== document.body,
  );

test('the cluster view works with a screen reader and the keyboard', async ({ page }) => {
  await openHeld(page);
  await test.step('the cluster view is in the accessibility tree', async () => {
    const client = await page.context().newCDPSession(page);
    const accessibilityTree = async (): Promise<string> => {
      const { nodes } = await client.send('Accessibility.getFullAXTree');
      return nodes.map(({ role, name }) => `${role?.value} ${name?.value}`).join('\n');
    };
    await expect.poll(accessibilityTree).toMatch(/^treeitem worker-1, worker, .*Ready$/m);
  });

  await test.step('arrow keys move through the cluster view, Enter opens the inspector and Escape returns', async () => {
    await consoleField(page).focus();
    await page.keyboard.press('F6');
    await expect(page.locator(':focus')).toHaveAttribute('role', 'treeitem');
    await page.keyboard.press('ArrowDown');
    await expect(page.locator(':focus')).toContainText('laptop');
    await expect(page.locator('g.focus[data-kind=focused]')).toHaveCount(1);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText(
      'control-plane',
    );
    // The focus moves to the inspector, and returns to the previous item afterwards.
    await expect(page.locator(':focus')).toHaveText('control-plane');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('complementary')).toHaveCount(0);
    await expect(page.locator(':focus')).toContainText('control-plane, control-plane');
  });

  await test.step('a menu opens, moves and closes by keyboard, and returns the focus', async () => {
    const row = inClusterView(page, /^worker-2,/);
    await row.focus();
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('menuitem').nth(1)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(row).toBeFocused();
  });

  await test.step('single-key shortcuts work only in the cluster view, and can be switched off', async () => {
    const html = page.locator('html');
    await inClusterView(page, /^worker-2,/).focus();
    await page.keyboard.press('t');
    await expect(html).toHaveAttribute('data-theme', 'chart');
    await page.keyboard.press('?');
    await page.getByLabel('Single-key shortcuts').uncheck();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await inClusterView(page, /^worker-2,/).focus();
    await page.keyboard.type('tree');
    await expect.poll(() => consoleText(page)).toContain('$ tree');
    await expect(html).toHaveAttribute('data-theme', 'chart');
  });
});

test("a menu's first item is harmless, and a double click triggers no item @release", async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl run web --image=nginx:1.27');
  const pod = page.locator('g.pod', { hasText: 'web' }).first();
  await advanceUntil(page, readyPods(page, 'web'));
  await pod.click({ button: 'right', clickCount: 2, position: { x: 20, y: 12 } });
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('web');
  expect(await consoleText(page)).not.toContain('delete');
});

test('Ctrl+Z undoes the last action and names it, and Redo restores it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page);
  await page.getByRole('button', { name: 'Just look around' }).click();
  await page.getByRole('button', { name: 'kubectl apply -f nginx-deployment.yaml' }).click();
  // The user can type before the clicked command has been entered. In the console, Ctrl+Z goes to
  // the terminal from the first letter on.
  await page.keyboard.type('u');
  const deployment = inClusterView(page, /^Deployment nginx-deployment/);
  await expect(deployment).toBeAttached();
  await expect.poll(() => consoleText(page)).toMatch(/\$ u\s*$/);
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('Backspace');
  await expect(deployment).toBeAttached();
  await page.locator('[data-key="machine/worker-2"]').first().click();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(page.locator('.notice')).toContainText(
    'Undone: kubectl apply -f nginx-deployment.yaml',
  );
  await expect(deployment).toHaveCount(0);
  await page.getByRole('button', { name: 'Redo' }).click();
  await expect(deployment).toBeAttached();
  await expect(consoleField(page)).toBeFocused();
  await expect(page.locator('.notice')).toHaveCount(0);
});

test('reduced motion turns off animations and transitions @release', async ({ browser }) => {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  const page = await context.newPage();
  await openHeld(page);
  await expect(page.locator('.stage')).not.toHaveClass(/glides/);
  await page.evaluate(() =>
    addEventListener('transitionrun', () => (document.body.dataset['faded'] = 'true')),
  );
  await page.getByRole('button', { name: /theme|light|dark/i }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'chart');
  await waitForAnimations(page);
  await expect(page.locator('body')).not.toHaveAttribute('data-faded');
  await context.close();
});
