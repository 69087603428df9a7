/**
 * The page in browsers of some years ago: this one forgets what it has learned since Chrome 109, in the
 * page and in its workers, before any script of ours runs.
 */
import { expect, type Page, test } from '@playwright/test';
import { complaints, onStage, openHeld, run } from './page.ts';

/** Runs in the page and in workers: it may use nothing from around it. */
function forget(): void {
  const world = globalThis as unknown as Record<string, object | undefined>;
  const lose = (owner: object | undefined, names: string): void => {
    for (const name of names.split(' ')) if (owner) Reflect.deleteProperty(owner, name);
  };
  const bytes = Object.getPrototypeOf(Uint8Array.prototype) as object;
  for (const list of [Array.prototype, bytes]) lose(list, 'toReversed toSorted toSpliced with');
  lose(Array, 'fromAsync');
  lose(Object, 'groupBy');
  lose(Map, 'groupBy');
  lose(Map.prototype, 'getOrInsert getOrInsertComputed');
  lose(Promise, 'withResolvers try');
  lose(Set.prototype, 'union intersection difference symmetricDifference');
  lose(Set.prototype, 'isSubsetOf isSupersetOf isDisjointFrom');
  lose(String.prototype, 'isWellFormed toWellFormed');
  lose(ArrayBuffer.prototype, 'resize transfer transferToFixedLength');
  lose(Uint8Array, 'fromBase64 fromHex');
  lose(Uint8Array.prototype, 'toBase64 toHex setFromBase64 setFromHex');
  lose(RegExp, 'escape');
  lose(URL, 'canParse parse');
  lose(AbortSignal, 'any');
  const iterator = Object.getPrototypeOf(Object.getPrototypeOf([].values())) as object;
  lose(iterator, 'map filter take drop flatMap reduce toArray forEach some every find');
  lose(world, 'Iterator');
  const element = world['HTMLElement'] as { prototype: object } | undefined;
  lose(element?.prototype, 'popover showPopover hidePopover togglePopover');
}

/** What styles may ask for, as the page hears it. */
function forgetStyles(what: string): void {
  const supports = CSS.supports.bind(CSS) as (...words: string[]) => boolean;
  CSS.supports = (...words: string[]) => !words.join(' ').includes(what) && supports(...words);
}

async function age(page: Page): Promise<void> {
  await page.addInitScript(forget);
  await page.addInitScript(forgetStyles, 'color-mix');
  await page.route(/\.worker-[^/]*\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `(${String(forget)})();\n${await response.text()}` });
  });
}

test('Chrome 109 runs the cluster, its menus and the editor', async ({ page }) => {
  const heard = complaints(page);
  await age(page);
  await openHeld(page);
  await run(page, 'kubectl create deployment old --image=nginx:1.27');
  await expect(onStage(page, /^Deployment old/)).toBeAttached();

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
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(choice).toBeHidden();
  await expect(page.locator('.monaco-editor .view-lines').first()).toContainText('Deployment');

  const knowsMore = page.workers().map((each) => each.evaluate(() => 'withResolvers' in Promise));
  expect(new Set(await Promise.all(knowsMore))).toEqual(new Set([false]));

  // A mixed colour is one of the theme's.
  const mixed = () =>
    page.evaluate(() => document.documentElement.style.getPropertyValue('--mixed-0'));
  await expect.poll(mixed).toMatch(/^rgba\(/);
  const dark = await mixed();
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  await expect.poll(mixed).not.toBe(dark);
  expect(heard).toEqual([]);
});

test('a browser that is older still is told so', async ({ page }) => {
  await page.addInitScript(forgetStyles, 'dvh');
  await page.goto('./');
  const words = page.getByRole('alert');
  await expect(words).toContainText('Kubarium needs a newer browser');
  await expect(words).toContainText('你的浏览器版本太旧');
});
