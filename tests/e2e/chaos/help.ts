/** Making a mistake, and asking for help. */
import { names } from './names.ts';
import { firstLesson, goToLesson, goToSandbox } from './navigation.ts';
import { goToLatest } from './time-travel.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

/** An earlier action, such as deploying files, may have agreed to all stand-ins. Then nothing is offered. */
const withoutAgreement = 'standin --remove --auto; standin --remove --builds';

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
  await runCommand(user, `${withoutAgreement}; docker pull jane/${user.newWord()}`);
  const offer = page.locator('[data-message=lacking-images] .offer');
  await user.see('a missing image gets an offer', offer);
  await user.enter('the offer is an input', () => user.click(offer));
  await user.playUntil(
    'a stand-in ends the offer',
    async () => !(await isShown(offer)) || 'it stays',
  );
}

/** Runs a stand-in that names a Service, and opens its card from the call in the application view. */
export async function openAssumedCall(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await goToLatest(user);
  const name = user.newWord();
  await runCommand(
    user,
    `standin jane/${name}:1; kubectl create service clusterip ${name} --tcp=80; kubectl run ${name} --image=jane/${name}:1 --env=API_URL=http://${name}`,
  );
  await user.click(user.choice(names.page((m) => m.views.application)));
  const call = page.locator('[data-row^="call/"]', { hasText: name }).first();
  await user.playUntil('the application view has the call', async () => (await call.count()) > 0);
  await call.press('Enter');
  await user.see('the card opens', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
}

/** Builds an image that needs a compiler, and takes the offer of a stand-in. */
export async function useStandInBuild(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await runCommand(
    user,
    `${withoutAgreement}; echo FROM jane/${user.newWord()} | docker build -q -`,
  );
  const offer = page.locator('[data-message=stand-in-build] .offer');
  await user.see('a failed build gets an offer', offer);
  await user.enter('the offer is an input', () => user.click(offer));
  await user.playUntil(
    'agreeing ends the offer',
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
  // The timeline starts before the first step.
  if (!(await isShown(text))) await goToLatest(user);
  for (const key of ['ArrowLeft', 'ArrowRight']) await text.press(key);
}

/** Opens an image's card from the diagnosis of a failure that follows from a guess. */
export async function followGuess(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  const name = user.newWord();
  await runCommand(
    user,
    `standin jane/${name}; kubectl run ${name} --image=jane/${name} --command -- sh -ec 'render; cat /tmp/page'; sleep 20`,
  );
  // An earlier action may have broken the cluster, so that the Pod fails for another reason.
  await user.showPane('reader');
  const button = page.locator('.reader [data-guess]').first();
  if (!(await isShown(button))) return;
  await user.click(button);
  await user.see('a guess opens its card', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
}
