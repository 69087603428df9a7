/** Working on a graded assignment, and playing a demo. */
import { readFileSync } from 'node:fs';
import { advance } from '../page.ts';
import { names } from './names.ts';
import { goToLesson } from './navigation.ts';
import { goToLatest } from './time-travel.ts';
import { closeCommandEditors, runCommand } from './typing.ts';
import { InvariantError, isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

const assignment = 'run-a-web-server';

async function continueLesson(user: User, id: string): Promise<void> {
  if ((await readWorld(user.page)).lessonId !== id) await goToLesson(user, id);
  await goToLatest(user);
  await closeCommandEditors(user);
}

/** Returns the points that the lesson panel shows, or NaN. */
async function shownPoints({ page }: User): Promise<number> {
  const [text = ''] = await page.locator('.reader .grade').allTextContents();
  return Number(/\d+/.exec(text)?.[0]);
}

async function handIn(user: User): Promise<void> {
  const { page } = user;
  const shown = await shownPoints(user);
  await user.click(user.button(names.lesson((m) => m.handIn)));
  const save = user.button(names.lesson((m) => m.saveFile));
  // A learner who follows a plan is first offered the file with all tasks.
  const onlyThis = user.button(names.learnerPlan((m) => m.onlyThisTask));
  await user.see('the dialog opens', save.or(onlyThis));
  if (await isShown(onlyThis)) await user.click(onlyThis);
  await user.see('a result can be saved', save);
  await page.getByRole('textbox', { name: names.lesson((m) => m.yourName) }).fill('Ada');
  const [download] = await Promise.all([page.waitForEvent('download'), user.click(save)]);
  const { result } = JSON.parse(readFileSync(await download.path(), 'utf8'));
  if (!(result.grade.points >= shown))
    throw new InvariantError('a result has the shown points', `${result.grade.points} < ${shown}`);
  await page.keyboard.press('Escape');
}

export async function workOnAssignment(user: User, variant: string): Promise<void> {
  await continueLesson(user, assignment);
  const { lesson } = await readWorld(user.page);
  await runCommand(user, 'kubectl create deploy web --image=nginx:1.30');
  await advance(user.page, 5_000);
  await user.showPane('reader');
  if (lesson?.step === 'deploy')
    await user.playUntil('a met goal earns points', async () => (await shownPoints(user)) >= 2);
  const skip = user.button(names.lesson((m) => m.graded.skip));
  if (variant === 'skip' && (await isShown(skip))) {
    await user.click(skip);
    await user.click(user.page.locator('dialog[open]').locator(skip));
    await user.playUntil(
      'a skipped step ends',
      async () => (await readWorld(user.page)).lesson?.step !== lesson?.step,
    );
  }
  if (variant === 'hand-in') await handIn(user);
}

/** Presses the demo's big button, and plays some seconds. The next action may find it in mid-step. */
export async function playDemo(user: User): Promise<void> {
  await continueLesson(user, 'one-goes-one-comes');
  await user.showPane('reader');
  const onward = user.page.locator('.foot .big:enabled');
  await user.playUntil('a demo can go on', () => isShown(onward));
  const countLines = async (): Promise<number> =>
    (await readWorld(user.page)).session.inputs.filter(({ input }) => input.type === 'line').length;
  const before = await countLines();
  const types =
    (await isShown(user.page.locator('.then .typed'))) && (await readWorld(user.page)).isAtPrompt;
  await user.click(onward);
  if (types)
    await user.until('a demo types its command', async () => (await countLines()) > before);
  await advance(user.page, 3_000);
}
