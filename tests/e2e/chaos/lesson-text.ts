/** The controls inside a lesson's text. */
import { goToLesson } from './navigation.ts';
import { reachPrompt, readTerminal } from './typing.ts';
import { isShown, type User } from './user.ts';

/** Opens a lesson whose first step has a gap, and runs the command with a wrong entry. */
export async function fillGap(user: User): Promise<void> {
  await goToLesson(user, 'coredns');
  await reachPrompt(user);
  await user.showPane('reader');
  const gap = user.page.locator('.reader .with-gaps input:enabled').first();
  if (!(await isShown(gap))) return;
  const word = user.newWord();
  await gap.fill(word);
  await user.enter('a command with a gap is an input', () => gap.press('Enter'));
  await user.showPane('console');
  await user.playUntil('the console answers', async () => {
    const { text } = await readTerminal(user);
    return new RegExp(`${word}.?:Nosuchfile`).test(text) || `it shows: ${text.slice(-100)}`;
  });
}
