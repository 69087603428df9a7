/** Handles a script with a syntax error: which commands still run, and the error message. */
import type { Process } from '../../host/index.ts';
import { pushAll } from '../../kernel/lists.ts';
import { parse } from './parser.ts';
import type { ShellState } from '../state.ts';
import { type AndOr, type Script, ShellSyntaxError } from './syntax.ts';

interface Shell {
  readonly process: Process;
  readonly state: ShellState;
  readonly isBash: boolean;
  printError(message: string): void;
}

/** Prints a syntax error. Debian's sh is dash, which reports an unclosed quote at the last line. */
export function printSyntaxError(
  shell: Shell,
  text: string,
  { message, line }: ShellSyntaxError,
): void {
  shell.state.line = line;
  const isDash = !shell.isBash && shell.process.files.stat('/etc/debian_version') !== undefined;
  if (!isDash || !/matching `["']'$/.test(message)) return shell.printError(message);
  shell.state.line = text.split('\n').length;
  shell.printError('Syntax error: Unterminated quoted string');
}

/** Returns the commands before a syntax error. A shell reads line by line, so these still run. */
export function commandsBeforeError(text: string): Script {
  const items: AndOr[] = [];
  let pending = '';
  let first = 1;
  for (const [at, line] of text.split('\n').entries()) {
    if (pending === '') first = at + 1;
    pending = pending === '' ? line : `${pending}\n${line}`;
    try {
      pushAll(items, parse(pending, first));
      pending = '';
    } catch (problem) {
      if (!(problem instanceof ShellSyntaxError && problem.isIncomplete)) break;
    }
  }
  return items;
}
