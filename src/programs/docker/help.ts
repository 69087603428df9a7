/** The help texts. They list the commands and the options that are simulated. */
import type { DockerCommand } from './command.ts';
import type { Flavor } from './engine/errors.ts';
import { flagsOf } from './flags.ts';

/** The commands that only have subcommands. */
const groupSummaries: Readonly<Record<string, string>> = {
  builder: 'Manage builds',
  buildx: 'Docker Buildx',
  container: 'Manage containers',
  image: 'Manage images',
  network: 'Manage networks',
  node: 'Manage Swarm nodes',
  service: 'Manage Swarm services',
  swarm: 'Manage Swarm',
  system: 'Manage the engine',
  volume: 'Manage volumes',
};

const commonCommands = 'run exec ps build pull push images login logout version info';

type Row = readonly [name: string, text: string];

function section(title: string, rows: readonly Row[], gap = 2): string {
  const width = Math.max(10, ...rows.map(([name]) => name.length)) + gap;
  const lines = rows.map(([name, text]) => `  ${name.padEnd(width)}${text}\n`);
  return rows.length === 0 ? '' : `\n${title}:\n${lines.join('')}`;
}

const heading = (flavor: Flavor, usage: string, summary: string): string =>
  flavor === 'docker' ? `Usage:  ${usage}\n\n${summary}\n` : `${summary}\n\nUsage:\n  ${usage}\n`;

/** Returns a command's usage line, such as `docker ps [OPTIONS]`. */
export const usageOf = (flavor: Flavor, path: string, { usage }: DockerCommand): string =>
  `${path} ${flavor === 'docker' ? usage : usage.replace('[OPTIONS]', '[options]')}`.trimEnd();

export function commandHelp(flavor: Flavor, path: string, command: DockerCommand): string {
  const { names, summary, notSimulated } = command;
  const aliases = names.map((name) => `${flavor} ${name}`).join(', ');
  const options = flagsOf(command, flavor).map(({ letter, name, type, help }): Row => {
    const short = letter === undefined ? '    ' : `-${letter}, `;
    return [`${short}--${name}${type === undefined ? '' : ` ${type}`}`, help];
  });
  return (
    heading(flavor, usageOf(flavor, path, command), summary) +
    (names.length > 1 ? `\nAliases:\n  ${aliases}\n` : '') +
    section('Options', options, 3) +
    (notSimulated === undefined ? '' : "\nThe real command's other options are not simulated.\n")
  );
}

/** Returns the subcommands of a group with their summaries. The empty group is the program. */
export function subcommandsOf(commands: readonly DockerCommand[], group: string): Row[] {
  const prefix = group === '' ? '' : `${group} `;
  const rows = new Map<string, string>();
  for (const { names, summary } of commands) {
    const own = names.filter((name) => name.startsWith(prefix));
    const words = own.map((name) => name.slice(prefix.length).split(' '));
    for (const [first = '', second] of words)
      if (second !== undefined) rows.set(first, groupSummaries[first] ?? '');
    const [name] = words.find(({ length }) => length === 1) ?? [];
    if (name !== undefined) rows.set(name, summary);
  }
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1));
}

export function groupHelp(
  flavor: Flavor,
  commands: readonly DockerCommand[],
  group: string,
): string {
  const rows = subcommandsOf(commands, group);
  const path = `${flavor} ${group}`.trimEnd();
  const more = `\nRun '${path} COMMAND --help' to read about one command.\n`;
  if (flavor === 'podman') {
    const summary = groupSummaries[group] ?? 'Build images and run containers, without a daemon';
    return heading(flavor, `${path} [command]`, summary) + section('Available Commands', rows);
  }
  if (group !== '')
    return `${heading(flavor, `${path} COMMAND`, groupSummaries[group] ?? '')}${section('Commands', rows)}${more}`;
  const common = commonCommands.split(' ').flatMap((one) => rows.filter(([name]) => name === one));
  const groups = rows.filter(([name]) => Object.hasOwn(groupSummaries, name));
  const others = rows.filter((row) => !common.includes(row) && !groups.includes(row));
  return (
    heading(flavor, 'docker [OPTIONS] COMMAND', 'Build images and run containers') +
    section('Common Commands', common) +
    section('Management Commands', groups) +
    section('Commands', others) +
    section('Global Options', [['-v, --version', 'Print version information and quit']]) +
    more
  );
}
