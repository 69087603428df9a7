/** `sudoedit`: the user's own editor changes a copy of a file, and root writes the copy back. */
import { type Process, type Program, normalizePath } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, failWith } from '../command.ts';
import { Collector } from '../streams/streams.ts';
import { inputOf } from './editor-file.ts';
import { runCommand } from './wrappers.ts';

/** Runs a command with sudo. Returns its output, or prints that and returns undefined if it fails. */
function* sudo(
  process: Process,
  args: readonly string[],
  text = '',
): Coroutine<string | undefined> {
  const collector = new Collector();
  const code = yield* runCommand(process, ['sudo', ...args], { collector, stdin: inputOf(text) });
  if (code === 0) return collector.text;
  process.printError(collector.text);
  return undefined;
}

function* editCopy(process: Process, name: string): Coroutine<number> {
  const { env, files, pid } = process;
  const path = normalizePath(name, process.cwd);
  if (files.stat(path)?.type === 'directory')
    return failWith(process, `${name}: not a regular file`);
  const before = yield* sudo(process, ['sh', '-c', '! test -e "$0" || cat "$0"', path]);
  if (before === undefined) return 1;
  const copy = `/tmp/sudoedit-${pid}-${path.split('/').at(-1)}`;
  files.makeDirectory('/tmp');
  if (files.write(copy, before, 0o600) !== undefined)
    return failWith(process, `cannot create ${copy}`);
  const editor = env['SUDO_EDITOR'] || env['VISUAL'] || env['EDITOR'] || 'editor';
  const code = yield* runCommand(process, [...editor.trim().split(/\s+/), copy]);
  const after = files.read(copy) ?? before;
  if (after === before) failWith(process, `${name} unchanged`);
  else if ((yield* sudo(process, ['sh', '-c', 'cat > "$0"', path], after)) === undefined)
    return failWith(process, `contents of edit session left in ${copy}`);
  files.remove(copy);
  return Number(code);
}

export const sudoedit: Program = command(
  'sudoedit',
  { simulated: '' },
  function* (process, { operands }) {
    if (operands.length === 0) return failWith(process, 'usage: sudoedit file ...');
    let status = 0;
    for (const name of operands) status = (yield* editCopy(process, name)) || status;
    return status;
  },
);
