/** Tells the user when `sh` runs a command that only bash has, in an image whose real `sh` is dash. */
import { showNote } from '../../host/notes/not-simulated.ts';
import type { Process } from '../../host/processes/process.ts';
import { hasDashEcho } from '../builtins/echo.ts';

/** By the type of a compound command, or the name of a builtin. */
const bashOnly = new Map([
  ['condition', '[[ ]]'],
  ['arithmetic', '(( ))'],
  ['count', 'for (( ))'],
  ...['source', 'let', 'declare', 'shopt', 'pushd'].map((name) => [name, name] as const),
]);

export function noteBashSyntax(
  { isBash, process }: { readonly isBash: boolean; readonly process: Process },
  command = '',
): void {
  const syntax = isBash ? undefined : bashOnly.get(command);
  if (syntax !== undefined && hasDashEcho(process)) showNote(process, 'bashSyntax', { syntax });
}
