/** Bringing a chapter of a large repository. */
import { courseZip } from '../../fixtures/course-zip.ts';
import { names } from './names.ts';
import { chooseInSessionMenu } from './navigation.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';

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
