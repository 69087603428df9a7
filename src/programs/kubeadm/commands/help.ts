/**
 * `--help` and `completion`.
 *
 * Simplified (kubeadm): `--help` has one line for each command and flag, in other words than the
 * real text.
 */
import { type KubeadmCall, KubeadmError } from './call.ts';
import { type Command, commandTree, phasesBelow } from './command-tree.ts';
import { flagsNamed, globalFlagsOf } from './flags.ts';

type Row = readonly [left: string, right: string];

function section(title: string, rows: readonly Row[]): string[] {
  const width = Math.max(...rows.map(([left]) => left.length)) + 3;
  const lines = rows.map(([left, right]) => `  ${left.padEnd(width)}${right}\n`);
  return rows.length === 0 ? [] : [`${title}:\n${lines.join('')}`];
}

function flagRows(names: readonly string[]): readonly Row[] {
  const types: Readonly<Record<string, string>> = { boolean: '', list: ' strings' };
  return Object.entries(flagsNamed(names)).map(([name, { type, short, usage }]) => [
    `${short ? `-${short},` : '   '} --${name}${types[type] ?? ` ${type}`}`,
    usage,
  ]);
}

const phaseRows = (phases: readonly Command[], prefix = ''): readonly Row[] =>
  phases
    .filter(({ name }) => name !== 'all')
    .flatMap(({ name, summary, below }) => [[prefix + name, summary], ...phaseRows(below, '  /')]);

/** Returns a command's help in cobra's layout. */
export function helpOf(command: Command, release: string): string {
  const { name, path, argument, summary, flags, below } = command;
  const hasMore = below.length > 0;
  return [
    `${summary}\n`,
    ...section('Phases', phaseRows(phasesBelow(command) ?? [])),
    `Usage:\n  ${path}${argument ? ` ${argument}` : ''} [flags]\n${hasMore ? `  ${path} [command]\n` : ''}`,
    ...section(
      'Available Commands',
      below.map((one): Row => [one.name, one.summary]).sort(([a], [b]) => (a < b ? -1 : 1)),
    ),
    ...section('Flags', [...flagRows(flags), ['-h, --help', `help for ${name}`]]),
    ...section('Global Flags', flagRows(globalFlagsOf(release))),
    ...(hasMore ? [`Use "${path} [command] --help" to read about one command.\n`] : []),
  ].join('\n');
}

/** Returns the shell `case` branches that complete each command, deepest first. */
function branches({ path, flags, below }: Command): string {
  const next = [...below.map(({ name }) => name), ...flags.map((flag) => `--${flag}`)];
  return `${below.map(branches).join('')}    "${path} "*) next="${next.join(' ')}" ;;\n`;
}

/** `kubeadm completion`: prints a completion script for all commands. */
export function printCompletion(call: KubeadmCall): void {
  const [, shell, more] = call.words.args;
  if (shell === undefined) throw new KubeadmError('shell not specified');
  if (more !== undefined)
    throw new KubeadmError('too many arguments. expected only the shell type');
  if (shell !== 'bash' && shell !== 'zsh')
    throw new KubeadmError(
      `unsupported shell type "${shell}", the supported shell types are [bash zsh]`,
    );
  if (shell === 'zsh')
    call.println('#compdef kubeadm\nautoload -U +X bashcompinit && bashcompinit');
  call.println(`# ${shell} completion for kubeadm
__start_kubeadm() {
  local next
  case "\${COMP_WORDS[*]}" in
${branches(commandTree(call.release))}  esac
  COMPREPLY=($(compgen -W "$next" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F __start_kubeadm kubeadm`);
}
