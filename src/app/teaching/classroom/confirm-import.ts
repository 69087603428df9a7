import { askToConfirm } from '../../ui/ask-to-confirm.ts';
import { attendance } from './attendance.svelte.ts';
import { messages } from './messages.ts';

/** Asks before a learner imports a progress file without their name, since the class gets its work. */
export async function confirmImport(owner: unknown): Promise<boolean> {
  const name = attendance.membership?.name;
  if (name === undefined || owner === name) return true;
  return askToConfirm(messages.current.importAsOwn, messages.current.confirmImport(name));
}
