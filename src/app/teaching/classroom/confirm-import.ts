import { attendance } from './attendance.svelte.ts';
import { messages } from './messages.ts';

/** Asks before a learner imports a progress file without their name, since the class gets its work. */
export function confirmImport(owner: unknown): boolean {
  const name = attendance.membership?.name;
  if (name === undefined || owner === name) return true;
  return confirm(messages.current.confirmImport(name));
}
