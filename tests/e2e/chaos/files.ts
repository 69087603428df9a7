/** Bringing a chapter of a large repository, or an application to deploy. */
import type { Locator } from '@playwright/test';
import { applicationZip } from '../../fixtures/application-zip.ts';
import { courseZip } from '../../fixtures/course-zip.ts';
import { names } from './names.ts';
import { chooseInSessionMenu, goToSandbox, leave } from './navigation.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

export async function addChapter(user: User, variant: string): Promise<void> {
  const { page } = user;
  await runCommand(user, 'git clone https://github.com/jane/course');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    chooseInSessionMenu(
      user,
      names.page((m) => m.addFiles),
    ),
  ]);
  await chooser.setFiles(courseZip());
  const dialog = page.getByRole('dialog', { name: names.files((m) => m.chooseChapters) });
  await user.click(dialog.getByRole('checkbox'));
  if (variant === 'cancel') await page.keyboard.press('Escape');
  else {
    const copy = dialog.getByRole('button', { name: names.files((m) => m.copy) });
    await user.enter('a chapter is copied', () => user.click(copy));
    await user.see('a chapter is copied', page.locator('.notice', { hasText: '~/course-main' }));
  }
  await user.until('the choice of chapters closes', async () => !(await isShown(dialog)));
}

export async function deployFiles(user: User, variant: string): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await runCommand(user, 'true');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    chooseInSessionMenu(
      user,
      names.page((m) => m.addFiles),
    ),
  ]);
  await chooser.setFiles(applicationZip());
  const dialog = page.getByRole('dialog', { name: names.deploy((m) => m.title) });
  await user.see('added files get an offer', dialog);
  if (variant === 'later') {
    await page.keyboard.press('Escape');
    await chooseInSessionMenu(
      user,
      names.page((m) => m.deployFiles),
    );
    await user.see('the offer opens again', dialog);
  }
  const deployWith = async (button: Locator): Promise<void> => {
    const count = async (): Promise<number> =>
      JSON.stringify((await readWorld(page)).session.inputs).split('standin --auto &&').length;
    const before = button === inCloud ? 1 : await count();
    await user.click(button);
    await user.playUntil('the commands of the offer run', async () => {
      const { session } = await readWorld(page);
      const hasMoved = session.world.startsWith('cloud');
      return ((button !== inCloud || hasMoved) && (await count()) > before) || 'no line arrived';
    });
    await user.playUntil('the commands end', async () => (await readWorld(page)).isAtPrompt);
  };
  const inCloud = dialog.getByRole('button', { name: names.deploy((m) => m.deployInCloud) });
  if (variant !== 'cloud' || !(await isShown(inCloud)))
    return deployWith(dialog.locator('li .button').first());
  user.commands.delete(undefined);
  await leave(user, () => deployWith(inCloud));
}
