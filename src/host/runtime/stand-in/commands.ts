/** Decides which commands run in a stand-in's container, and which the stand-in program replaces. */
import { isCompiledProgram } from '../../files/executable.ts';
import type { Skip } from '../../../lib/guesses/guess-behind.ts';
import { normalizePath, parentOf } from '../../files/files.ts';
import { defaultPath } from '../../processes/login.ts';
import { type Program, sleep } from '../../processes/program.ts';
import { type Executable, findExecutable } from '../executables.ts';
import { standInPath } from '../stand-ins.ts';
import { noteAbout } from './guesses.ts';
import { assumeDirectory, mayBeInImage, mayBeProgram, mayBeWritten } from './image-files.ts';
import { type StandInRun, summarize } from './run.ts';
import type { Origin } from './scope.ts';

/** The place in which a command is looked up. */
export interface Lookup {
  readonly run: StandInRun;
  readonly origin: Origin;
  readonly cwd: string;
  readonly path: string | undefined;
}

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isShell = (name: string): boolean => /^(ba|a|da|z)?sh$/.test(baseName(name));
const isOption = (word: string): boolean => word.startsWith('-');
/** The commands whose names, as a first argument, more likely mean a subcommand of the application. */
const subcommands = /^(install|sync|watch|test|route|mount|diff|top|split|expand|httpd)$/;
/** The programs that run if the manifest names them, although the stand-in has no such file. */
const simulatedTools = /^(tini|dumb-init|kubectl|dig)$/;

/** Returns the path of a command that the container has. */
function locate({ run, cwd, path = defaultPath }: Lookup, name: string): string | undefined {
  return (name.includes('/') ? [name] : path.split(':').map((one) => `${one}/${name}`))
    .map((one) => normalizePath(one, cwd))
    .find((at) => run.files.stat(at)?.type === 'file');
}

/** Whether the arguments of a missing entry point are a command, which it would probably run. */
function isCommand(lookup: Lookup, [name = '']: readonly string[]): boolean {
  const at = subcommands.test(name) ? undefined : locate(lookup, name);
  if (at === undefined) return isShell(name);
  return at in lookup.run.programs || lookup.run.files.read(at)?.startsWith('#!') === true;
}

/** Returns the stand-in program under the name of what it replaces. */
function standIn({ run }: Lookup, name: string, args: readonly string[]): Executable {
  return { program: { ...(run.programs[standInPath] as Program), name }, args };
}

/** Returns the command that a missing wrapper, such as an entry point script, would start. */
function wrappedCommand([name = '', ...rest]: readonly string[]): readonly string[] {
  if (/^(gosu|su-exec)$/.test(baseName(name))) return rest.slice(1);
  if (/^(su|runuser)$/.test(baseName(name)) && rest.includes('-c'))
    return ['sh', '-c', rest[rest.indexOf('-c') + 1] ?? ''];
  if (!/entry-?point|^wait-for/.test(baseName(name))) return [];
  return rest.slice(rest.indexOf('--') + 1);
}

function replaceMissing(lookup: Lookup, words: readonly string[]): Executable | undefined {
  const { run, cwd } = lookup;
  const [name = ''] = words;
  // No image has such a program, as in `command: ["sleep 60"]`.
  if (/^$|^-|[\s=]/.test(name)) return undefined;
  if (name.includes('/') && !mayBeProgram(run, normalizePath(name, cwd))) return undefined;
  const base = baseName(name);
  const tool = simulatedTools.test(base) ? run.machine.programs.get(base) : undefined;
  // The real image may keep a common command in another directory.
  const common = /^((\/usr(\/local)?)?\/s?bin\/|\/busybox\/)[^/]+$/.test(name)
    ? (run.programs[`/usr/bin/${base}`] ?? run.programs[`/bin/${base}`])
    : undefined;
  const program = tool ?? common ?? (base === 'dash' ? run.programs['/bin/sh'] : undefined);
  if (program !== undefined) return replaceScript(lookup, words) ?? { program, args: words };
  const wrapped = wrappedCommand(words);
  const found = isCommand(lookup, wrapped) ? findInStandIn(lookup, wrapped) : '';
  if (typeof found === 'string') return standIn(lookup, name, words);
  reportSkipped(lookup, name);
  return found;
}

/** Replaces `sh FILE` if the file is missing. */
function replaceScript(lookup: Lookup, words: readonly string[]): Executable | undefined {
  const [name = '', ...rest] = words;
  if (!isShell(name)) return undefined;
  const at = rest.findIndex(
    (word, i) => !/^[-+]/.test(word) && !/^[-+]\w*o$/i.test(rest[i - 1] ?? ''),
  );
  const file = rest[at];
  // A name with a space is a script whose `-c` was forgotten.
  if (
    file === undefined ||
    /\s/.test(file) ||
    rest.slice(0, at).some((word) => /^-\w*[cs]/.test(word))
  )
    return undefined;
  return mayBeProgram(lookup.run, normalizePath(file, lookup.cwd))
    ? standIn(lookup, file, words)
    : undefined;
}

/** Replaces a script whose interpreter is missing. One with Windows line ends fails as usual. */
function replaceInterpreter(
  lookup: Lookup,
  at: string,
  words: readonly string[],
): Executable | undefined {
  const { files } = lookup.run;
  const name = /^#![ \t]*(?:\S*\/env +(?:-S +)?)?([^ \t\n]+)/.exec(files.read(at) ?? '')?.[1];
  if (name === undefined || !files.mayExecute(at) || locate(lookup, name) !== undefined)
    return undefined;
  const args = [name, at, ...words.slice(1)];
  if (isShell(name)) return replaceMissing(lookup, args);
  return name.endsWith('\r') ? undefined : standIn(lookup, name, args);
}

/** Returns the files that a command copies, unpacks or changes. */
function changedFiles([name = '', ...rest]: readonly string[]): readonly string[] {
  const operands = rest.filter((word) => !isOption(word));
  const base = baseName(name);
  if (base === 'cp' || base === 'mv') return operands.slice(0, -1);
  if (/^ch(mod|own|grp)$/.test(base)) return operands.slice(1);
  if (/^(unzip|gunzip)$/.test(base)) return operands.slice(0, 1);
  if (base === 'tar' && /^-?[a-z]*x[a-z]*f$/.test(rest[0] ?? ''))
    return rest.slice(1, 2).filter((word) => !isOption(word));
  if (base === 'rm') return rest.some((word) => /^-\w*f|^--force/.test(word)) ? [] : operands;
  return base === 'sed' && rest.some((word) => word.startsWith('-i')) ? operands.slice(-1) : [];
}

/** Provides the directory of the real image in which a command creates a file. */
function assumeTargetDirectory(lookup: Lookup, [name = '', ...rest]: readonly string[]): void {
  const target = rest.at(-1);
  if (target === undefined || !/^(cp|mv|ln|touch)$/.test(baseName(name))) return;
  const at = normalizePath(target, lookup.cwd);
  assumeDirectory(lookup, target.endsWith('/') ? at : parentOf(at));
}

const skipped: Program = {
  name: 'true',
  *main() {
    yield* sleep(1);
    return 0;
  },
};

/** Skips a command that only handles files of the real image, or those of a skipped program. */
function replaceFileCommand(lookup: Lookup, words: readonly string[]): Executable | undefined {
  const paths = changedFiles(words).map((path) => normalizePath(path, lookup.cwd));
  const { run, origin } = lookup;
  // The failure of a probe's command is its result.
  const isAssumed = (path: string): boolean =>
    mayBeInImage(run, path) || (origin.kind !== 'probe' && mayBeWritten(run, path));
  if (paths.length === 0 || !paths.every(isAssumed)) return undefined;
  reportSkipped(lookup, [words[0], ...paths].join(' '), 'files');
  return { program: skipped, args: words };
}

/** Reports that a command counts as successful, although it did not run. */
export function reportSkipped(
  { run, origin }: Pick<Lookup, 'run' | 'origin'>,
  name: string,
  kind: Skip['kind'] = 'program',
): void {
  const command = summarize([name]);
  const place = origin.kind === 'probe' || origin.kind === 'hook' ? origin.kind : 'script';
  const line = `Skipping ${command}${place === 'script' ? '' : ` in a ${place}`}, as if it had succeeded`;
  run.addSkip({ command, place, kind });
  const values = { image: run.shortName, command };
  if (place === 'probe')
    run.report(line, ...(noteAbout(run, { is: 'probePassed' }) ?? ['standInHandler', values]));
  else if (place === 'hook') run.report(line, 'standInHandler', values);
  else run.report(line, kind === 'read' ? 'standInNoOutput' : 'standInSkipped', values);
}

/** Returns what runs in place of a command, or undefined if it runs or fails as usual. */
export function replaceCommand(lookup: Lookup, words: readonly string[]): Executable | undefined {
  if (lookup.origin.kind === 'user') return undefined;
  const at = locate(lookup, words[0] ?? '');
  if (at === undefined) return replaceMissing(lookup, words);
  if (isCompiledProgram(lookup.run.files.read(at) ?? ''))
    return standIn(lookup, words[0] ?? '', words);
  assumeTargetDirectory(lookup, words);
  return (
    replaceScript(lookup, words) ??
    replaceInterpreter(lookup, at, words) ??
    replaceFileCommand(lookup, words)
  );
}

/** Like `findExecutable`, in a stand-in's container. */
export function findInStandIn(lookup: Lookup, words: readonly string[]): Executable | string {
  const { run, cwd, path = defaultPath } = lookup;
  // A shell that is started for one program execs it.
  const next = run.programs[locate(lookup, words[0] ?? '') ?? '']?.becomes?.(words);
  return (
    replaceCommand(lookup, next ?? words) ??
    findExecutable(run.programs, run.machine.programs, run.files, words, path, cwd)
  );
}

/** Returns who gives the commands of a container: the user, if it is a shell that reads its input. */
export function originOfMain(
  { plan }: StandInRun,
  [name = '', ...rest]: readonly string[],
  hasStdin: boolean,
): Origin {
  const isBareShell = plan.runsCommands
    ? isShell(name) && rest.every(isOption)
    : /^(\/bin\/)?(ba|a)?sh$/.test(name) && rest.length === 0;
  return { kind: hasStdin && isBareShell ? 'user' : 'command' };
}

/** Finds the first process of a stand-in's container. */
export function findStandInMain(lookup: Lookup, args: readonly string[]): Executable | string {
  const { runsCommands, hasEntrypoint } = lookup.run.plan;
  if (lookup.origin.kind === 'user') return findInStandIn(lookup, args);
  if (runsCommands) {
    if (hasEntrypoint || isCommand(lookup, args) || /(^|\/)(tini|dumb-init)$/.test(args[0] ?? ''))
      return findInStandIn(lookup, args);
    // The entry point is a shell, unless `-c` names a file or a setting.
    if (/^-[eux]*c[eux]*$/.test(args[0] ?? '') && /^\S+\s+[^\s=]/.test(args[1]?.trim() ?? ''))
      return findInStandIn(lookup, ['sh', ...args]);
  }
  return standIn(lookup, 'stand-in', args[0] === standInPath ? args : [standInPath, ...args]);
}
