/**
 * Helm, the package manager for Kubernetes, with the output of Helm v4.2.0. Follows helm/helm
 * pkg/cmd and spf13/cobra.
 *
 * Simplified (Helm): Plugins, post-renderers and signatures are not simulated, and the output has no
 * colours. `push` and `registry login` work only with a registry in the local network.
 * The help texts are shorter than Helm's.
 */
import type { Process, Program } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Parsed, byLetter, parseFlags, takesValue } from '../../lib/flags/flags.ts';
import { invalidFlagValue } from '../../lib/flags/pflag.ts';
import { describeNotSimulated } from '../../lib/settings.ts';
import { suggestionsFor } from '../../lib/suggestions.ts';
import { type Command, nameOf } from './command.ts';
import { rootCommand } from './commands/index.ts';
import { HelmContext } from './context.ts';
import { HelmError, messageOf, notSimulatedError } from './errors.ts';
import { type FlagTable, globalFlags, restrictedFlags } from './flags.ts';
import { helpText, usageLine, usageText } from './usage.ts';

export const helm: Program = { name: 'helm', startMs: 60, main: (process) => main(process) };

function* main(process: Process): Coroutine<number> {
  try {
    yield* run(process, process.args.slice(1));
    return 0;
  } catch (error) {
    process.printError(`Error: ${messageOf(error)}\n`);
    return 1;
  }
}

function* run(process: Process, words: readonly string[]): Coroutine {
  const { command, path, rest } = findCommand(words);
  if (path === 'helm help') return printHelp(process, rest);
  const unknown = command === rootCommand ? rest[firstArgument(rest, globalFlags)] : undefined;
  if (unknown !== undefined) {
    const similar = suggestionsFor(unknown, (rootCommand.children ?? []).map(nameOf));
    throw new HelmError(
      `unknown command ${JSON.stringify(unknown)} for "helm"${similar}\nRun 'helm --help' for usage.`,
    );
  }
  const { args, flags, wantsHelp } = parse(process, rest, { ...globalFlags, ...command.flags });
  if (wantsHelp || command.run === undefined) return process.print(helpText(command, path));
  checkArguments(command, path, args.length);
  const given = [...flags.changed].map((name) => [name, String(flags[name])] as const);
  const [refused] = describeNotSimulated(restrictedFlags, given);
  if (refused !== undefined) throw notSimulatedError(refused.setting.replace(/=true$/, ''));
  const context = new HelmContext(process, flags as never);
  try {
    const running = command.run(context, args, flags as never);
    if (running !== undefined) yield* running;
  } finally {
    context.close();
  }
}

/** Finds the subcommand. Flags may come before and between its names. */
function findCommand(words: readonly string[]) {
  let found = { command: rootCommand, path: 'helm', rest: words };
  for (;;) {
    const at = firstArgument(found.rest, globalFlags);
    const word = found.rest[at] ?? '';
    const command = found.command.children?.find(
      (child) => nameOf(child) === word || child.aliases?.includes(word),
    );
    if (command === undefined) return found;
    found = {
      command,
      path: `${found.path} ${nameOf(command)}`,
      rest: found.rest.toSpliced(at, 1),
    };
  }
}

/** Returns the index of the first word that is neither a flag nor its value, or -1. */
function firstArgument(words: readonly string[], table: FlagTable): number {
  for (let i = 0; i < words.length && words[i] !== '--'; i += 1) {
    const word = words[i] ?? '';
    if (!word.startsWith('-')) return i;
    const name = word.startsWith('--') ? word.slice(2) : byLetter(table, word.slice(1));
    const flag = Object.hasOwn(table, name ?? '') ? table[name ?? ''] : undefined;
    if (flag !== undefined && takesValue(flag)) i += 1;
  }
  return -1;
}

function parse(process: Process, words: readonly string[], table: FlagTable): Parsed {
  let parsed: Parsed;
  try {
    parsed = parseFlags(words, table, 'helm');
  } catch (error) {
    throw new HelmError(messageOf(error).replace(/\nSee .*$/, ''));
  }
  for (const name of parsed.flags.changed) {
    const { check, short, deprecated } = table[name] ?? {};
    const text = String(parsed.flags[name]);
    const problem = check?.(text);
    const shown = short === undefined ? `--${name}` : `-${short}, --${name}`;
    if (problem !== undefined) throw new HelmError(invalidFlagValue(shown, text, problem));
    if (deprecated) process.printError(`Flag --${name} has been deprecated, ${deprecated}\n`);
  }
  return parsed;
}

function checkArguments(command: Command, path: string, given: number): void {
  const [min, max] = command.args ?? [0, Infinity];
  if (given >= min && given <= max) return;
  const limit = given < min ? min : max;
  const count = `${limit} argument${limit === 1 ? '' : 's'}`;
  const bound = given < min ? 'requires at least' : 'accepts at most';
  const rule = max === 0 ? 'accepts no arguments' : `${min === max ? 'requires' : bound} ${count}`;
  throw new HelmError(`"${path}" ${rule}\n\nUsage:  ${usageLine(command, path)}`);
}

function printHelp(process: Process, words: readonly string[]): void {
  const { command, path, rest } = findCommand(words);
  if (command !== rootCommand || firstArgument(rest, globalFlags) < 0)
    return process.print(helpText(command, path));
  const topic = words.map((word) => `\`${word}\``).join(' ');
  process.printError(`Unknown help topic [${topic}]\n${usageText(command, path)}`);
}
