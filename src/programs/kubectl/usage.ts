/**
 * `--help`: formats a command's help texts. Follows kubectl pkg/util/templates.
 *
 * Simplified (kubectl --help): The commands, flags, defaults and layout are the real ones. The
 * descriptions and examples are Kubarium's own, so you will read other examples in an exam.
 */
import type { Command, Help } from './command.ts';
import { groups } from './help/groups.ts';
import { globalFlags } from './help/flags.ts';
import type { DeclaredFlags, Example } from './help/types.ts';
import { type HasDifference, inRelease, isAvailable, listedFlags } from './release.ts';
import type { Flag } from '../../lib/flags/flag-types.ts';

const footer = 'Use "kubectl options" to list the flags that every command accepts.';
const subcommandHint = (path: string): string =>
  `Use "${path} <command> --help" to read about one command.\n`;

const exampleText = ([comment, command]: Example): string =>
  `# ${comment}\n${command}`.replaceAll(/^/gm, '  ');

/** Returns the output of `kubectl <path> --help`. */
export function helpText(command: Command, path: string, has: HasDifference): string {
  const help = inRelease(command.help, has);
  const parts = [`${help.short}.`, ...(help.details ?? []).map((paragraph) => ` ${paragraph}`)];
  if (help.aliases !== undefined)
    parts.push(`Aliases:\n${[help.name, ...help.aliases].join(', ')}`);
  const examples = (help.examples ?? []).filter(([, , when = {}]) => isAvailable(when, has));
  if (examples.length > 0) parts.push(`Examples:\n${examples.map(exampleText).join('\n  \n')}`);
  const children = Object.values(help.children ?? {});
  if (children.length > 0) parts.push(`Available Commands:\n${formatCommandList(children)}`);
  const flags = Object.entries(help.flags);
  if (flags.length > 0) parts.push(`Options:\n${flagsText(help.flags, has)}`);
  parts.push(`Usage:\n  ${help.usage}`);
  parts.push((children.length > 0 ? subcommandHint(path) : '') + footer);
  return `${parts.join('\n\n')}\n`;
}

/** Returns the output of `kubectl --help`. */
export const rootHelp = (commands: readonly Command[]): string =>
  'kubectl reads and changes the objects of a Kubernetes cluster through its API server.\n\n' +
  ` The official reference: https://kubernetes.io/docs/reference/kubectl/\n\n${rootUsage(commands)}`;

/** Lists the commands by group. */
export function rootUsage(commands: readonly Command[]): string {
  const sections = groups.map(({ title, commands: names }) => {
    const members = names
      .filter((name) => name !== 'options')
      .flatMap((name) => commands.filter(({ help }) => help.name === name))
      .map(({ help }) => help);
    return `${title}:\n${formatCommandList(
      members,
      commands.map(({ help }) => help),
    )}`.trimEnd();
  });
  return (
    `${sections.join('\n\n')}\n\nUsage:\n  kubectl [flags] [options]\n\n` +
    subcommandHint('kubectl') +
    `${footer}\n`
  );
}

/** Returns the output of `kubectl options`. */
export const optionsText = (home: string, has: HasDifference): string =>
  'Every command accepts these flags:\n\n' +
  `${flagsText(globalFlags, has).replace('$HOME', home)}\n`;

/** Formats one line per command. The column width also fits the siblings in other groups. */
function formatCommandList(
  commands: readonly Help[],
  siblings: readonly Help[] = commands,
): string {
  const width = Math.max(11, ...siblings.map(({ name }) => name.length));
  return commands.map(({ name, short }) => `  ${name.padEnd(width)}   ${short}`).join('\n');
}

const flagsText = (flags: DeclaredFlags, has: HasDifference): string =>
  listedFlags(flags, has)
    .map(([name, flag]) => flagText(name, flag))
    .join('\n\n');

function flagText(name: string, flag: Flag): string {
  const short = flag.short === undefined ? '' : `-${flag.short}, `;
  return `    ${short}--${name}=${defaultText(name, flag)}:\n\t${flag.usage.replaceAll('\n', '\n\t')}`;
}

/** The flags that are strings here, but have a type of their own in the real kubectl. */
const unquotedFlags = new Set(['aggregation-rule', 'vmodule']);

function defaultText(name: string, { type, default: value }: Flag): string {
  if (Array.isArray(value)) return `[${value.join(',')}]`;
  return type === 'string' && !unquotedFlags.has(name) ? `'${String(value)}'` : String(value);
}
