/**
 * Tracks the files that are open in an editor. A simulated terminal sends whole lines, so a
 * full-screen editor cannot run in it. Instead the page shows the file, and the process waits.
 */
import type { Inbox } from './inbox.ts';
import type { Machine } from './machine.ts';

/** The result of editing a file: its new text, or undefined if it is unchanged. */
export interface EditResult {
  readonly text: string | undefined;
}

const open = new WeakMap<Machine, Map<string, Inbox<EditResult>>>();

/** The machine's open files, by absolute path. */
export function openFiles(machine: Machine): Map<string, Inbox<EditResult>> {
  const found = open.get(machine) ?? new Map<string, Inbox<EditResult>>();
  open.set(machine, found);
  return found;
}
