/** Holding a component, letting it take an item, and releasing it. */
import { inClusterView } from '../page.ts';
import { names } from './names.ts';
import { goToSandbox } from './navigation.ts';
import { closeCommandEditors, runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld } from './world.ts';

/** It holds the Job controller, which no other action needs. So the hold may stay. */
export async function holdController(user: User, variant: string): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== undefined || (await user.isInDemo()))
    await goToSandbox(user);
  await closeCommandEditors(user);
  const name = user.newWord();
  const create = (job: string) =>
    runCommand(user, `kubectl create job ${job} --image=busybox -- true`);
  const bar = page.getByRole('region', { name: names.holds((m) => m.title) });
  const button = (label: RegExp) => bar.getByRole('button', { name: label });
  await create(name);
  if (!(await isShown(bar))) {
    await user.click(user.choice(names.page((m) => m.views.nodes)));
    const job = inClusterView(page, new RegExp(`^Job ${name}`));
    await user.see('a new object is drawn', job);
    await job.first().press('Enter');
    await user.showPane('inspector');
    const hold = user.button(names.page((m) => m.holdActions.hold('job-controller')));
    await user.enter('a component is held', () => user.click(hold));
    await user.playUntil('a hold is shown', () => isShown(bar));
    await page.keyboard.press('Escape');
  }
  await create(`${name}-held`);
  await user.playUntil('a held queue fills', () => isShown(bar.getByRole('listitem')));
  if (variant === 'step')
    await user.enter('a step is entered', () =>
      user.click(button(names.holds((m) => m.stepOf('*')))),
    );
  if (variant !== 'release') return;
  await user.enter('a release is entered', () =>
    user.click(button(names.holds((m) => m.releaseOf('*')))),
  );
  await user.playUntil(
    'a released component is no longer shown',
    async () => !(await isShown(bar)),
  );
}
