/** Imports a plan's file into the teacher's own plans. */
import { mount, unmount } from 'svelte';
import { notify } from '../../ui/notices.svelte.ts';
import ImportDialog from './ImportDialog.svelte';
import { editorMessages } from './messages.ts';
import { readPlanFile } from './plan-files.ts';

/** Asks whether to continue the plan or to adapt it, and opens it in the editor. */
export async function importPlan(text: string, file: string): Promise<void> {
  const own = await readPlanFile(text);
  if ('problem' in own)
    return notify(editorMessages.current.unreadable(file, own.problem.slice(0, 300)), 'bad');
  const shown = mount(ImportDialog, {
    target: document.body,
    props: { own, onclose: () => void unmount(shown) },
  });
}
