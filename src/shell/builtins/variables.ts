/** The builtins for variables: declare, local, readonly, let, mapfile, unset. */
import type { Inbox, OutputSink } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { expandArithmetic, type Expansion } from '../expansion/expand.ts';
import { ExpansionError } from '../expansion/expansion-error.ts';
import { readUntil } from '../streams/read-line.ts';
import type { ShellState } from '../state.ts';
import { parseArgs } from '../command.ts';

/** The part of the interpreter that these builtins use. */
interface Shell {
  readonly state: ShellState;
  readonly streams: { readonly stdin: Inbox<string>; readonly stdout: OutputSink };
  readonly expansion: Expansion;
  printError(message: string): void;
}

/**
 * `declare`, `typeset`, `local`, `readonly` and `export`. Their assignments run afterwards, in
 * `assign`.
 */
function* declare(args: readonly string[], shell: Shell): Coroutine<number> {
  const { state, streams } = shell;
  const [command = '', ...words] = args;
  const flags = words.filter((word) => /^[-+]/.test(word)).join('');
  const names = words.filter((word) => !/^[-+]/.test(word));
  if (command === 'local' && state.locals.length === 0) {
    shell.printError('local: can only be used in a function');
    return 1;
  }
  if (/f/i.test(flags)) return declareFunctions(names, command === 'export' ? 'x' : flags, shell);
  const isShown = flags.includes('p') || (names.length === 0 && command !== 'local');
  for (const word of names) {
    // A word that still has `=` came from an expansion: `export "$line"`.
    const [name = '', value] = word.split(/=(.*)/s);
    if (!/^[A-Za-z_]\w*$/.test(name)) {
      shell.printError(`${command}: \`${word}': not a valid identifier`);
      return 1;
    }
    if (isShown) continue;
    const isLocal = state.locals.length > 0 && command !== 'export' && command !== 'readonly';
    if (isLocal && !flags.includes('g')) state.makeLocal(name);
    if (/[aA]/.test(flags) && !state.arrays.has(name))
      state.arrays.create(name, flags.includes('A'));
    if (flags.includes('i')) state.integers.add(name);
    if (flags.includes('l')) state.lowers.add(name);
    if (flags.includes('u')) state.uppers.add(name);
    if (value !== undefined) state.set(name, value);
    if ((command === 'export' && flags.includes('n')) || flags.includes('+x'))
      state.exported.delete(name);
    else if (command === 'export' || flags.includes('x')) state.exported.add(name);
    if (command === 'readonly' || flags.includes('r')) state.readonly.add(name);
  }
  if (!isShown) return 0;
  const all = command === 'export' ? Object.keys(state.environment) : [...state.variables.keys()];
  for (const name of names.length > 0 ? names : all.toSorted()) {
    streams.stdout.write(`${formatDeclaration(name, shell)}\n`);
  }
  return 0;
}

/** `export -f`, `declare -F`. */
function declareFunctions(
  names: readonly string[],
  flags: string,
  { state, streams }: Shell,
): number {
  const known = names.filter((name) => state.functions.has(name));
  for (const name of known) {
    if (flags.includes('x')) state.exportedFunctions.add(name);
    else streams.stdout.write(`${flags.includes('F') ? name : state.functions.get(name)?.text}\n`);
  }
  if (names.length === 0)
    for (const name of [...state.functions.keys()].sort())
      streams.stdout.write(
        `${flags === '-f' ? state.functions.get(name)?.text : `declare -f ${name}`}\n`,
      );
  return Number(known.length < names.length);
}

/** Formats a variable as `declare -p` does: `declare -x PATH="/usr/bin"`. */
function formatDeclaration(name: string, { state }: Shell): string {
  const { arrays, exported, readonly } = state;
  const kind = arrays.has(name) ? (arrays.isAssociative(name) ? 'A' : 'a') : '';
  const flags =
    `${kind}${state.integers.has(name) ? 'i' : ''}${readonly.has(name) ? 'r' : ''}${exported.has(name) ? 'x' : ''}` ||
    '-';
  const quoted = (text: string) => `"${text.replaceAll(/["$`\\]/g, '\\$&')}"`;
  const value =
    kind === ''
      ? quoted(state.variables.get(name) ?? '')
      : `(${arrays
          .keys(name)
          .map((key) => `[${key}]=${quoted(arrays.get(name, key) ?? '')}`)
          .join(' ')})`;
  return `declare -${flags} ${name}=${value}`;
}

/** `let`: evaluates each argument. Succeeds unless the last result is 0. */
function* letBuiltin(args: readonly string[], shell: Shell): Coroutine<number> {
  let value = 0n;
  for (const word of args.slice(1)) value = expandArithmetic(word, shell.expansion);
  return Number(value === 0n);
}

/** Reads lines into an array. */
function* mapfile(args: readonly string[], shell: Shell): Coroutine<number> {
  const { operands, has, value } = parseArgs(args, 'dns');
  const name = operands[0] ?? 'MAPFILE';
  const delimiter = (value('d') ?? '\n')[0] ?? '\0';
  const skipped = Number(value('s') ?? 0);
  const maxLines = Number(value('n')) || Infinity;
  const lines: string[] = [];
  for (let count = 0; lines.length < maxLines; count += 1) {
    const { text, end } = yield* readUntil(shell.streams.stdin, delimiter);
    if (end !== 'whole' && text === '') break;
    if (count >= skipped) lines.push(has('t') || end !== 'whole' ? text : text + delimiter);
  }
  shell.state.setArray(
    name,
    lines.map((line, number) => [String(number), line] as const),
  );
  return 0;
}

function* unset(args: readonly string[], { state }: Shell): Coroutine<number> {
  for (const word of args.slice(1).filter((each) => !/^-[fv]$/.test(each))) {
    const [, name = word, key] = /^(\w+)\[(.*)\]$/.exec(word) ?? [];
    if (state.readonly.has(name))
      throw new ExpansionError(`unset: ${name}: cannot unset: readonly variable`);
    state.unset(name, key === undefined ? undefined : state.keyOf(name, key));
    if (key === undefined) state.functions.delete(name);
  }
  return 0;
}

export const variableBuiltins: Readonly<
  Record<string, (args: readonly string[], shell: Shell) => Coroutine<number>>
> = {
  declare,
  export: declare,
  let: letBuiltin,
  local: declare,
  mapfile,
  readarray: mapfile,
  readonly: declare,
  typeset: declare,
  unset,
};
