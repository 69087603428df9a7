/** Resolves a command like execvp, in a file tree where some paths are programs. */
import { programIn } from '../files/executable.ts';
import { type Files, normalizePath } from '../files/files.ts';
import { defaultPath } from '../processes/login.ts';
import type { Program, ProgramTable } from '../processes/program.ts';
import { isUnsimulated, unsimulatedMessage } from '../notes/unsimulated.ts';
import { leftOutNote } from '../notes/left-out-packages.ts';

export type Programs = Readonly<Record<string, Program>>;

/** A program and the arguments it gets (a script's interpreter gets the script first). */
export interface Executable {
  readonly program: Program;
  readonly args: readonly string[];
}

/**
 * Finds the program for `args`, among the image's programs and those installed later. On failure,
 * returns the last part of runc's error message.
 */
export function findExecutable(
  programs: Programs,
  installed: ProgramTable,
  files: Files,
  args: readonly string[],
  path: string,
  cwd: string,
): Executable | string {
  const found = find(programs, installed, files, args, path, cwd);
  if (typeof found === 'string') {
    const note = /not found|no such file/.test(found) && leftOutNote(files, args[0] ?? '', true);
    return note ? `${found} (${note})` : found;
  }
  const next = found.program.becomes?.(found.args);
  if (next === undefined) return found;
  const other = find(programs, installed, files, next, path, cwd);
  // A shell keeps running, so that it reports the missing program itself.
  const hasFailed = typeof other === 'string' || other.program.name === runcInitName;
  return hasFailed && /^(ba)?sh$/.test(found.program.name) ? found : other;
}

/** Returns the message for a command that was not found only because Kubarium lacks it, or ''. */
export function limitOfMissing(
  files: Files,
  [path = '']: readonly string[],
  error: string,
): string {
  if (!/not found|no such file/.test(error)) return '';
  const name = path.replace(/^(\/usr)?\/s?bin\//, '');
  return isUnsimulated(files, name, true)
    ? unsimulatedMessage(name)
    : (leftOutNote(files, path, true) ?? '');
}

function find(
  programs: Programs,
  installed: ProgramTable,
  files: Files,
  args: readonly string[],
  path: string,
  cwd: string,
): Executable | string {
  const [name = ''] = args;
  if (name.includes('/')) {
    const found = load(programs, installed, files, normalizePath(name, cwd), args);
    return typeof found === 'string'
      ? `exec: "${name}": ${found === missing ? `stat ${name}: ${found}` : found}`
      : found;
  }
  for (const directory of path.split(':')) {
    const found = load(
      programs,
      installed,
      files,
      normalizePath(`${directory}/${name}`, cwd),
      args,
    );
    if (typeof found !== 'string') return found;
  }
  if (isUnsimulated(files, name, true))
    return { program: failingProgram(unsimulatedMessage(name), 127), args };
  return `exec: "${name}": executable file not found in $PATH`;
}

const missing = 'no such file or directory';

/**
 * Loads a file as Go's exec.LookPath and then the kernel do. Returns an error message on failure.
 */
function load(
  programs: Programs,
  installed: ProgramTable,
  files: Files,
  at: string,
  args: readonly string[],
): Executable | string {
  const path = files.follow(at);
  const program = programs[at] ?? programs[path];
  if (program !== undefined) return { program, args };
  const entry = files.stat(path);
  if (entry === undefined) return missing;
  if (entry.type === 'directory') return 'is a directory';
  if (entry.type !== 'file') return missing;
  const name = programIn(entry.text);
  const added = installed.get(name ?? '');
  if (added !== undefined) return { program: added, args };
  if (name !== undefined) return { program: failingProgram(unsimulatedMessage(name), 127), args };
  if (!files.mayExecute(path)) return 'permission denied';
  const line = /^#![ \t]*([^\n]*)/.exec(entry.text)?.[1];
  if (line === undefined) return { program: failingProgram(`exec ${at}: exec format error`), args };
  // The kernel splits the line once, so everything after the interpreter is one argument. A
  // carriage return is an ordinary character, which is why scripts from Windows fail.
  const [, interpreter = '', option = ''] = /^([^ \t]*)(?:[ \t]+([^]*?))?[ \t]*$/.exec(line) ?? [];
  const argv = [...(option === '' ? [] : [option]), at, ...args.slice(1)];
  if (interpreter === '/usr/bin/env') {
    // env executes the program that it finds in PATH.
    const found = find(programs, installed, files, argv, defaultPath, '/');
    const problem = `/usr/bin/env: '${option.replaceAll('\r', '\\r')}': No such file or directory`;
    return typeof found === 'string' ? { program: failingProgram(problem, 127), args } : found;
  }
  const found = load(programs, installed, files, normalizePath(interpreter), [
    interpreter,
    ...argv,
  ]);
  return typeof found === 'string'
    ? { program: failingProgram(`exec ${at}: ${found}`), args }
    : found;
}

const runcInitName = 'runc:[2:INIT]';

/** A program that prints an exec error and exits. runc has already reported a successful start. */
const failingProgram = (problem: string, code = 255): Program => ({
  name: runcInitName,
  *main(process) {
    process.printError(`${problem}\n`);
    return code;
  },
});
