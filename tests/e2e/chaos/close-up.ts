/** Opening a close-up, and using its controls. */
import type { Locator } from '@playwright/test';
import { names } from './names.ts';
import { createWebsite, goToLatest } from './time-travel.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

/** Opens the close-up of a Pod from its menu. */
async function openCloseUp(user: User): Promise<void> {
  const { page } = user;
  await goToLatest(user);
  await runCommand(user, createWebsite);
  await user.click(user.choice(names.page((m) => m.views.nodes)));
  const pod = page.locator('[data-tree]', { hasText: /^\s*Pod / }).first();
  await user.playUntil('the node view has a Pod', async () => (await pod.count()) > 0);
  await pod.press('Shift+F10');
  await user.click(page.getByRole('menuitem', { name: names.page((m) => m.views['close-up']) }));
}

/** Moves the cluster to a moment of a close-up's lanes, if it has any. */
async function chooseMoment(user: User, closeUp: Locator): Promise<void> {
  const forms = closeUp.getByRole('combobox');
  if (await isShown(forms.filter({ has: user.page.locator('[value=lanes]') }))) {
    await forms.selectOption('lanes');
    await user.see('the lanes are drawn', closeUp.and(user.page.locator('[data-form=lanes]')));
  }
  const times = closeUp.locator('.is-times').last();
  if (!(await isShown(times))) return;
  const { now } = await readWorld(user.page);
  await times.click({ position: { x: 2, y: 2 }, force: true });
  await user.until('the cluster goes back', async () => (await readWorld(user.page)).now < now);
  await user.settle();
}

export async function useCloseUp(user: User, variant: string): Promise<void> {
  const closeUp = user.page.locator('.close-up[aria-busy=false]');
  const drawing = closeUp.locator('.subject-picture');
  const stop = user.button(names.closeUp((m) => m.stop));
  await user.until('a replay ends', async () => !(await isShown(stop)));
  if (variant === 'open' || !(await isShown(drawing))) await openCloseUp(user);
  await user.see('a close-up is drawn', drawing);
  // Which of these there are depends on the picture and on the window.
  const control = {
    cluster: user.button(names.closeUp((m) => m.wholeCluster)),
    replay: user.button(names.closeUp((m) => m.playAgain)),
    browser: user.button(names.closeUp((m) => m.browser)),
    close: user.button(names.closeUp((m) => m.close)),
    pick: closeUp.locator('[data-pick]'),
  }[variant];
  if (control && (await isShown(control))) await control.first().press('Enter');
  if (variant === 'moment') await chooseMoment(user, closeUp);
  if (variant === 'cluster')
    await user.see('the whole cluster is shown', user.page.locator('.stage'));
  const forms = closeUp.getByRole('combobox');
  if (variant === 'form' && (await isShown(forms))) await forms.selectOption({ index: 1 });
}
