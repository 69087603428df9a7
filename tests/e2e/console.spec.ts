import { expect, type Page, test } from '@playwright/test';
import {
  advanceToCount,
  advanceUntil,
  collectErrors,
  consoleField,
  consoleText,
  holdClock,
  openHeld,
  readyPods,
  run,
  smallestFontSize,
  untilFinished,
} from './page.ts';

/** Advances simulated time until the console's text matches. That text lags, so the steps are small. */
const advanceToText = (page: Page, pattern: RegExp): Promise<void> =>
  advanceUntil(page, async () => pattern.test(await consoleText(page)), { step: 50 });

test('edits its line: history, completion, Ctrl-C, a paste', async ({ page }) => {
  const heard = collectErrors(page);
  await openHeld(page);
  await run(page, 'echo one');
  await expect.poll(() => consoleText(page)).toMatch(/\none\s/);
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Backspace');
  await untilFinished(page, () => page.keyboard.type('x\n'));
  await expect.poll(() => consoleText(page)).toMatch(/\nonx\s/);
  await page.keyboard.type('kubectl descr');
  await page.keyboard.press('Tab');
  await advanceToText(page, /kubectl describe /);
  await page.keyboard.press('Control+c');
  await run(page, 'echo after');
  await expect.poll(() => consoleText(page)).toMatch(/\nafter\s/);
  // An animation without an end has the browser style the page with each of its frames.
  await expect(page.locator('[data-unseen-cursor]')).toBeAttached();
  expect(await page.evaluate(endlessAnimations)).toEqual([]);
  expect(heard).toEqual([]);
});

const endlessAnimations = (): string[] =>
  document
    .getAnimations()
    .filter(({ effect }) => effect?.getComputedTiming().iterations === Infinity)
    .map((animation) => (animation as CSSAnimation).animationName);

test('takes what comes without keys: an input method, dictation, emoji', async ({ page }) => {
  await openHeld(page);
  await consoleField(page).focus();
  const hand = await page.context().newCDPSession(page);
  await page.keyboard.type('echo ');
  for (const text of ['n', 'ni', 'nihao']) {
    const end = text.length;
    await hand.send('Input.imeSetComposition', { text, selectionStart: end, selectionEnd: end });
  }
  await hand.send('Input.insertText', { text: '你好' });
  // A full-width comma is a key that the input method takes, and gives back without composing.
  const comma = { key: 'Process', code: 'Comma', windowsVirtualKeyCode: 229 };
  await hand.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...comma });
  await hand.send('Input.insertText', { text: '，' });
  await hand.send('Input.dispatchKeyEvent', { type: 'keyUp', ...comma });
  await hand.send('Input.insertText', { text: ' said 🐳🐳' });
  await page.keyboard.press('Backspace');
  await untilFinished(page, () => page.keyboard.type('!\n'));
  await expect.poll(() => consoleText(page)).toMatch(/\n你好， said 🐳!\s/);
});

test('loses nothing of a composition when a key comes before any timer', async ({ page }) => {
  await openHeld(page);
  await consoleField(page).focus();
  await page.keyboard.type('echo ');
  await consoleField(page).evaluate(async (field: HTMLTextAreaElement) => {
    const put = (data: string, inputType: string): void => {
      field.value += data;
      field.dispatchEvent(new InputEvent('input', { data, inputType }));
    };
    field.dispatchEvent(new CompositionEvent('compositionstart'));
    field.dispatchEvent(new CompositionEvent('compositionupdate', { data: '你好' }));
    put('你好', 'insertCompositionText');
    await new Promise((resolve) => setTimeout(resolve));
    // The rest in one task, as on a busy computer.
    field.dispatchEvent(new CompositionEvent('compositionend', { data: '你好' }));
    put('，世界!', 'insertText');
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Backspace', keyCode: 8 }));
  });
  await untilFinished(page, () => page.keyboard.type('.\n'));
  await expect.poll(() => consoleText(page)).toMatch(/\.\s+learner/);
  expect(await consoleText(page)).toMatch(/\n你好，世界\.\s/);
});

const paste = (page: Page, text: string): Promise<void> =>
  consoleField(page).evaluate((field, pasted) => {
    const data = new DataTransfer();
    data.setData('text/plain', pasted);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
  }, text);

test('the lines of a paste are run one after the other, and each is shown once', async ({
  page,
}) => {
  await openHeld(page);
  await paste(page, 'sleep 1\ncat << END\n  a: b\nEND\necho two\n');
  await advanceToText(page, /\ntwo\s+learner/);
  const text = (await consoleText(page)).replaceAll('learner@laptop:~', '').trim();
  expect(text.split('\n').map((line) => line.trimEnd())).toEqual([
    '$ sleep 1',
    '$ cat << END',
    '>   a: b',
    '> END',
    '  a: b',
    '$ echo two',
    'two',
    '$',
  ]);
});

test('a paste of 5 MB is refused with a way on, and the world goes on', async ({ page }) => {
  await openHeld(page);
  await paste(page, 'a: b\n'.repeat(1_000_000));
  await expect(page.locator('.notice')).toContainText('the console accepts up to 64 kB');
  await run(page, 'echo still here');
  await expect.poll(() => consoleText(page)).toMatch(/\nstill here\s/);
});

test('plain text: the same console for a screen reader', async ({ page }) => {
  await openHeld(page);
  await page.getByRole('button', { name: 'Plain text' }).click();
  await page.getByLabel('Command').fill('kubectl get nodes');
  await untilFinished(page, () => page.getByLabel('Command').press('Enter'));
  await expect(page.getByRole('log')).toContainText(/worker-2\s+Ready/);
  // Enter ends a composition, and runs nothing.
  await page.getByLabel('Command').fill('echo 好');
  const enter = { key: 'Enter', isComposing: true, bubbles: true, cancelable: true };
  await page.getByLabel('Command').dispatchEvent('keydown', enter);
  await expect(page.getByLabel('Command')).toHaveValue('echo 好');
  await untilFinished(page, () => page.getByLabel('Command').press('Enter'));
  await expect(page.getByRole('log')).toContainText(/\$ echo 好\s*好/);
});

test('on a phone, commands run at a tap', async ({ browser }) => {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
  });
  const page = await context.newPage();
  await page.goto('./?lang=en');
  await expect(page.locator('[data-tree="machine/worker-1"]')).toBeAttached();
  await page.getByRole('button', { name: 'Just look around' }).tap();
  const stage = page.locator('.stage');
  const before = await stage.boundingBox();
  await holdClock(page);
  await untilFinished(page, () => page.getByRole('button', { name: 'kubectl apply' }).tap());
  await advanceUntil(page, page.locator('[data-tree]', { hasText: 'Deployment nginx-deployment' }));
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);
  // Other words stand below it now; it keeps its height.
  await expect(page.getByRole('button', { name: 'kubectl delete pod' })).toBeVisible();
  expect(await stage.boundingBox()).toEqual(before);
  await page.getByRole('navigation').getByRole('button', { name: 'Console' }).tap();
  await expect(page.getByRole('log')).toContainText('deployment.apps/nginx-deployment created');
  await expect(page.getByLabel('Command')).toBeInViewport();
  const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
  expect(isWide).toBe(false);

  // Lying, it has the text beside the stage, and Pods say who they are.
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster view' }).tap();
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(page.locator('g.pod .status', { hasText: 'Ready' }).first()).toBeVisible();
  await expect.poll(() => smallestFontSize(page)).toBeGreaterThanOrEqual(11);
  expect((await stage.boundingBox())?.x).toBe(300);
  await context.close();
});

test('what is typed goes to the console, wherever one has clicked', async ({ page }) => {
  await openHeld(page);
  const isSaid = (word: string): Promise<void> => advanceToText(page, new RegExp(`\\n${word}\\s`));
  const machine = page.locator('[data-key="machine/worker-1"]').first();
  await machine.click();
  await page.keyboard.type('echo stage\n');
  await isSaid('stage');
  await page.getByRole('complementary').getByText('worker-1').first().click();
  await page.keyboard.type('echo inspector\n');
  await isSaid('inspector');
  await page.getByRole('banner').click({ position: { x: 600, y: 20 } });
  await page.keyboard.type('echo bar\n');
  await isSaid('bar');
  // The console comes for it, when something else is in its place.
  await page.keyboard.press('Escape');
  await expect(page.getByRole('complementary')).toHaveCount(0);
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByRole('tabpanel', { name: 'Events' }).getByRole('button').last().click();
  await page.keyboard.type('echo events\n');
  await isSaid('events');
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.evaluate(() => navigator.clipboard.writeText('echo pasted\n'));
  await page.keyboard.press('Control+v');
  await isSaid('pasted');
  // An input method has a field from its first sign on.
  await machine.click();
  await expect(consoleField(page)).toBeFocused();
  const hand = await page.context().newCDPSession(page);
  await page.keyboard.type('echo ');
  await hand.send('Input.imeSetComposition', { text: 'ni', selectionStart: 2, selectionEnd: 2 });
  await hand.send('Input.insertText', { text: '你' });
  await expect.poll(() => consoleText(page)).toContain('$ echo 你');
  await page.keyboard.press('Enter');
  await isSaid('你');
});

test('the console as plain text is found by what is typed, too', async ({ page }) => {
  await openHeld(page);
  await page.getByRole('button', { name: 'Plain text' }).click();
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.keyboard.type('echo typed');
  await expect(page.getByLabel('Command')).toHaveValue('echo typed');
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await expect(page.getByRole('log')).toContainText(/\ntyped|\$ echo typed\s*typed/);
  // What is written elsewhere stays there.
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByRole('button', { name: 'New file' }).click();
  await page.keyboard.type('kube.yaml');
  await expect(page.getByLabel('File name')).toHaveValue('kube.yaml');
});
