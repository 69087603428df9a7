/** The side panel names settings that have no effect in the simulation. */
import { expect, test } from '@playwright/test';
import { advance, openHeld, run } from './page.ts';

test('the panel lists a setting that is not simulated for as long as a program runs with it', async ({
  page,
}) => {
  await openHeld(page);
  const note = page.getByRole('region', { name: 'Lesson' }).getByRole('group');
  const restart = (node: string, flags: string) =>
    run(
      page,
      `ssh ${node} 'echo KUBELET_EXTRA_ARGS=${flags} > /etc/default/kubelet; systemctl restart kubelet'; sleep 3`,
    );
  await restart('worker-1', '--oom-score-adj=5');
  await restart('worker-2', '--oom-score-adj=5');
  await expect(note).toContainText('Kubarium does not simulate 1 setting');
  await expect(note.getByRole('listitem')).toHaveText(/^kubelet\s+--oom-score-adj/);
  const address = 'manual/en/settings.html#program-kubelet';
  await expect(note.getByRole('link')).toHaveAttribute('href', address);
  await restart('worker-1', '');
  await expect(note).toBeVisible();
  await run(page, 'ssh worker-2 poweroff');
  await advance(page, 60_000);
  await expect(note).toBeHidden();
});
