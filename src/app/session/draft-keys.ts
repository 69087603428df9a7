/**
 * The keys of stored drafts. A draft has a name within its session:
 *
 *     edit:session:SESSION\nfile:PATH       a file of the editor
 *     edit:session:SESSION\nprogram:FILE    a file that vim, nano or `kubectl edit` has open
 *
 * Up to 1.2.0, all sessions of a lesson, and all others, shared their drafts:
 *
 *     PATH                                  the editor, outside lessons
 *     lesson:[foreign/]ID:PATH              the editor, in a lesson
 *     edit:lesson:[foreign/][ID]:FILE       a program
 *     edit:/PATH\nTEXT                      a program in any session but a task's, before 1.0.0
 */
import { bestKeyFor, isBestKey, isForeignKey, isSandboxKey } from './session-keys.ts';

const SESSION = 'edit:session:';
export const FILE_DRAFT = 'file:';
export const PROGRAM_DRAFT = 'program:';

export const draftKey = (session: string, name: string): string => `${SESSION}${session}\n${name}`;

/** Returns undefined for a shared draft of an earlier release. */
export function parseDraftKey(key: string): { session: string; name: string } | undefined {
  const end = key.indexOf('\n');
  if (!key.startsWith(SESSION) || end < 0) return undefined;
  return { session: key.slice(SESSION.length, end), name: key.slice(end + 1) };
}

/** Returns the name of a shared draft in a session, or undefined if that session did not show it. */
export function nameOfSharedDraft(
  key: string,
  session: string,
  lesson: string | undefined,
): string | undefined {
  if (isBestKey(session)) return undefined;
  const owner = `lesson:${isForeignKey(session) ? 'foreign/' : ''}${lesson ?? ''}:`;
  if (key.startsWith(`edit:${owner}`)) return PROGRAM_DRAFT + key.slice(`edit:${owner}`.length);
  if (key.startsWith(owner)) return FILE_DRAFT + key.slice(owner.length);
  if (key.startsWith('edit:/') && (isSandboxKey(session) || bestKeyFor(session)))
    return PROGRAM_DRAFT + key.slice('edit:'.length);
  return isSandboxKey(session) && !/^(lesson|edit):/.test(key) ? FILE_DRAFT + key : undefined;
}
