/** Deploying enough workloads for the application view to become a map. */
import { advance } from '../page.ts';
import { names } from './names.ts';
import { goToSandbox } from './navigation.ts';
import { goToLatest } from './time-travel.ts';
import { runCommand } from './typing.ts';
import type { User } from './user.ts';
import { readWorld } from './world.ts';

export async function showMap(user: User, variant: string): Promise<void> {
  if ((await readWorld(user.page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await goToLatest(user);
  await runCommand(user, 'for i in {1..7}; do kubectl create deploy a$i --image=nginx; done');
  await advance(user.page, 3_000);
  await user.click(user.choice(names.page((m) => m.views.application)));
  const details = user.button(names.application((m) => m.showDetails));
  await user.see('seven workloads get a map', details);
  if (variant === 'details') await user.click(details);
}
