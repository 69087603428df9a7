/**
 * `vi`, `vim`, `nano` and `editor`. The page shows the file: the trace entry `editing` requests
 * that, and the input `edited` returns the result. In the terminal, a few ex commands work: `:wq`,
 * `:q!`, and `sed` commands such as `:%s/a/b/`.
 */
import {
  type EditResult,
  Inbox,
  type Process,
  type Program,
  normalizePath,
  openFiles,
  select,
} from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { applySedScript } from './sed/index.ts';
import { command, type ParsedArgs } from '../command.ts';

function* edit(process: Process, { operands }: ParsedArgs): Coroutine<number> {
  const name = operands.find((word) => !word.startsWith('+'));
  if (process.tty === undefined) {
    process.printError('Vim: Error reading input, exiting...\n');
    return 1;
  }
  const path = normalizePath(name ?? 'noname', process.cwd);
  let text = process.files.read(path) ?? '';
  const done = new Inbox<EditResult>();
  const opened = openFiles(process.machine);
  opened.set(path, done);
  const traceEditing = (isOpen: boolean) => {
    const { name: machine } = process.machine;
    process.site.trace({ type: 'editing', machine, path, isOpen, file: { text } });
  };
  const save = (whole: string) => {
    const error = process.files.write(path, whole);
    if (error !== undefined) process.printError(`"${name}" E212: Can't open file for writing\n`);
  };
  traceEditing(true);
  process.onExit(() => {
    opened.delete(path);
    traceEditing(false);
  });
  process.print(`"${name ?? ''}" ${text.split('\n').length - 1}L, ${text.length}B\n`);
  for (;;) {
    process.print(':');
    const found = yield* select([done, process.stdin]);
    if (found?.index === 0) {
      const { text: edited } = found.value as EditResult;
      process.print('\n');
      if (edited !== undefined) save(edited);
      return 0;
    }
    const line = (found?.value as string | undefined)?.trim().replace(/^:/, '');
    if (line === undefined || /^q!?$/.test(line)) return 0;
    if (/^(wq?|x)!?$/.test(line)) {
      save(text);
      if (line.startsWith('w') && !line.includes('q')) continue;
      return 0;
    }
    text = yield* runExCommand(process, line, text);
  }
}

/** Runs one ex command. Without an address it applies to all lines, like `%`. */
function* runExCommand(process: Process, line: string, text: string): Coroutine<string> {
  if (line === '') return text;
  if (line === '%p' || line === 'p') {
    process.print(text);
    return text;
  }
  const edited = yield* applySedScript(process, text, line.replace(/^%/, ''));
  if (edited === undefined) process.print(`E492: Not an editor command: ${line}\n`);
  return edited ?? text;
}

const editor = (name: string): Program => command(name, { simulated: '' }, edit);

export const editors: readonly Program[] = ['vi', 'vim', 'nano', 'editor'].map(editor);
