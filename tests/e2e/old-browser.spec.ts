/**
 * Tests the page in old browsers. Features newer than Chrome 109 are removed from the page and its
 * workers before the app's scripts run.
 */
import { expect, type Page, test } from '@playwright/test';
import { collectErrors, inClusterView, openHeld, run } from './page.ts';

/** Removes the newer APIs. Runs in the page and in workers, so it cannot use outer variables. */
function removeNewApis(): void {
  const world = globalThis as unknown as Record<string, object | undefined>;
  const remove = (owner: object | undefined, names: string): void => {
    for (const name of names.split(' ')) if (owner) Reflect.deleteProperty(owner, name);
  };
  const bytes = Object.getPrototypeOf(Uint8Array.prototype) as object;
  for (const list of [Array.prototype, bytes]) remove(list, 'toReversed toSorted toSpliced with');
  remove(Array, 'fromAsync');
  remove(Object, 'groupBy');
  remove(Map, 'groupBy');
  remove(Map.prototype, 'getOrInsert getOrInsertComputed');
  remove(Promise, 'withResolvers try');
  remove(Set.prototype, 'union intersection difference symmetricDifference');
  remove(Set.prototype, 'isSubsetOf isSupersetOf isDisjointFrom');
  remove(String.prototype, 'isWellFormed toWellFormed');
  remove(ArrayBuffer.prototype, 'resize transfer transferToFixedLength');
  remove(Uint8Array, 'fromBase64 fromHex');
  remove(Uint8Array.prototype, 'toBase64 toHex setFromBase64 setFromHex');
  remove(RegExp, 'escape');
  remove(URL, 'canParse parse');
  remove(AbortSignal, 'any');
  const iterator = Object.getPrototypeOf(Object.getPrototypeOf([].values())) as object;
  remove(iterator, 'map filter take drop flatMap reduce toArray forEach some every find');
  remove(world, 'Iterator');
  const element = world['HTMLElement'] as { prototype: object } | undefined;
  remove(element?.prototype, 'popover showPopover hidePopover togglePopover');
}

/** Makes `CSS.supports` return false for a feature. */
function disableCssFeature(what: string): void {
  const supports = CSS.supports.bind(CSS) as (...words: string[]) => boolean;
  CSS.supports = (...words: string[]) => !words.join(' ').includes(what) && supports(...words);
}

async function emulateChrome109(page: Page): Promise<void> {
  await page.addInitScript(removeNewApis);
  await page.addInitScript(disableCssFeature, 'color-mix');
  await page.route(/\/(simulation|(?!director)[^/]*\.worker)-[^/]*\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      body: `(${String(removeNewApis)})();\n${await response.text()}`,
    });
  });
}

test('Chrome 109 runs the cluster, its menus and the editor', async ({ page }) => {
  const errors = collectErrors(page);
  await emulateChrome109(page);
  await openHeld(page);
  await run(page, 'kubectl create deployment old --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment old/)).toBeAttached();

  const menu = page.getByRole('button', { name: 'Stop when' });
  const choice = page.getByRole('checkbox').first();
  await expect(choice).toBeHidden();
  await menu.click();
  await expect(choice).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(choice).toBeHidden();
  await expect(menu).toBeFocused();
  await menu.click();
  await expect(choice).toBeVisible();
  await page.locator('#toggle-editor').click();
  await expect(choice).toBeHidden();
  await expect(page.locator('.monaco-editor .view-lines').first()).toContainText('Deployment');

  const knowsMore = page.workers().map((each) => each.evaluate(() => 'withResolvers' in Promise));
  expect(new Set(await Promise.all(knowsMore))).toEqual(new Set([false]));

  // The fallback for color-mix() follows the theme.
  const mixed = () =>
    page.evaluate(() => document.documentElement.style.getPropertyValue('--mixed-0'));
  await expect.poll(mixed).toMatch(/^rgba\(/);
  const dark = await mixed();
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  await expect.poll(mixed).not.toBe(dark);
  expect(errors).toEqual([]);
  // The editor may still be loading a worker, whose route would fail once the page is closed.
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('an even older browser shows a message asking for a newer one', async ({ page }) => {
  await page.addInitScript(disableCssFeature, 'dvh');
  await page.goto('./');
  const words = page.getByRole('alert');
  await expect(words).toContainText('Kubarium needs a newer browser');
  await expect(words).toContainText('你的浏览器版本太旧');
});
