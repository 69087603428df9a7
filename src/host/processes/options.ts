/**
 * Reads a command's options. An option that the command does not declare is never ignored: it is
 * refused as not simulated if the real command has it, and otherwise gets the real command's error.
 * An option that it declares as `noted` gets a note on standard error, and the command runs.
 *
 * Simplified (Other commands): Error lines are the real ones. Long advice, as from kubeadm, kubectl,
 * git and apt, and the comments in configuration files are in Kubarium's own words.
 *
 * Simplified (Other commands): `--help` lists only the simulated options. BusyBox's commands also
 * accept the options of their GNU counterparts.
 */
import type { Coroutine } from '../../kernel/index.ts';
import {
  declaredOptions,
  type OptionProblem,
  type OptionSpec,
  type ParsedArgs,
  parseOptions,
  withDashes,
} from '../../lib/flags/getopt.ts';
import { noEffectNote } from '../../lib/settings.ts';
import type { Process } from './process.ts';
import type { Program } from './program.ts';
import { realCommand } from './real-options-data.ts';
import { isStdoutTerminal } from '../terminals/terminal.ts';

/** Whether the system has GNU's commands (Debian, Ubuntu, CentOS) rather than BusyBox's. */
export const isGnu = ({ files }: Process): boolean =>
  /debian|ubuntu|centos|fedora|rocky|alma/i.test(files.read('/etc/os-release') ?? '');

/** Defines a program that runs only if it declares all the options that it is given. */
export const programWithOptions = (
  name: string,
  options: OptionSpec,
  run: (process: Process, words: ParsedArgs) => Coroutine<number>,
): Program => ({
  name,
  options,
  *main(process) {
    const words = readOptions(process, options);
    if (typeof words === 'number') return words;
    for (const written of words.noted)
      if (!isColorOff(process, words, written)) noteOption(process, written);
    return yield* run(process, words);
  },
});

/** Prints that an option is not simulated, for a command that runs without it. */
export function noteOption(process: Process, written: string, name = process.program.name): void {
  process.printError(`${noEffectNote('flag', written, name)}\n`);
}

/** Whether an option is `--color` with a value for which the real command prints no colors either. */
function isColorOff(process: Process, { value }: ParsedArgs, written: string): boolean {
  if (!written.startsWith('--colo')) return false;
  const when = value('color') || (process.program.name === 'ls' ? 'always' : 'auto');
  return (
    /^(never|no|none)$/.test(when) ||
    (/^(auto|(if-)?tty)$/.test(when) && !isStdoutTerminal(process))
  );
}

/** Parses the options. After `--help` or an error, prints it and returns the exit code instead. */
export function readOptions(
  process: Process,
  options: OptionSpec,
  args = process.args.slice(1),
): ParsedArgs | number {
  const words = parseOptions(args, options, () => realOptionsOf(process));
  if ('problem' in words) return reportOptionProblem(process, options, words);
  if (!words.has('help')) return words;
  process.print(helpText(process.program.name, options));
  return 0;
}

/** Returns the options of the real command that a process runs, if they are known. */
export function realOptionsOf(process: Process): readonly string[] | undefined {
  const real = realCommand(process.program.name);
  return real && (isGnu(process) ? real.options : [...real.options, ...real.busyboxOptions]);
}

/** Prints that an option, a value or a subcommand is not simulated. Returns `status`. */
export function refuseNotSimulated(process: Process, what: string, status = 1): number {
  process.printError(`${process.program.name}: ${what} is not simulated in Kubarium\n`);
  return status;
}

/** Prints the error for an option, and returns the exit code. */
function reportOptionProblem(
  process: Process,
  options: OptionSpec,
  { problem, written }: OptionProblem,
): number {
  const { name } = process.program;
  const { status = 1, hint = 'none', isApplet = false } = realCommand(name) ?? {};
  if (problem === 'not simulated') return refuseNotSimulated(process, written, status);
  const isBusybox = isApplet && !isGnu(process);
  if (problem === 'unknown' && options.unknown !== undefined && !isBusybox) {
    process.printError(`${options.unknown(written)}\n`);
    return status;
  }
  const isMusl = process.files.stat('/etc/alpine-release') !== undefined;
  const message = (isMusl ? muslMessage : glibcMessage)({ problem, written });
  const advice = {
    try: `Try '${name} --help' for more information.\n`,
    usage: helpText(name, options),
    none: '',
  }[isBusybox ? 'usage' : hint];
  process.printError(`${name}: ${message}\n${advice}`);
  return isBusybox && !/^(.?grep|sort)$/.test(name) ? 1 : status;
}

function glibcMessage({ problem, written }: OptionProblem): string {
  const isLong = written.startsWith('--');
  if (problem === 'unknown')
    return isLong ? `unrecognized option '${written}'` : `invalid option -- '${written[1]}'`;
  if (problem === 'ambiguous') return `option '${written}' is ambiguous`;
  if (problem === 'extra value') return `option '${written}' doesn't allow an argument`;
  return isLong
    ? `option '${written}' requires an argument`
    : `option requires an argument -- '${written[1]}'`;
}

function muslMessage({ problem, written }: OptionProblem): string {
  const texts: Partial<Record<OptionProblem['problem'], string>> = {
    ambiguous: 'option is ambiguous',
    'extra value': 'option does not take an argument',
    'missing value': 'option requires an argument',
  };
  return `${texts[problem] ?? 'unrecognized option'}: ${written.replace(/^--?/, '')}`;
}

/** Returns a line for each simulated option, such as `-n, --lines VALUE`. */
export function optionLines(options: OptionSpec): string[] {
  const simulated = declaredOptions(options).filter(({ isNoted }) => !isNoted);
  return simulated.map(({ names, takes, values }) => {
    const value = values?.filter(Boolean).join('|') ?? 'VALUE';
    const suffix = { nothing: '', value: ` ${value}`, 'optional value': `[=${value}]` }[takes];
    const sorted = names.toSorted((a, b) => Number(a.length > 1) - Number(b.length > 1));
    return sorted.map(withDashes).join(', ') + suffix;
  });
}

function helpText(name: string, options: OptionSpec): string {
  const lines = optionLines(options).map((line) => `  ${line}\n`);
  const list = lines.length === 0 ? '' : `Kubarium simulates these options:\n${lines.join('')}`;
  return `Usage: ${name} [OPTION]... [ARGUMENT]...\n${list}`;
}
