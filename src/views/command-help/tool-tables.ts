/** The subcommands and flags of the programs, converted from their own tables to one form. */
import { realCommand } from '../../host/processes/real-options-data.ts';
import { systemctl, verbs as unitVerbs } from '../../host/systemd/systemctl.ts';
import { type FlagTable, takesValue } from '../../lib/flags/flags.ts';
import { declaredOptions } from '../../lib/flags/getopt.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { latestRelease } from '../../lib/kubernetes/releases.ts';
import { commands as crictlCommands, globalSpec } from '../../programs/crictl/index.ts';
import { commandsOf } from '../../programs/docker/commands.ts';
import { flagsOf, refusedFlagsOf } from '../../programs/docker/flags.ts';
import { type Command as HelmCommand, nameOf } from '../../programs/helm/command.ts';
import { rootCommand } from '../../programs/helm/commands/index.ts';
import { globalFlags as helmFlags } from '../../programs/helm/flags.ts';
import {
  type Command as KubeadmCommand,
  commandTree,
} from '../../programs/kubeadm/commands/command-tree.ts';
import {
  flagsNamed,
  globalFlagsOf as kubeadmFlagsOf,
} from '../../programs/kubeadm/commands/flags.ts';
import type { Command as KubectlCommand } from '../../programs/kubectl/command.ts';
import { commandsOf as kubectlCommandsOf } from '../../programs/kubectl/find-command.ts';
import { globalFlags as kubectlFlags } from '../../programs/kubectl/help/flags.ts';
import { acceptedFlags, type HasDifference, inRelease } from '../../programs/kubectl/release.ts';
import {
  aliases,
  globalFlags as minikubeFlags,
  subcommands,
} from '../../programs/minikube/commands.ts';

export interface ToolFlag {
  /** The names without dashes, the long one first. */
  readonly names: readonly string[];
  readonly takesValue: boolean;
}

export interface ToolCommand {
  /** The name, and then its aliases. */
  readonly names: readonly string[];
  /** The flags, including the global ones. */
  readonly flags: readonly ToolFlag[];
  readonly children: ToolCommand[];
  /** The arguments as the help shows them. */
  readonly usage?: string | undefined;
  /** Whether everything after the first argument is an argument too. */
  readonly endsFlagsAtArgument?: boolean | undefined;
}

const help: ToolFlag = { names: ['help', 'h'], takesValue: false };

const fromTable = (table: FlagTable): ToolFlag[] => [
  ...Object.entries(table).map(([name, flag]) => ({
    names: flag.short === undefined ? [name] : [name, flag.short],
    takesValue: takesValue(flag),
  })),
  help,
];

/** Converts lists in the format of `lib/flags/getopt.ts`. */
const fromLists = (...lists: readonly (string | undefined)[]): ToolFlag[] => [
  ...declaredOptions({ simulated: lists.join(' ') }).map(({ names, takes }) => ({
    names: names.toSorted((a, b) => b.length - a.length),
    takesValue: takes === 'value',
  })),
  help,
];

type ListedCommand = Omit<ToolCommand, 'names' | 'children'> & { readonly path: string };

/** Builds a tree from commands with paths such as `image ls`. */
function fromPaths(flags: readonly ToolFlag[], commands: readonly ListedCommand[]): ToolCommand {
  const root: ToolCommand = { names: [], flags, children: [] };
  for (const { path, ...own } of commands) {
    let parent = root;
    for (const name of path.split(' ')) {
      let child = parent.children.find(({ names }) => names[0] === name);
      if (child === undefined)
        parent.children.push((child = { names: [name], flags, children: [] }));
      parent = child;
    }
    Object.assign(parent, own, { flags: [...own.flags, ...flags] });
  }
  return root;
}

function kubectlTable(release: string): ToolCommand {
  const has: HasDifference = (difference) => releaseHas(release, difference);
  const convert = ({ help: own, children = [] }: KubectlCommand): ToolCommand => ({
    names: [own.name, ...(own.aliases ?? [])],
    flags: fromTable(acceptedFlags({ ...kubectlFlags, ...own.flags }, has)),
    children: children.map(convert),
    usage: children.length === 0 ? inRelease(own, has).usage.split(` ${own.name} `)[1] : undefined,
  });
  return {
    names: [],
    flags: fromTable(acceptedFlags(kubectlFlags, has)),
    children: kubectlCommandsOf(has).map(convert),
  };
}

const fromHelm = (command: HelmCommand): ToolCommand => ({
  names: [nameOf(command), ...(command.aliases ?? [])],
  flags: fromTable({ ...helmFlags, ...command.flags }),
  children: (command.children ?? []).map(fromHelm),
  usage: command.run && command.use.split(' ').slice(1).join(' '),
});

const fromKubeadm = (
  { name, flags, below, argument }: KubeadmCommand,
  release: string,
): ToolCommand => ({
  names: [name],
  flags: fromTable(flagsNamed([...flags, ...kubeadmFlagsOf(release)])),
  children: below.map((child) => fromKubeadm(child, release)),
  usage: argument,
});

function engineTable(flavor: 'docker' | 'podman'): ToolCommand {
  const commands = commandsOf(flavor).flatMap((command) => {
    const { names, usage, endsFlagsAtArgument } = command;
    const flags = [...flagsOf(command, flavor), ...refusedFlagsOf(command)].map(
      ({ name, letter, type }) => ({
        names: letter === undefined ? [name] : [name, letter],
        takesValue: type !== undefined,
      }),
    );
    return names.map((path) => ({ path, flags, usage, endsFlagsAtArgument }));
  });
  return fromPaths(fromLists('version'), commands);
}

function minikubeTable(): ToolCommand {
  const table = subcommands();
  const commands = [...Object.keys(table), ...Object.keys(aliases)].map((path) => {
    const { simulated, noEffect, noted, notSimulated, operands } =
      table[aliases[path] ?? path] ?? {};
    return { path, flags: fromLists(simulated, noEffect, noted, notSimulated), usage: operands };
  });
  return fromPaths(fromLists(minikubeFlags), commands);
}

function crictlTable(): ToolCommand {
  const commands = Object.entries(crictlCommands).map(([path, { flags, notSimulated }]) => ({
    path,
    flags: fromLists(flags, notSimulated),
    endsFlagsAtArgument: path === 'exec',
  }));
  return fromPaths(fromLists(globalSpec.flags), commands);
}

function systemctlTable(): ToolCommand {
  const { simulated, noEffect, noted } = systemctl.options ?? {};
  return fromPaths(fromLists(simulated, noEffect, noted), [
    ...unitVerbs.map((path) => ({ path, flags: [], usage: 'UNIT' })),
    ...['daemon-reload', 'list-units', 'list-unit-files'].map((path) => ({ path, flags: [] })),
  ]);
}

const builders = new Map<string, (release: string) => ToolCommand>([
  ['kubectl', kubectlTable],
  ['helm', () => fromHelm(rootCommand)],
  ['kubeadm', (release) => fromKubeadm(commandTree(release), release)],
  ['docker', () => engineTable('docker')],
  ['podman', () => engineTable('podman')],
  ['minikube', minikubeTable],
  ['crictl', crictlTable],
  ['systemctl', systemctlTable],
  [
    'ssh',
    () => ({
      names: [],
      flags: fromLists('i= l= o= p= F= J= L= R='),
      children: [],
      endsFlagsAtArgument: true,
    }),
  ],
]);
const tables = new Map<string, ToolCommand>();

/** Whether a program has subcommands, and a table that says which of its flags take values. */
export const isTool = (program: string): boolean => builders.has(program) && program !== 'ssh';

/** Returns a program's root command. A small command has only the names of its flags. */
export function tableOf(program: string, release = latestRelease): ToolCommand {
  const key = `${program} ${release}`;
  const table = tables.get(key) ?? builders.get(program)?.(release);
  if (table !== undefined) {
    tables.set(key, table);
    return table;
  }
  const options = realCommand(program)?.options ?? [];
  const flags = options.map((each) => ({ names: [each.replace(/^-+/, '')], takesValue: false }));
  return { names: [], flags, children: [] };
}

export const childNamed = ({ children }: ToolCommand, name: string): ToolCommand | undefined =>
  children.find(({ names }) => names.includes(name));

export const flagNamed = ({ flags }: ToolCommand, name: string): ToolFlag | undefined =>
  flags.find(({ names }) => names.includes(name));

/** Whether a command or any command below it has a flag. */
export const hasFlagBelow = (command: ToolCommand, name: string): boolean =>
  flagNamed(command, name) !== undefined ||
  command.children.some((child) => hasFlagBelow(child, name));
