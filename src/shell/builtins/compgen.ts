/** bash's `compgen`: lists the completions of a prefix. */
import { normalizePath, Process, type OutputSink } from '../../host/index.ts';
import { parseArgs } from '../command.ts';
import { ShellState } from '../state.ts';

/** The part of the interpreter that `compgen` uses. */
interface Shell {
  readonly process: Process;
  readonly state: ShellState;
  readonly streams: { readonly stdout: OutputSink };
  printError(message: string): void;
}

/** @param builtins the names of the shell's own commands. */
export function compgen(
  args: readonly string[],
  shell: Shell,
  builtins: readonly string[],
): number {
  const {
    state,
    process: { files, cwd },
  } = shell;
  const {
    operands: [start = ''],
    given,
    value,
  } = parseArgs(args, 'APSW');
  const folder = start.replace(/[^/]*$/, '');
  const paths = () =>
    (files.list(normalizePath(folder || '.', cwd)) ?? []).map((name) => folder + name);
  const programs = () =>
    (state.variables.get('PATH') ?? '').split(':').flatMap((path) => files.list(path) ?? []);
  // The option for an action is the action's first letter.
  const actions: readonly (readonly [string, () => readonly string[]])[] = [
    ['alias', () => [...state.aliases.keys()].sort()],
    ['builtin', () => builtins.toSorted()],
    [
      'command',
      () => [...state.aliases.keys(), ...state.functions.keys(), ...builtins, ...programs()],
    ],
    [
      'directory',
      () => paths().filter((path) => files.stat(normalizePath(path, cwd))?.type === 'directory'),
    ],
    ['file', paths],
    ['function', () => [...state.functions.keys()].sort()],
    ['variable', () => [...state.variables.keys()].sort()],
    ['Words', () => value('W')?.match(/\S+/g) ?? []],
  ];
  let status = 1;
  for (const option of given.filter((letter) => !'PS'.includes(letter))) {
    const action = actions.find(([name]) =>
      option === 'A' ? name === value('A') : name[0] === option,
    );
    if (action === undefined) {
      shell.printError(`compgen: ${value(option) || `-${option}`} is not simulated in Kubarium`);
      return 2;
    }
    for (const name of action[1]().filter((one) => one.startsWith(start))) {
      shell.streams.stdout.write(`${value('P') ?? ''}${name}${value('S') ?? ''}\n`);
      status = 0;
    }
  }
  return status;
}
