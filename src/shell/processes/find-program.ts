/** The result of a command search. */
import {
  type Process,
  type Program,
  normalizePath,
  programIn,
  defaultPath,
} from '../../host/index.ts';
import { isBuildToolWrapper } from '../../host/files/executable.ts';
import { compilerAdvice } from './missing-programs.ts';
import type { ShellState } from '../state.ts';
import { unsimulatedProgram } from '../../host/notes/unsimulated.ts';
import { standInScopeOf } from '../../host/runtime/stand-in/scope.ts';
import { replaceCommand } from '../../host/runtime/stand-in/commands.ts';
import { findExecutable } from '../../host/runtime/executables.ts';
import { hasCorrection } from '../../lib/corrections.ts';

export interface FoundProgram {
  readonly program: Program;
  /** For a script, which `program` runs: the interpreter named in its `#!` line, and its options. */
  readonly interpreter?: readonly string[];
  readonly path: string;
  /** The whole argv, if a stand-in has replaced the command. */
  readonly args?: readonly string[];
}

/** The parts of a process that a command search uses. */
type SearchContext = Pick<Process, 'cwd' | 'files' | 'machine' | 'programs'>;

/**
 * Returns where to look for a command with an absolute path. The real machines link /bin and /sbin
 * into /usr, and have some commands in /usr/sbin that are in /usr/bin here.
 */
function placesOf({ programs }: SearchContext, path: string): readonly string[] {
  const name = programs === undefined ? /^(?:\/usr)?\/s?bin\/([^/]+)$/.exec(path)?.[1] : undefined;
  if (name === undefined || path.startsWith('/usr/bin/')) return [path];
  return [path, `/usr/bin/${name}`, ...(path.startsWith('/sbin/') ? [`/usr/sbin/${name}`] : [])];
}

/** Whether a path is that of dash on an Ubuntu machine, where it is the same program as `sh`. */
const isMachineDash = ({ programs, files, machine }: SearchContext, path: string): boolean =>
  (path === '/usr/bin/dash' || path === '/bin/dash') &&
  programs === undefined &&
  files.stat('/etc/debian_version') !== undefined &&
  hasCorrection(machine, 'commandNames');

/** Looks a command up in PATH, as execvp does. Returns an error message on failure. */
export function findProgram(
  process: SearchContext,
  state: ShellState,
  name: string,
): FoundProgram | string {
  const path = state.variables.get('PATH') ?? defaultPath;
  const candidates = name.includes('/')
    ? placesOf(process, normalizePath(name, process.cwd))
    : path.split(':').map((directory) => normalizePath(`${directory}/${name}`));
  for (const at of candidates) {
    const own = process.programs?.[at];
    if (own !== undefined) return { program: own, path: at };
    const entry = process.files.stat(isMachineDash(process, at) ? '/bin/sh' : at);
    if (entry === undefined) continue;
    if (entry.type === 'directory') {
      if (name.includes('/')) return 'Is a directory';
      continue;
    }
    if (entry.type !== 'file') continue;
    const programName = programIn(entry.text);
    const program =
      programName === undefined && process.programs !== undefined
        ? process.programs['/bin/sh']
        : process.machine.programs.get(programName ?? 'sh');
    if (programName === undefined && !process.files.mayExecute(at)) return 'Permission denied';
    if (!hasInterpreter(process, entry.text)) {
      return process.programs === undefined
        ? 'cannot execute: required file not found'
        : 'not found';
    }
    if (isNodeScript(entry.text)) return findNodeFor(process, path, at);
    if (program === undefined)
      return { program: unsimulatedProgram(programName ?? name), path: at };
    return {
      program,
      path: at,
      ...(programName === undefined ? { interpreter: interpreterOf(process, entry.text) } : {}),
    };
  }
  return name.includes('/') ? 'No such file or directory' : 'not found';
}

const isNodeScript = (text: string): boolean =>
  /^#![ \t]*(\/usr\/bin\/env[ \t]+|\S*\/)node\s/.test(text);

function findNodeFor(process: SearchContext, path: string, script: string): FoundProgram | string {
  const { programs = {}, machine, files, cwd } = process;
  const found = findExecutable(programs, machine.programs, files, ['node'], path, cwd);
  if (typeof found === 'string') return 'node: No such file or directory';
  return { program: found.program, interpreter: found.args, path: script };
}

const adviceProgram = (name: string, advice: string): Program => ({
  name,
  *main(process) {
    process.printError(`${advice}\n`);
    return 127;
  },
});

/** Finds the program for a command that is about to run. A stand-in replaces those that it lacks. */
export function findCommand(
  process: Process,
  state: ShellState,
  words: readonly string[],
): FoundProgram | string {
  const [name = ''] = words;
  const advice =
    isBuildToolWrapper(name) && process.container === undefined && compilerAdvice(name);
  if (advice) return { program: adviceProgram(name, advice), path: name };
  const scope = standInScopeOf(process);
  const replaced =
    scope &&
    replaceCommand({ ...scope, cwd: process.cwd, path: state.variables.get('PATH') }, words);
  return replaced ? { ...replaced, path: name } : findProgram(process, state, name);
}

/** Returns the argv for a found program, which for a script starts with its interpreter. */
export function argvFor(
  { interpreter, path, args }: FoundProgram,
  words: readonly string[],
): readonly string[] {
  const [name = '', ...rest] = words;
  return interpreter === undefined
    ? (args ?? words)
    : [...interpreter, name.includes('/') ? name : path, ...rest];
}

function interpreterOf({ programs, machine }: SearchContext, text: string): readonly string[] {
  const script = hasCorrection(machine, 'commandNames')
    ? text.replace(/^(#!.*?)\bd?ash\b/, '$1sh')
    : text;
  const [, name, option] = /^#![^\n]*?\b(bash|sh)\b(?:[ \t]+(-\w+))?/.exec(script) ?? [];
  return [
    name ?? (programs === undefined ? 'bash' : 'sh'),
    ...(option === undefined ? [] : [option]),
  ];
}

/** Whether the interpreter in the `#!` line exists. With Windows line ends it is `/bin/sh\r`. */
function hasInterpreter(process: SearchContext, text: string): boolean {
  const { files, programs } = process;
  const interpreter = /^#![ \t]*([^ \t\n]+)/.exec(text)?.[1];
  if (interpreter === undefined || interpreter === '/usr/bin/env') return true;
  const at = normalizePath(interpreter);
  return programs?.[at] !== undefined || files.stat(at) !== undefined || isMachineDash(process, at);
}
