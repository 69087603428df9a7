/** Tab completion for `docker` and `podman`. It only reads the engine, and never starts it. */
import type { Process } from '../../host/index.ts';
import type { DockerCommand } from './command.ts';
import { commandsOf } from './commands.ts';
import { type Engine, findEngine } from './engine/engine.ts';
import type { Flavor } from './engine/errors.ts';
import { flagsOf } from './flags.ts';
import { subcommandsOf } from './help.ts';

function namesOf(
  engine: Engine | undefined,
  kind: NonNullable<DockerCommand['completes']>,
): string[] {
  if (engine === undefined) return [];
  if (kind === 'containers') return [...engine.containers.values()].map(({ name }) => name);
  if (kind !== 'images') return [...engine[kind].byName.keys()];
  return engine.images.all.flatMap(({ names }) =>
    [...names].map((name) => engine.images.displayName(name)),
  );
}

/**
 * Returns the candidates for the last word, or undefined if it is a path.
 * @param words the words after the program's name.
 */
export function completeDocker(
  shell: Process,
  flavor: Flavor,
  words: readonly string[],
): readonly string[] | undefined {
  const commands = commandsOf(flavor);
  const typed = words.slice(0, -1);
  const named = (count: number) =>
    commands.find(({ names }) => names.includes(typed.slice(0, count).join(' ')));
  const command = named(2) ?? named(1);
  if (command === undefined) return subcommandsOf(commands, typed.join(' ')).map(([name]) => name);
  const flags = flagsOf(command, flavor);
  if (words.at(-1)?.startsWith('-') === true) return flags.map(({ name }) => `--${name}`);
  const flag = flags.find(({ name, letter }) =>
    [`--${name}`, `-${letter}`].includes(typed.at(-1) ?? ''),
  );
  const ofFlag = flag?.name === 'network' ? 'networks' : undefined;
  const kind = flag?.type === undefined ? command.completes : ofFlag;
  return kind && namesOf(findEngine(shell.machine, flavor, shell.user), kind);
}
