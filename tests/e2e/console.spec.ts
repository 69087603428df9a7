import { expect, type Locator, type Page, test } from '@playwright/test';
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

/** Advances simulated time until the console's text matches. */
const advanceToText = (page: Page, pattern: RegExp): Promise<void> =>
  advanceUntil(page, async () => pattern.test(await consoleText(page)));

test('the console supports history, Tab completion and Ctrl-C', async ({ page }) => {
  const errors = collectErrors(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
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
  // Screen readers get the same rows.
  await expect
    .poll(() => page.locator('.xterm-accessibility-tree').innerText())
    .toMatch(/\nafter\s/);
  // An endless animation would make the browser recalculate styles on every frame.
  // The default interval between checks is a second, and so is the period of the blinking.
  await expect
    .poll(() => page.locator('[data-unseen-cursor]').count(), { intervals: [100] })
    .toBe(1);
  expect(await page.evaluate(endlessAnimations)).toEqual([]);
  expect(errors).toEqual([]);
});

const endlessAnimations = (): string[] =>
  document
    .getAnimations()
    .filter(({ effect }) => effect?.getComputedTiming().iterations === Infinity)
    .map((animation) => (animation as CSSAnimation).animationName);

const paste = (page: Page, text: string): Promise<void> =>
  consoleField(page).evaluate((field, pasted) => {
    const data = new DataTransfer();
    data.setData('text/plain', pasted);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
  }, text);

test('the console takes pasted and composed text', async ({ page }) => {
  await openHeld(page);
  await test.step('pasted lines run one after another, and each is shown once', async () => {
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

  await test.step('the console accepts text from an input method, dictation and emoji', async () => {
    await consoleField(page).focus();
    const devTools = await page.context().newCDPSession(page);
    await page.keyboard.type('echo ');
    for (const text of ['n', 'ni', 'nihao']) {
      const end = text.length;
      await devTools.send('Input.imeSetComposition', {
        text,
        selectionStart: end,
        selectionEnd: end,
      });
    }
    await devTools.send('Input.insertText', { text: '你好' });
    // An input method intercepts the comma key and inserts a full-width comma without composing.
    const comma = { key: 'Process', code: 'Comma', windowsVirtualKeyCode: 229 };
    await devTools.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...comma });
    await devTools.send('Input.insertText', { text: '，' });
    await devTools.send('Input.dispatchKeyEvent', { type: 'keyUp', ...comma });
    await devTools.send('Input.insertText', { text: ' said 🐳🐳' });
    await page.keyboard.press('Backspace');
    await untilFinished(page, () => page.keyboard.type('!\n'));
    await expect.poll(() => consoleText(page)).toMatch(/\n你好， said 🐳!\s/);
  });

  await test.step('composed text is kept when a key is pressed before any timer runs', async () => {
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
      // Dispatch the rest in one task, as happens on a busy computer.
      field.dispatchEvent(new CompositionEvent('compositionend', { data: '你好' }));
      put('，世界!', 'insertText');
      field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Backspace', keyCode: 8 }));
    });
    await untilFinished(page, () => page.keyboard.type('.\n'));
    await expect.poll(() => consoleText(page)).toMatch(/\.\s+learner/);
    expect(await consoleText(page)).toMatch(/\n你好，世界\.\s/);
  });

  await test.step('a 5 MB paste is rejected with a notice, and the console keeps working', async () => {
    await paste(page, 'a: b\n'.repeat(1_000_000));
    await expect(page.locator('.notice')).toContainText('the console accepts up to 64 kB');
    await run(page, 'echo still here');
    await expect.poll(() => consoleText(page)).toMatch(/\nstill here\s/);
  });
});

test('the plain-text console for screen readers runs commands', async ({ page }) => {
  await openHeld(page);
  await page.getByRole('button', { name: 'Plain text' }).click();
  await page.getByLabel('Command').fill('kubectl get nodes');
  await untilFinished(page, () => page.getByLabel('Command').press('Enter'));
  await expect(page.getByRole('log')).toContainText(/worker-2\s+Ready/);
  // Enter during a composition does not run the command.
  await page.getByLabel('Command').fill('echo 好');
  const enter = { key: 'Enter', isComposing: true, bubbles: true, cancelable: true };
  await page.getByLabel('Command').dispatchEvent('keydown', enter);
  await expect(page.getByLabel('Command')).toHaveValue('echo 好');
  await untilFinished(page, () => page.getByLabel('Command').press('Enter'));
  await expect(page.getByRole('log')).toContainText(/\$ echo 好\s*好/);

  await test.step('typing elsewhere also goes to the plain-text console', async () => {
    await page.getByRole('tab', { name: 'Events' }).click();
    await page.keyboard.type('echo typed');
    await expect(page.getByLabel('Command')).toHaveValue('echo typed');
    await untilFinished(page, () => page.keyboard.press('Enter'));
    await expect(page.getByRole('log')).toContainText(/\ntyped|\$ echo typed\s*typed/);
    // Typing in another input field stays there.
    await page.getByRole('button', { name: 'Editor', exact: true }).click();
    await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
    await page.getByRole('button', { name: 'New file' }).click();
    await expect(page.getByLabel('File name')).toBeFocused();
    await page.keyboard.type('kube.yaml');
    await expect(page.getByLabel('File name')).toHaveValue('kube.yaml');
  });
});

test('on a phone, tapping a command runs it', async ({ browser }) => {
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
  // The text below the cluster view has changed, but the view keeps its height.
  await expect(page.getByRole('button', { name: 'kubectl delete pod' })).toBeVisible();
  expect(await stage.boundingBox()).toEqual(before);
  await page.getByRole('navigation').getByRole('button', { name: 'Console' }).tap();
  await expect(page.getByRole('log')).toContainText('deployment.apps/nginx-deployment created');
  await expect(page.getByLabel('Command')).toBeInViewport();
  const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
  expect(isWide).toBe(false);

  // In landscape the text is beside the cluster view, and Pods show their status.
  await page.getByRole('navigation').getByRole('button', { name: 'Lesson' }).tap();
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(page.locator('g.pod .status', { hasText: 'Ready' }).first()).toBeVisible();
  await expect.poll(() => smallestFontSize(page)).toBeGreaterThanOrEqual(11);
  const { width = NaN } = (await page.locator('.reader').boundingBox()) ?? {};
  expect((await stage.boundingBox())?.x).toBeGreaterThanOrEqual(width);
  await context.close();
});

test('typing goes to the console after a click anywhere else @release', async ({ page }) => {
  await openHeld(page);
  const waitForOutput = (word: string): Promise<void> =>
    advanceToText(page, new RegExp(`\\n${word}\\s`));
  const machine = page.locator('[data-key="machine/worker-1"]').first();
  await machine.click();
  await page.keyboard.type('echo stage\n');
  await waitForOutput('stage');
  await page.getByRole('complementary').getByText('worker-1').first().click();
  await page.keyboard.type('echo inspector\n');
  await waitForOutput('inspector');
  await page.getByRole('banner').click({ position: { x: 1000, y: 20 } });
  await page.keyboard.type('echo bar\n');
  await waitForOutput('bar');
  // Typing also reaches the console from the main pane's other tabs.
  await page.keyboard.press('Escape');
  await expect(page.getByRole('complementary')).toHaveCount(0);
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByRole('tabpanel', { name: 'Events' }).getByRole('button').last().click();
  await page.keyboard.type('echo events\n');
  await waitForOutput('events');
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.evaluate(() => navigator.clipboard.writeText('echo pasted\n'));
  await page.keyboard.press('ControlOrMeta+v');
  await waitForOutput('pasted');
  // The console has the focus before an input method's first character.
  await page.getByRole('tab', { name: 'Nodes' }).click();
  await machine.click();
  await expect(consoleField(page)).toBeFocused();
  const devTools = await page.context().newCDPSession(page);
  await page.keyboard.type('echo ');
  await devTools.send('Input.imeSetComposition', {
    text: 'ni',
    selectionStart: 2,
    selectionEnd: 2,
  });
  await devTools.send('Input.insertText', { text: '你' });
  await expect.poll(() => consoleText(page)).toContain('$ echo 你');
  await page.keyboard.press('Enter');
  await waitForOutput('你');
});

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 650 }, deviceScaleFactor: 1.25 });

  test('long output has a cue that leads to its start and back @release', async ({ page }) => {
    await openHeld(page);
    const rows = page.locator('.xterm-rows > div');
    const back = page.getByRole('button', { name: 'Back to the prompt' });
    await expect(rows).toHaveCount(12);
    await run(page, 'echo first');
    await expect(page.locator('.leave-tip')).toBeVisible();
    await run(page, 'seq 48');
    await page.getByRole('button', { name: '37 more lines above' }).click();
    await expect(rows.first()).toHaveText(/\$ seq 48/);
    await expect(page.locator('.leave-tip')).toBeHidden();
    await back.click();
    await expect(rows.first()).toHaveText('38');
    await page.keyboard.press('Alt+ArrowUp');
    await expect(rows.first()).toHaveText(/\$ seq 48/);
    await run(page, 'echo short');
    await expect(page.locator('.scroll-cue')).toHaveCount(0);

    await run(page, 'seq 700');
    await page.getByRole('button', { name: 'Plain text' }).click();
    await page.getByRole('button', { name: /69\d more lines above/ }).click();
    await expect(page.getByRole('log').getByText('$ seq 700')).toBeInViewport();
    await page.getByLabel('Command').press('Alt+ArrowDown');
    await expect(page.getByRole('log').getByText('700', { exact: true })).toBeInViewport();
  });

  test('resizing keeps the output and the typed line @release', async ({ page }) => {
    await openHeld(page);
    // Without a final line break, the prompt is on the output's wrapped line.
    const output = 'abcdefghij'.repeat(15);
    await run(page, `seq 30; printf ${output}`);
    let typed = '0123456789'.repeat(14);
    await page.keyboard.insertText(typed);
    const screen = page.locator('.xterm-screen');
    for (const [width, height] of [
      [1024, 600],
      [1920, 950],
      [1366, 650],
    ] as const) {
      const before = await screen.boundingBox();
      await page.setViewportSize({ width, height });
      await expect.poll(async () => (await screen.boundingBox())?.width).not.toBe(before?.width);
      await page.keyboard.press('Backspace');
      typed = typed.slice(0, -1);
      await expect
        .poll(async () => (await consoleText(page)).replaceAll(/\s/g, ''))
        .toMatch(new RegExp(`2930${output}learner@laptop:~\\$${typed}$`));
    }
  });
});

/** Returns the kind of the highlighted Service or workload, or else the highlighted key. */
const highlighted = (page: Page): Promise<string | undefined> =>
  page.evaluate(`{
    const { hovered, model } = kubarium.world;
    model.services.has(hovered) ? 'Service' : (model.owners.get(hovered)?.kind ?? hovered);
  }`);

/** Returns a point on the first letters of an element. */
async function startOf(text: Locator): Promise<[x: number, y: number]> {
  const { x = NaN, y = NaN } = (await text.boundingBox()) ?? {};
  return [x + 10, y + 9];
}

test('pointing at a name or a label in the console or the lesson highlights it @release', async ({
  page,
}) => {
  await openHeld(page, '#lesson=a-pod-drifts-away');
  const label = page.locator('.reader .label', { hasText: 'app=web' }).first();
  await advanceUntil(page, label);
  await label.hover();
  await expect.poll(() => highlighted(page)).toBe('label/app=web');
  await run(page, 'kubectl expose deploy web --port=80; clear');
  await run(page, 'kubectl get svc web');
  await run(page, 'kubectl get deploy web');
  const row = (hasText: RegExp): Locator => page.locator('.xterm-rows > div', { hasText });
  await page.mouse.move(...(await startOf(row(/^web\s+\d\/\d/))));
  await expect.poll(() => highlighted(page)).toBe('Deployment');
  await page.mouse.move(...(await startOf(row(/^web\s+ClusterIP/))));
  await expect.poll(() => highlighted(page)).toBe('Service');
  await page.mouse.move(1, 1);
  await expect.poll(() => highlighted(page)).toBeUndefined();
  await page.locator('.reader p code', { hasText: /^web$/ }).first().hover();
  await expect.poll(() => highlighted(page)).toBe('Deployment');
  // The line starts with its indentation.
  await page.locator('.listing .label').hover({ position: { x: 60, y: 8 } });
  await expect.poll(() => highlighted(page)).toBe('label/app=web');
  await page.locator('.command b', { hasText: 'app=debug' }).first().hover();
  await expect.poll(() => highlighted(page)).toBe('label/app=debug');
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true });

  test('buttons replace keys, only tables stay unwrapped, and a tap highlights @release', async ({
    page,
  }) => {
    await page.goto('./?lang=en&empty');
    await holdClock(page);
    await page.getByRole('navigation').getByRole('button', { name: 'Console' }).tap();
    const field = page.getByLabel('Command');
    await field.fill('kubectl descr');
    await page.getByRole('button', { name: 'Tab: complete' }).tap();
    await expect(field).toHaveValue('kubectl describe ');
    await expect(field).toBeFocused();
    const command = 'kubectl get nodes worker-1 missing -o wide';
    await field.fill(command);
    await untilFinished(page, () => field.press('Enter'));
    const row = page.getByRole('log').getByText(/^worker-1\s+Ready/);
    const error = page.getByRole('log').getByText('"missing" not found');
    expect((await row.boundingBox())?.height).toBeCloseTo(18, 0);
    expect(await error.evaluate((line) => line.scrollWidth - line.clientWidth)).toBe(0);
    await page.touchscreen.tap(...(await startOf(row)));
    await expect.poll(() => highlighted(page)).toBe('machine/worker-1');
    await page.getByRole('button', { name: 'Older line' }).tap();
    await expect(field).toHaveValue(command);
    expect(await highlighted(page)).toBeUndefined();
    await page.getByRole('button', { name: 'Ctrl+C' }).tap();
    await expect(field).toHaveValue('');
  });
});
