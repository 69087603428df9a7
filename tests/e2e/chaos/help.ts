/** Making a mistake, and asking for help. */
import { firstLesson, goToLesson, goToSandbox } from './navigation.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

/** Takes the next level of "I'm stuck", unless that would replace the attempt. */
export async function askForHelp(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId === undefined) await goToLesson(user, firstLesson);
  await runCommand(user, 'kubctl get pods');
  await user.see('a typo gets a message', page.locator('.help-message'));
  await user.showPane('reader');
  await user.click(page.locator('.reader .lesson-menu'));
  await user.see('a menu opens', page.locator('.floating .item'));
  await page.keyboard.press('Escape');
  await user.click(page.locator('.reader .stuck'));
  const level = page
    .locator(':is([aria-describedby$=-hint], [aria-describedby$=-cause], [aria-describedby$=-ask])')
    .first();
  const isDialog = (await level.getAttribute('aria-describedby'))?.endsWith('ask');
  await user.click(level);
  if (!isDialog) return;
  await user.see('a dialog opens', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
}

/** Pulls an image that Kubarium lacks, and takes the offer of a stand-in. */
export async function useStandIn(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await runCommand(user, `docker pull jane/${user.newWord()}`);
  const offer = page.locator('[data-message=lacking-images] .offer');
  await user.see('a missing image gets an offer', offer);
  await user.enter('the offer is an input', () => user.click(offer));
  await user.playUntil(
    'a stand-in ends the offer',
    async () => !(await isShown(offer)) || 'it stays',
  );
}

/** Walks through the names of a lesson's text, and leaves one highlighted for the next action. */
export async function pointAtName(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId === undefined || (await user.isInDemo()))
    await goToLesson(user, firstLesson);
  await user.showPane('reader');
  const text = page.locator('.reader .scroller:visible').first();
  for (const key of ['ArrowLeft', 'ArrowRight']) await text.press(key);
}
