/** Reads minikube's command line, and prints its help. */
import { noteOption } from '../../host/processes/options.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { type DeclaredOption, declaredOptions, withDashes } from '../../lib/flags/getopt.ts';
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/flags/pflag.ts';
import { type MinikubeCall, MinikubeExitError } from './call.ts';
import {
  aliases,
  globalFlags,
  otherGlobalFlags,
  otherSubcommands,
  type Subcommand,
  subcommands,
} from './commands.ts';

const root: Subcommand = {
  summary: 'minikube runs a small Kubernetes cluster on your own computer',
};

/** A subcommand with its words, such as `addons list`. They are empty for minikube itself. */
export interface FoundSubcommand extends Subcommand {
  readonly path: string;
}

const fullName = (path: string): string => `minikube ${path}`.trim();

function usageError(call: MinikubeCall, path: string, message: string): MinikubeExitError {
  call.process.printError(`Error: ${message}\nSee '${fullName(path)} --help' for usage.\n`);
  return new MinikubeExitError(14);
}

const optionsOf = (command: Subcommand): readonly DeclaredOption[] =>
  declaredOptions({ ...command, simulated: `${command.simulated ?? ''} ${globalFlags}` });

/** Finds the subcommand, and fills in the call's flags and operands. Ends the command on an error. */
export function readCommandLine(call: MinikubeCall): FoundSubcommand {
  const args = call.process.args.slice(1);
  if (args[0] === 'help') args.splice(0, args.length, ...args.slice(1), '--help');
  const table = subcommands();
  let found: FoundSubcommand = { ...root, path: '' };
  for (let at = 0; at < args.length && args[at] !== '--'; at++) {
    const word = args[at] as string;
    if (/^(-p|--profile)$/.test(word)) at++;
    if (word.startsWith('-')) continue;
    const typed = `${found.path} ${word}`.trim();
    const path = Object.hasOwn(aliases, typed) ? (aliases[typed] as string) : typed;
    if (otherSubcommands.test(path)) throw call.notSimulated(path, adviceFor(path));
    if (!Object.hasOwn(table, path)) {
      if (found.run !== undefined) break;
      throw usageError(call, found.path, `unknown command "${word}" for "${fullName(found.path)}"`);
    }
    found = { ...(table[path] as Subcommand), path };
    args.splice(at--, 1);
  }
  call.subcommand = found.path;
  readFlags(call, found, args);
  if (!hasCorrection(call.process.machine, 'minikubeNodes')) refuseNodes(call);
  if (found.operands === undefined && call.operands.length > 0)
    throw call.exit('MK_USAGE', `usage: ${fullName(found.path)}`);
  return found;
}

/** Refuses several nodes with the words of the earlier releases. */
function refuseNodes(call: MinikubeCall): void {
  const nodes = call.value('nodes') ?? '1';
  if (nodes !== '1') throw call.notSimulated(`--nodes=${nodes}`, 'Use --nodes=1.');
  if (call.subcommand.startsWith('node')) throw call.notSimulated('node');
}

function adviceFor(path: string): string {
  if (/^--(ha|control-plane)$/.test(path))
    return 'It has one control-plane node here. For three, start the world ha.';
  if (path === '--profile') return 'There is one profile here, so leave out this option.';
  return /-env$|build$/.test(path) ? 'Use docker build, then minikube image load IMAGE.' : '';
}

function readFlags(call: MinikubeCall, command: FoundSubcommand, args: readonly string[]): void {
  const options = optionsOf(command);
  const others = `${command.notSimulated ?? ''} ${otherGlobalFlags}`.split(/\s+/);
  const optionNamed = (name: string) => options.find(({ names }) => names.includes(name));
  const isKnown = (name: string) => optionNamed(name) !== undefined || others.includes(name);
  const tokens = scanFlags(args, {
    lookup: (name) =>
      isKnown(name)
        ? { bare: optionNamed(name)?.takes === 'value' ? undefined : 'true' }
        : undefined,
    nameOfShorthand: (letter) => (isKnown(letter) ? letter : undefined),
  });
  for (const token of tokens) {
    if (token.kind === 'error') throw usageError(call, command.path, token.message);
    if (token.kind === 'argument') call.operands.push(token.text);
    if (token.kind !== 'flag') continue;
    const { text } = token;
    const option = optionNamed(token.name);
    if (option === undefined)
      throw call.notSimulated(withDashes(token.name), adviceFor(withDashes(token.name)));
    const [name = ''] = option.names;
    if (option.values?.includes(text) === false)
      throw call.notSimulated(
        `--${name}=${text}`,
        adviceFor(`--${name}`) || `Use --${name}=${option.values[0]}.`,
      );
    const type = option.takes === 'nothing' ? 'bool' : name === 'nodes' ? 'int' : undefined;
    const error = type && flagValueError(type, text);
    if (error !== undefined)
      throw usageError(call, command.path, invalidFlagValue(`--${name}`, text, error));
    if (option.isNoted) noteOption(call.process, `--${name}`);
    call.flags.set(name, [...(call.flags.get(name) ?? []), text]);
  }
}

/** Returns the help of a subcommand. It lists only what is simulated. */
export function helpText(command: FoundSubcommand): string {
  const { path, summary, operands, run } = command;
  const children = Object.entries(subcommands()).flatMap(([words, child]) => {
    const name = words.split(' ').at(-1) ?? '';
    return words === `${path} ${name}`.trim() ? `  ${name.padEnd(17)}${child.summary}\n` : [];
  });
  const flags = optionsOf(command)
    .filter(({ isNoted }) => !isNoted)
    .map(({ names, takes, values }) => {
      const value = takes === 'nothing' ? '' : `=${values?.join('|') ?? 'VALUE'}`;
      return `    ${names.toReversed().map(withDashes).join(', ')}${value}\n`;
    });
  const usage = [fullName(path), run === undefined ? 'COMMAND' : '[flags]', operands ?? ''];
  return [
    `${summary}.\n`,
    ...(children.length > 0 ? [`Commands that Kubarium simulates:\n${children.join('')}`] : []),
    ...(run === undefined ? [] : [`Options that Kubarium simulates:\n${flags.join('')}`]),
    `Usage:\n  ${usage.join(' ').trim()}\n`,
  ].join('\n');
}
