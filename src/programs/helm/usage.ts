/** The text of `--help`, in the layout of spf13/cobra. */
import { type Command, nameOf } from './command.ts';
import { type FlagTable, type HelmFlag, boolFlag, globalFlags } from './flags.ts';

const valueNames = {
  boolean: '',
  string: 'string',
  int: 'int',
  duration: 'duration',
  list: 'strings',
  array: 'stringArray',
};

/** Returns the usage line. @param path the command's full name, such as `helm repo add`. */
export const usageLine = (command: Command, path: string): string =>
  command.run === undefined
    ? `${path} [command]`
    : `${path}${command.use.slice(nameOf(command).length)} [flags]`;

export const helpText = (command: Command, path: string): string =>
  `${command.long ?? command.short}\n\n${usageText(command, path)}`;

export function usageText(command: Command, path: string): string {
  const { aliases, children, flags } = command;
  const name = nameOf(command);
  const own = { ...flags, help: boolFlag(`help for ${name}`, { short: 'h' }) };
  const isRoot = path === 'helm';
  const commands = children?.map((child) => `  ${nameOf(child).padEnd(11)} ${child.short}\n`);
  return [
    `Usage:\n  ${usageLine(command, path)}\n`,
    aliases && `Aliases:\n  ${[name, ...aliases].join(', ')}\n`,
    commands && `Available Commands:\n${commands.toSorted().join('')}`,
    `Flags:\n${flagLines(isRoot ? { ...globalFlags, ...own } : own)}`,
    isRoot ? undefined : `Global Flags:\n${flagLines(globalFlags)}`,
    children && `Use "${path} [command] --help" to read about one command.\n`,
  ]
    .filter((part) => part !== undefined)
    .join('\n');
}

function flagLines(table: FlagTable): string {
  const rows = Object.entries(table)
    .filter(([, { deprecated }]) => deprecated === undefined)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, flag]) => [flagSyntax(name, flag), flag.usage + defaultText(flag)] as const);
  const width = Math.max(...rows.map(([syntax]) => syntax.length));
  return rows.map(([syntax, usage]) => `  ${syntax.padEnd(width)}   ${usage}\n`).join('');
}

function flagSyntax(name: string, { short, type, valueName, bare }: HelmFlag): string {
  const value = `${valueName ?? valueNames[type]}${bare === undefined ? '' : `[=${bare}]`}`;
  return `${short === undefined ? '   ' : `-${short},`} --${name} ${value}`.trimEnd();
}

function defaultText({ default: value, type, valueName }: HelmFlag): string {
  if (!value || typeof value === 'object') return '';
  const isQuoted = type === 'string' && valueName === undefined;
  return ` (default ${isQuoted ? `"${value}"` : value})`;
}
