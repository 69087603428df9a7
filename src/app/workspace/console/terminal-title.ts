/** The text on a terminal's tab. */
import type { TerminalText } from '../../../worker/protocol.ts';

/** A prompt that names a host, with the command after it. */
const HOST_PROMPT = /\w@([\w.-]+)[: ][^\s$#]*[$#] (.*)/g;

/** Returns the host at a prompt, and otherwise the running command, with its host over ssh. */
export function terminalTitle({ text, isAtPrompt, command = '' }: TerminalText): string {
  const [, host = '', typed = ''] = [...text.slice(-20_000).matchAll(HOST_PROMPT)].at(-1) ?? [];
  const [line = ''] = command.split('\n');
  if (isAtPrompt) return host;
  if (host === '' || (line !== '' && typed.trim().startsWith(line))) return line;
  return typed === '' ? host : `${host}: ${typed}`;
}
