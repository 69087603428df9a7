/** The one message after a mistake, "I'm stuck", and the few controls of the first lesson. */
import { expect, type Page, test } from '@playwright/test';
import {
  atStep,
  chooseHelp,
  editorShows,
  finishStep,
  guess,
  inPanel,
  pasteManifest,
} from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  inClusterView,
  openLesson,
  reloadHeld,
  run,
  showNodes,
  untilFinished,
  waitUntilStored,
} from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const messageOn = (page: Page) => page.locator('.help-message');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a mistake gets one whole message, which survives a reload, and whose action solves the step', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const message = messageOn(page);
  await openLesson(page, 'what-is-kubernetes');
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await guess(page);
  await run(page, 'kubectl run nginx --image=web');
  await advanceUntil(page, message);
  await expect(message).toContainText('have changed places');
  await expect(message).toBeInViewport({ ratio: 0.99 });
  await expect(inPanel(page, '.lesson-note, .goals small')).toHaveCount(0);
  await waitUntilStored(page, '--image=web');
  await reloadHeld(page);
  await advanceUntil(page, message);

  await chooseHelp(page, 'Ask someone');
  const question = page.getByLabel('Your question');
  await expect(question).toHaveValue(
    /starts the Pod `web`[^]*- \[ \] The Pod[^]*--image=web\npod\/nginx created/,
  );
  await question.pressSequentially('Why? ');
  await button(page, 'Copy').click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    await question.inputValue(),
  );
  await page.keyboard.press('Escape');

  await message.getByRole('button', { name: 'Undo yours' }).click();
  await expect.poll(() => consoleText(page)).toMatch(/\$ kubectl run web --image=nginx\s*$/);
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await run(page, 'kubectl get pods');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await expect(inClusterView(page, /^Pod nginx/)).toHaveCount(0);
  await expect(message).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('the message belongs to the moment that the timeline shows @release', async ({ page }) => {
  await openLesson(page, 'what-is-kubernetes');
  await run(page, 'sleep 5');
  await run(page, 'kubctl get nodes');
  await expect(messageOn(page)).toContainText('kubctl');
  const timeline = page.getByRole('slider', { name: 'Position on the timeline' });
  await timeline.press('Home');
  await expect.poll(() => consoleText(page)).not.toContain('kubctl');
  await expect(messageOn(page)).toHaveCount(0);
  await timeline.press('End');
  await expect(messageOn(page)).toContainText('kubctl');
});

test('in a challenge, the narration does not name a failed pull @release', async ({ page }) => {
  await openLesson(page, 'never-heard-of-it');
  await run(page, 'kubectl run extra --image=nosuch; sleep 20; kubectl get pod extra');
  await expect.poll(() => consoleText(page)).toContain('ImagePull');
  await button(page, 'Show everything that happened').click();
  const narration = page
    .getByRole('region', { name: 'Timeline' })
    .getByRole('list', { name: 'What is happening' });
  await expect(narration).toContainText('You created the Pod extra');
  await expect(narration).not.toContainText('could not pull');
});

test('"I’m stuck" leads from the hints to the cause, and then to Show me', async ({ page }) => {
  await openLesson(page, 'what-is-kubernetes');
  for (const name of ['Hint', 'Next hint', 'Next hint', 'Find the cause']) {
    await inPanel(page, '.stuck').press('Enter');
    await expect(button(page, name)).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(inPanel(page, '.hint').last()).toContainText('in the console, and press Enter');
  await expect(inPanel(page, '.hint').last()).toBeInViewport({ ratio: 0.99 });
  await expect(messageOn(page)).toContainText('Not used yet');
  await messageOn(page).getByRole('button', { name: 'Show me' }).click();
  await expect(button(page, 'Stop and let me try')).toBeVisible();
});

test('Find the cause compares with a solution, and its answer goes with the next attempt @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const message = messageOn(page);
  await openLesson(page, 'one-too-many');
  await guess(page);
  await run(page, 'kubectl scale replicaset day --replicas=4; sleep 10');
  await chooseHelp(page, 'Find the cause');
  await expect(message).toContainText('found 4');
  await chooseHelp(page, 'Find the cause');
  await expect(message).toContainText('you have 4 where a solution has 3', { timeout: 120_000 });
  await expect(message).toBeInViewport({ ratio: 0.99 });
  await chooseHelp(page, 'Find the cause');
  await expect(message).not.toContainText(/a solution/);
  await run(page, 'kubectl scale replicaset day --replicas=3');
  await expect(page.locator('[data-message=unlike-solution]')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('in a lesson, the message has the editor’s error and its fix @release', async ({ page }) => {
  await openLesson(page, 'your-first-manifest');
  await editorShows(page, 'web.yaml');
  await pasteManifest(
    page,
    'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: a\n  lables: {}\n',
  );
  await expect(messageOn(page)).toContainText('lables');
  await expect(page.locator('.editor .slip')).toHaveCount(0);
  await run(page, 'kubectl apply -f web.yaml');
  await button(page, 'Fix').click();
  await expect(messageOn(page)).toContainText('only when you apply the file');
});

test('a newcomer’s first lesson has few controls, and a menu has the others @release', async ({
  page,
}) => {
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  await holdClock(page);
  await atStep(page, 0);
  await expect(button(page, 'More controls')).toBeVisible();
  const controls = page.locator(
    ':is(button, a, select, [role=slider], [role=separator]):not(.term):visible',
  );
  expect(await controls.count()).toBeLessThanOrEqual(15);
  await showNodes(page);
  const picture = page.locator('.stage .picture');
  await expect(picture).toContainText('worker-1');
  await expect(picture).not.toContainText('kubelet');

  await button(page, 'More controls').click();
  await page.getByLabel('components in the picture').check();
  await expect(picture).toContainText('kubelet');
  await expect(button(page, 'Share')).toBeHidden();
  await button(page, 'Show all').click();
  await reloadHeld(page);
  await atStep(page, 0);
  await expect(button(page, 'Share')).toBeVisible();
  await expect(button(page, 'More controls')).toBeHidden();
});

test('a user of an earlier release keeps all controls', async ({ page }) => {
  await page.addInitScript(() => (localStorage['kubarium.settings'] = '{"hasLookedAround":true}'));
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  await atStep(page, 0);
  await expect(button(page, 'Share')).toBeVisible();
});
