/** Offers to restore the work in one submission, which a learner may bring to a new computer. */
import { mount, unmount } from 'svelte';
import { can } from '../route/capabilities.ts';
import { FILE_MAX } from '../session/read-file.ts';
import { runTask } from '../state/connection/run-task.ts';
import { navigation } from '../state/navigation.svelte.ts';

const readLimitMs = 60_000;

/** Returns false if the files are no single submission, or are to be marked. */
export async function offerRestore(files: readonly File[]): Promise<boolean> {
  const [file] = files;
  if (file === undefined || files.length > 1 || file.size > FILE_MAX) return false;
  if (!can.adoptWork || navigation.page === 'marks') return false;
  // A dropped folder cannot be read.
  const start = await file
    .slice(0, 200)
    .text()
    .catch(() => '');
  if (!/"format"\s*:\s*"kubarium-submission"/.test(start)) return false;
  const [submission, { ownPlans }, { default: RestoreDialog }] = await Promise.all([
    runTask('parseSubmission', [await file.text()], readLimitMs).catch(() => undefined),
    import('../teaching/plan/own-plans.ts'),
    import('../learning/plan/RestoreDialog.svelte'),
  ]);
  if (submission === undefined || 'error' in submission) return false;
  if (ownPlans.find(submission.plan.id) !== undefined) return false;
  return new Promise((resolve) => {
    const onclose = (isForMarking: boolean): void =>
      void unmount(shown).then(() => resolve(!isForMarking));
    const shown = mount(RestoreDialog, { target: document.body, props: { submission, onclose } });
  });
}
