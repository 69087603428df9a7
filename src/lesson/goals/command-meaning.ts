/**
 * Normalizes commands, so that `kubectl delete --force po/web` equals `kubectl delete pods web
 * --force=true`.
 */
import { kinds } from '../../api/kinds/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { findCommand } from '../../programs/kubectl/find-command.ts';
import { parseFlags } from '../../lib/flags/flags.ts';
import { globalFlags } from '../../programs/kubectl/help/flags.ts';

export interface CommandMeaning {
  /** The program, subcommand and arguments: `kubectl`, `scale`, `deployments`, `web`. */
  readonly words: readonly string[];
  /** The given flags, by their long names. */
  readonly flags: Readonly<Record<string, string>>;
  readonly asksForHelp: boolean;
}

/** Maps every name of a resource to its plural. */
const resources = new Map<string, string>();
for (const { plural, kind, shortNames } of kinds.toReversed()) {
  for (const word of [plural, kind.toLowerCase(), ...shortNames]) resources.set(word, plural);
}

/** Normalizes a command. Returns an error message if kubectl would reject it. */
export function normalizeCommand(args: readonly string[]): CommandMeaning | string {
  const [program = '', ...rest] = args;
  if (program !== 'kubectl')
    return {
      words: program === 'ip' ? withUsualObject(args) : args,
      flags: {},
      asksForHelp: rest.includes('--help'),
    };
  try {
    const found = findCommand(rest);
    const table = { ...globalFlags, ...found.command?.help.flags };
    const parsed = parseFlags(found.rest, table, found.path);
    const flags = [...parsed.flags.changed].map((name) => [name, String(parsed.flags[name])]);
    const words = [...found.path.split(' '), ...parsed.args.flatMap(expandArgument)];
    return {
      words,
      flags: Object.fromEntries(flags) as Record<string, string>,
      asksForHelp: parsed.wantsHelp,
    };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return (error.message.split('\n')[0] ?? '').replace(/^error: /, '');
  }
}

/** The objects of `ip`, with their usual short names. It accepts any start of a name. */
const ipObjects = [
  ['address', 'addr'],
  ['route', 'route'],
  ['neighbor', 'neigh'],
  ['neighbour', 'neigh'],
  ['link', 'link'],
] as const;

/** Makes `ip n` and `ip neighbour` equal to `ip neigh`. */
function withUsualObject(args: readonly string[]): readonly string[] {
  const at = args.findIndex((word, index) => index > 0 && /^[a-z]/.test(word));
  const [, usual] = ipObjects.find(([name]) => at > 0 && name.startsWith(args[at] ?? '')) ?? [];
  return usual === undefined ? args : args.with(at, usual);
}

/** Expands `deploy/web` to `deployments`, `web`. Comma-separated types are split. */
export function expandArgument(arg: string, at: number): readonly string[] {
  const [type = '', ...name] = arg.split('/');
  if (name.length === 0 && at > 0) return [arg];
  const types = type.split(',').map((one) => resources.get(one.toLowerCase()) ?? one);
  return name.length === 0 ? types : [...types, name.join('/')];
}

/** Whether a command contains all words of `wanted` in order, and all its flags. */
export function matchesCommand(command: CommandMeaning, wanted: CommandMeaning): boolean {
  let at = 0;
  for (const word of command.words) if (word === wanted.words[at]) at += 1;
  return (
    at === wanted.words.length &&
    Object.entries(wanted.flags).every(([name, value]) => command.flags[name] === value)
  );
}
