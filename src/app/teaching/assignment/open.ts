/** Opens the dialog that turns the session into an assignment. */
import { mount, unmount } from 'svelte';
import { followAddress } from '../../learning/lesson/route.svelte.ts';
import { setFragment } from '../../session/address.ts';
import { world } from '../../state/world.svelte.ts';
import AssignmentDialog from './AssignmentDialog.svelte';
import { AssignmentDraft } from './draft.svelte.ts';

export async function openAssignment(): Promise<void> {
  const draft = new AssignmentDraft();
  // A teacher who has tried the assignment continues with the session that it was made from.
  if (world.lessonId !== undefined && world.lessonId === draft.saved.tried?.id) {
    setFragment(draft.saved.tried.from, true);
    await followAddress();
  }
  if (document.querySelector('dialog.assignment') !== null) return;
  const shown = mount(AssignmentDialog, {
    target: document.body,
    props: { draft, onclose: () => void unmount(shown) },
  });
  await draft.load();
}
