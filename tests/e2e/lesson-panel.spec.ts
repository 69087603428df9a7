/** The lesson panel: guesses, terms, Show me, the inspector beside it, and clicked commands. */
import { expect, type Page, test } from '@playwright/test';
import {
  askForHints,
  atStep,
  crashTheWebsite,
  chooseHelp,
  finishStep,
  guess,
  inPanel,
  press,
  readToEnd,
  turnTo,
} from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleField,
  consoleText,
  inClusterView,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  showNodes,
  startCommand,
  storeText,
  untilFinished,
  waitForPrompt,
  waitUntilStored,
} from './page.ts';

test('a guess comes before the action and is repeated after it; Show me earns nothing', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);

  const term = inPanel(page, '.term').first();
  const definition = page.getByRole('tooltip');
  await term.click();
  await expect(definition).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(definition).toHaveCount(0);
  await term.press('Enter');
  await expect(definition).toContainText(await term.innerText(), { ignoreCase: true });
  await page.keyboard.press('Tab');
  await expect(definition).toHaveCount(0);

  await run(page, 'kubectl get nodes');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await readToEnd(page);
  // F9 works while the console has the focus.
  await page.keyboard.press('F9');
  await atStep(page, 1);
  const command = inPanel(page, '.task .command');
  await expect(command).toBeDisabled();
  const [wrong, right] = ['On your laptop', 'On one node'];
  await press(page, `.option:has-text("${wrong}")`);
  await expect(command).toContainText('Run');

  await chooseHelp(page, 'Show me');
  await waitUntilStored(page, '"do":"show"');
  await page.getByRole('button', { name: 'Stop and let me try' }).click();
  await expect.poll(() => storeText(page)).not.toContain('"do":"show"');
  await reloadHeld(page);
  await atStep(page, 1);
  await expect(inPanel(page, '.guess')).toContainText(wrong);

  await press(page, '.task .command');
  await advanceUntil(page, inClusterView(page, /^Pod web/));
  await run(page, 'kubectl get pods');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await expect(inPanel(page, '.outcome')).toContainText(`You guessed: ${wrong}`);
  await expect(inPanel(page, '.outcome')).toContainText(`The answer: ${right}`);

  await page.locator('.subject-picture .is-text', { hasText: /^web$/ }).click();
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('web');
  // A trial click fails if something covers the element.
  await inPanel(page, '.task p').first().click({ trial: true });
  await inPanel(page, '.pinned').click({ trial: true });
  expect(errors).toEqual([]);
});

test('the keyboard leads through a guess and a question, and rereads an earlier step @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const { keyboard } = page;
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);
  await run(page, 'ls');
  await expect(page.locator('.help-message')).toHaveCount(0);
  await run(page, 'kubectl get nodse');
  await expect(page.locator('.help-message')).toContainText('You typed nodse');
  await run(page, 'kubectl get nodes');
  await advanceUntil(page, inPanel(page, '.outcome'));
  const explanation = await inPanel(page, '.outcome > p').first().innerText();
  await readToEnd(page);
  await keyboard.press('F9');
  await expect(inPanel(page, '.prediction')).toBeFocused();
  await keyboard.press('Tab');
  await keyboard.press('Enter');
  await expect(inPanel(page, '.task .command')).toBeFocused();
  await untilFinished(page, () => keyboard.press('Enter'));
  await run(page, 'kubectl get pods');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await readToEnd(page);

  await page.getByRole('button', { name: 'Step 1 of 6' }).press('Enter');
  await expect(inPanel(page, '.earlier')).toContainText(explanation);
  await expect(inPanel(page, '.task')).toBeHidden();
  await expect(inClusterView(page, /^Pod web/)).toBeAttached();
  await keyboard.press('F9');
  await atStep(page, 1);
  await keyboard.press('F9');
  await crashTheWebsite(page);
  await readToEnd(page);

  // A question does not interrupt a line that is being typed.
  await consoleField(page).focus();
  await keyboard.type('echo');
  await keyboard.press('F9');
  await atStep(page, 4);
  await expect(consoleField(page)).toBeFocused();
  await keyboard.press('F6');
  await inPanel(page, '.option').filter({ hasText: 'One image' }).press('Enter');
  await expect(inPanel(page, '.foot .big')).toBeFocused();
  await readToEnd(page);
  await keyboard.press('Enter');
  await expect(inPanel(page, '.outcome')).toBeInViewport();
  await readToEnd(page);
  await keyboard.press('Enter');
  await atStep(page, 5);
  await expect(inPanel(page, '.scroller')).toBeFocused();
  expect(errors).toEqual([]);
});

test('on a phone, a step opens with its question, and the guess leads to the command @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 750 });
  await openLesson(page, 'affinity-and-taints');
  const command = inPanel(page, '.task .command').first();
  await expect(inPanel(page, '.prediction')).toBeInViewport({ ratio: 0.99 });
  await expect(command).toBeDisabled();
  await guess(page);
  await expect(command).toBeEnabled();
  await expect(command).toBeInViewport({ ratio: 0.99 });
});

/** Opens the first lesson, and returns the command button of its hints: `kubectl get nodes`. */
async function openWithButton(page: Page) {
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);
  await askForHints(page);
  return turnTo(inPanel(page, '.hint .command'));
}

test('a clicked command waits for the prompt, and says why @release', async ({ page }) => {
  const errors = collectErrors(page);
  const button = await openWithButton(page);
  const queue = page.locator('.queue');
  const shows = (text: string) => async () => (await consoleText(page)).includes(text);

  await startCommand(page, 'kubectl edit namespace default');
  await advanceUntil(page, page.getByRole('button', { name: 'Close without saving' }));
  await (await turnTo(button)).click();
  await expect(queue).toContainText('open in the editor');
  await expect(button).toContainText('Waiting');
  await queue.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Close without saving' }).click();
  await advanceUntil(page, shows('Edit cancelled'));
  await waitForPrompt(page);

  await startCommand(page, 'ssh worker-1');
  await advanceUntil(page, shows('@worker-1'));
  await (await turnTo(button)).dblclick();
  await expect(queue).toContainText('Leave it with exit');
  await expect(queue.getByRole('listitem')).toHaveText(['kubectl get nodes']);
  // What the learner is typing meanwhile is kept.
  await consoleField(page).pressSequentially('echo mine');
  await queue.getByRole('button', { name: 'Run exit' }).click();
  await advanceUntil(page, inPanel(page, '.outcome'));
  await expect(queue).toHaveCount(0);
  await expect.poll(() => consoleText(page)).toMatch(/worker-2 +Ready[^]*\$ echo mine\s*$/);
  expect(errors).toEqual([]);
});

test.describe('on a phone', () => {
  const viewport = { width: 390, height: 750 };
  test.use({ viewport, hasTouch: true });

  test('task, goal, input and output share the screen, also with the keyboard', async ({
    page,
  }) => {
    const errors = collectErrors(page);
    const input = page.getByLabel('Command', { exact: true });
    const log = page.getByRole('log');
    const picture = page.locator('#pane-main');
    const work = [inPanel(page, '.task p').first(), inPanel(page, '.goals'), input];
    const expectInView = (...parts) =>
      Promise.all(parts.map((part) => expect(part).toBeInViewport({ ratio: 0.9 })));
    await openLesson(page, 'what-is-kubernetes');
    await atStep(page, 0);
    await expectInView(picture, ...work);

    await input.tap();
    await page.setViewportSize({ ...viewport, height: 420 });
    await expect(picture).toBeHidden();
    await input.fill('printf %s_ no newline');
    await untilFinished(page, () => input.press('Enter'));
    await expectInView(...work, log.getByText('no_newline_'));
    await input.fill('kubectl get nodes');
    await input.press('Enter');
    await advanceUntil(page, inPanel(page, '.outcome'));
    await expect(input).not.toBeFocused();
    await page.setViewportSize(viewport);
    await expectInView(picture, inPanel(page, '.outcome h3'), log.getByText('worker-2'));

    await page.locator('.console-pane .maximise').tap();
    await expectInView(log.getByText('no_newline_'));
    await page.locator('nav .solved').tap();
    await finishStep(page);
    await atStep(page, 1);
    await expect(log).toBeHidden();
    expect(errors).toEqual([]);
  });
});

test("a lesson does not change the user's own cluster, and the user can return to it", async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl create deployment mine --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment mine/)).toBeAttached();
  const reader = page.getByRole('region', { name: 'Lesson' });
  await reader.getByRole('button', { name: 'Lessons' }).click();
  await page.locator('a.title[href="#lesson=your-first-pod"]').click();
  await atStep(page, 0);
  await showNodes(page);
  await expect(inClusterView(page, /^Deployment mine/)).toHaveCount(0);
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^Your own cluster/ }).click();
  await expect(inClusterView(page, /^Deployment mine/)).toBeAttached();
});

test('a new step opens at its task, without the diagnosis of an unrelated object @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openLesson(page, 'helm');
  await run(page, 'helm repo add podinfo https://stefanprodan.github.io/podinfo');
  await run(page, 'helm install web podinfo/podinfo');
  const note = page.locator('.lesson-note, .help-message').filter({ hasText: 'lonely' });
  await run(page, 'kubectl create service clusterip lonely --tcp=80; sleep 20');
  await inPanel(page, '.goals input').fill('6.14.1');
  await page.keyboard.press('Enter');
  await finishStep(page);
  await atStep(page, 1);
  await expect(note).toHaveCount(0);
  await expect(inPanel(page, '.scroller')).toHaveJSProperty('scrollTop', 0);
  await expect(inPanel(page, '.task p').first()).toBeInViewport({ ratio: 1 });
});

test('a very low panel scrolls, and does not cover the tabs below it @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 750 });
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);
  await page.setViewportSize({ width: 390, height: 330 });
  await inPanel(page, '.task .term').first().click({ trial: true });
  await inPanel(page, '.stuck').click({ trial: true });
  await page.getByRole('button', { name: 'Console', exact: true }).click();
  await expect(page.getByLabel('Command', { exact: true })).toBeVisible();
});
