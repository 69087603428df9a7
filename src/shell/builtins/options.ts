/** The builtins `set`, `shopt`, `ulimit` and `umask`, and options on the shell's command line. */
import type { Process, OutputSink } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ShellState } from '../state.ts';
import { optionsByLetter, optionNames } from './option-names.ts';
import { shoptNameError } from './builtin-options.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

/** The part of the interpreter that these builtins use. */
interface Shell {
  readonly process: Process;
  readonly state: ShellState;
  readonly streams: { readonly stdout: OutputSink };
  printError(message: string): void;
}

/**
 * Removes the leading options from `words`, up to `--`, and applies them. Returns their letters.
 */
export function takeOptions(words: string[], state: ShellState): string {
  const { options } = state;
  let letters = '';
  while (/^[-+]/.test(words[0] ?? '') && words[0] !== '--') {
    const word = words.shift() ?? '';
    if (word.startsWith('--')) continue;
    for (const letter of word.slice(1)) {
      letters += letter;
      const name = letter === 'o' ? words.shift() : optionsByLetter[letter];
      if (letter === 'H' || name === 'histexpand') state.expandsHistory = word.startsWith('-');
      if (name === undefined) continue;
      if (word.startsWith('-')) options.add(name);
      else options.delete(name);
    }
  }
  return letters;
}

function* set([, ...words]: readonly string[], shell: Shell): Coroutine<number> {
  const { state, streams } = shell;
  if (words.join() === '-o') {
    for (const name of optionNames())
      streams.stdout.write(
        `${name.padEnd(15)}\t${state.options.has(name) || name === 'braceexpand' ? 'on' : 'off'}\n`,
      );
    return 0;
  }
  const unknown =
    words[0] === '--'
      ? undefined
      : words.find(
          (word, at) => /^[-+]\w*o$/.test(words[at - 1] ?? '') && !optionNames().includes(word),
        );
  if (unknown !== undefined) {
    shell.printError(`set: ${unknown}: invalid option name`);
    return 2;
  }
  if (words.length === 0) {
    for (const name of [...state.variables.keys()].sort())
      streams.stdout.write(`${name}='${state.variables.get(name)}'\n`);
  }
  takeOptions(words, state);
  if (words.length > 0)
    state.parameters = [state.parameters[0] ?? 'sh', ...words.slice(words[0] === '--' ? 1 : 0)];
  return 0;
}

/** Only the pattern options have an effect. The others are just stored. */
function* shopt([, ...words]: readonly string[], shell: Shell): Coroutine<number> {
  const {
    state: { options },
    streams,
  } = shell;
  const flags = words.filter((word) => word.startsWith('-')).join('');
  const names = words.filter((word) => !word.startsWith('-'));
  for (const name of names) {
    const problem = shoptNameError(name);
    if (problem !== undefined) {
      shell.printError(`shopt: ${problem}`);
      return 1;
    }
    if (flags.includes('s')) options.add(name);
    else if (flags.includes('u')) options.delete(name);
    else if (!flags.includes('q'))
      streams.stdout.write(`${name.padEnd(15)}\t${options.has(name) ? 'on' : 'off'}\n`);
  }
  return Number(!flags.includes('u') && names.some((name) => !options.has(name)));
}

function* umask([, mask]: readonly string[], shell: Shell): Coroutine<number> {
  const { process, streams } = shell;
  if (mask === undefined) streams.stdout.write(`${process.umask.toString(8).padStart(4, '0')}\n`);
  else if (mask === '-S') {
    const allowed = (shift: number) =>
      [...'rwx'].filter((_, at) => ((process.umask >> shift) & (4 >> at)) === 0).join('');
    streams.stdout.write(`u=${allowed(6)},g=${allowed(3)},o=${allowed(0)}\n`);
  } else if (/^[0-7]{1,4}$/.test(mask)) process.umask = Number.parseInt(mask, 8) & 0o777;
  else {
    shell.printError(`umask: ${mask}: octal number out of range`);
    return 1;
  }
  return 0;
}

/** Limits are stored and printed, but not enforced. */
function* ulimit(
  [, ...words]: readonly string[],
  { process, state, streams }: Shell,
): Coroutine<number> {
  const letter = words.map((word) => /^-[HS]*([a-z])/.exec(word)?.[1] ?? '').join('')[0] ?? 'f';
  const value = words.find((word) => !word.startsWith('-'));
  const defaults: Record<string, string> = {
    c: '0',
    n: process.container === undefined ? '1024' : '1048576',
    s: '8192',
  };
  if (value !== undefined && value !== 'unlimited') showNote(process, 'ulimit');
  if (value !== undefined) state.limits.set(letter, value);
  else streams.stdout.write(`${state.limits.get(letter) ?? defaults[letter] ?? 'unlimited'}\n`);
  return 0;
}

export const optionBuiltins = { set, shopt, ulimit, umask };
