/** Opens the dialog that turns the session into an assignment. */
import { mount, unmount } from 'svelte';
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { copyIncidentLink } from '../../learning/on-call/actions.ts';
import { messages as onCall } from '../../learning/on-call/messages.ts';
import { setFragment } from '../../route/address.ts';
import { followAddress } from '../../state/navigation.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { askToConfirm } from '../../ui/ask-to-confirm.ts';
import { notify } from '../../ui/notices.svelte.ts';
import AssignmentDialog from './AssignmentDialog.svelte';
import { AssignmentDraft } from './draft.svelte.ts';
import { assignmentMessages } from './messages.ts';
import type { OwnAssignment } from './own-assignments.ts';

export async function openAssignment(): Promise<void> {
  const { lessonId = '' } = world;
  // The dialog would list the commands that broke the shop.
  if (parseIncidentId(lessonId)) {
    const action = { text: onCall.current.copyLink, run: () => void copyIncidentLink(lessonId) };
    return notify(onCall.current.asAssignment, 'good', action);
  }
  const draft = new AssignmentDraft();
  // A teacher who has tried the assignment continues with the session that it was made from.
  if (world.lessonId !== undefined && world.lessonId === draft.saved.tried?.id) {
    setFragment(draft.saved.tried.from, true);
    await followAddress();
  } else if (draft.saved.isReopened && !draft.hasUnkeptText) draft.reset();
  await showDialog(draft);
}

/** Opens the dialog with an assignment that the teacher made earlier. */
export async function editAssignment(own: OwnAssignment): Promise<void> {
  const draft = new AssignmentDraft();
  const { edit, confirmReplace } = assignmentMessages.current;
  const isInDraft = draft.saved.isReopened && draft.replaced?.id === own.id;
  if (!isInDraft) {
    if (draft.hasUnkeptText && !(await askToConfirm(edit, confirmReplace))) return;
    draft.reset(own);
  }
  await showDialog(draft);
}

async function showDialog(draft: AssignmentDraft): Promise<void> {
  if (document.querySelector('dialog.assignment') !== null) return;
  const shown = mount(AssignmentDialog, {
    target: document.body,
    props: { draft, onclose: () => void unmount(shown) },
  });
  await draft.load();
}
