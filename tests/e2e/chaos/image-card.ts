/** Correcting what is assumed about an image. */
import { inClusterView } from '../page.ts';
import { names } from './names.ts';
import { goToSandbox } from './navigation.ts';
import { closeCommandEditors, runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

/** Saves a value on a stand-in's card, or leaves an invalid one there. */
export async function correctImage(user: User, variant: string): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await closeCommandEditors(user);
  const name = user.newWord();
  await runCommand(user, `standin jane/${name}; kubectl run ${name} --image=jane/${name}`);
  await user.click(user.choice(names.page((m) => m.views.nodes)));
  const pod = inClusterView(page, new RegExp(`^Pod ${name}`));
  await user.see('a new object is drawn', pod);
  await pod.first().press('Enter');
  await user.showPane('inspector');
  const open = () => user.click(page.locator('.inspector .images button'));
  await open();
  const card = page.getByRole('dialog', { name: names.imageCard((m) => m.title('*')) });
  const memory = card.getByRole('textbox', { name: names.imageCard((m) => m.fields.memory) });
  await user.see('the card opens', memory);
  await memory.fill(variant === 'save' ? '30Mi' : 'much');
  if (variant === 'save') await user.enter('the card is saved', () => memory.press('Enter'));
  else {
    await memory.press('Enter');
    await user.see('an invalid value gets a message', card.getByRole('alert'));
    await page.keyboard.press('Escape');
    await open();
    await user.until('typed text stays', async () => (await memory.inputValue()) === 'much');
    await page.keyboard.press('Escape');
  }
  await user.until('the card closes', async () => !(await isShown(card)));
  await page.keyboard.press('Escape');
}
