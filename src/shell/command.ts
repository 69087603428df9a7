/** Helpers for writing commands: option parsing, error reporting and line-by-line input. */
import { workCosts } from '../host/cpu/work-budget.ts';
import { LimitError, checkLimit } from '../kernel/limits.ts';
import {
  isAllowed,
  type Process,
  type Program,
  normalizePath,
  readBit,
  sleep,
  take,
} from '../host/index.ts';
import type { FileEntry } from '../host/files/files.ts';
import type { Coroutine } from '../kernel/index.ts';
import { pushAll } from '../kernel/lists.ts';
import { isGnu } from './commands/gnu.ts';
import { exhaustMemory, holdInput, holdsInput } from './limits/long-lines.ts';
import { endlessDevice, outlastEndlessInput } from './streams/devices.ts';
import { countSteps, throttle, countMatches } from './limits/step-limits.ts';
import {
  UsageError,
  invalidNumberError,
  maxWaitMs,
  parseSecondsToMs,
  parseSize,
} from './numbers.ts';
import { errnoMessage } from './streams/streams.ts';
import { programWithOptions } from '../host/processes/options.ts';
import type { OptionSpec, ParsedArgs } from '../lib/flags/getopt.ts';
import { noteUnsimulatedFile } from '../host/notes/unsimulated-files.ts';
import { isOnLaptop } from '../host/files/laptop-files.ts';
import { stayBusy, noteMachineLoad } from '../host/cpu/compute.ts';
import { remoteReadError } from '../host/remote-files/read-error.ts';

export type { ParsedArgs };

/** The options that a command accepts. */
export interface CommandOptions extends OptionSpec {
  /** Letters whose value must be an integer (`counts`) or a time in seconds (`seconds`). */
  readonly counts?: string;
  readonly seconds?: string;
}

/**
 * Splits a builtin's arguments into letters and operands. `builtin-options.ts` has checked them.
 * @param valued the letters that take a value: `n` for `-n 5` and `-n5`.
 */
export function parseArgs(args: readonly string[], valued = ''): ParsedArgs {
  const values = new Map<string, string>();
  const operands: string[] = [];
  for (let i = 1; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === '--') {
      pushAll(operands, args.slice(i + 1));
      break;
    }
    if (/^-./.test(arg)) {
      for (let j = 1; j < arg.length; j++) {
        const letter = arg[j] as string;
        if (!valued.includes(letter)) values.set(letter, '');
        else {
          values.set(letter, arg.slice(j + 1) || (args[++i] ?? ''));
          break;
        }
      }
    } else operands.push(arg);
  }
  return {
    operands,
    given: [...values.keys()],
    noted: [],
    has: (option) => values.has(option),
    value: (option) => values.get(option),
    values: (option) => (values.has(option) ? [values.get(option) ?? ''] : []),
  };
}

/** Defines a command from its name, its options and its main function. */
export function command(
  name: string,
  options: CommandOptions,
  run: (process: Process, words: ParsedArgs) => Coroutine<number>,
): Program {
  function* main(process: Process, words: ParsedArgs): Coroutine<number> {
    try {
      checkNumbers(process, words, options);
      return yield* run(process, words);
    } catch (problem) {
      // An invalid regular expression is a user error, not a bug in the simulation.
      if (problem instanceof SyntaxError) return failWith(process, 'Invalid regular expression', 2);
      return reportError(process, problem);
    }
  }
  return programWithOptions(name, options, main);
}

/** Creates the error for a value or a subcommand that only the real command has. */
export const notSimulatedError = (what: string, status = 1): UsageError =>
  new UsageError(`${what} is not simulated in Kubarium`, status);

/** Creates a usage error. GNU commands add a pointer to `--help`. */
export const usageError = (process: Process, message: string, status = 1): UsageError =>
  new UsageError(
    isGnu(process)
      ? `${message}\nTry '${process.program.name} --help' for more information.`
      : message,
    status,
  );

function checkNumbers(
  process: Process,
  words: ParsedArgs,
  { counts = '', seconds = '' }: CommandOptions,
): void {
  for (const letter of counts + seconds) {
    const value = words.value(letter);
    const read = counts.includes(letter) ? parseSize : parseSecondsToMs;
    if (value !== undefined && read(value) === undefined)
      throw invalidNumberError(process, value, 'invalid argument');
  }
}

/** Prints a usage error or a limit error and returns the exit code. Rethrows other errors. */
export function reportError(process: Process, problem: unknown): number {
  if (problem instanceof UsageError) return failWith(process, problem.message, problem.status);
  if (problem instanceof LimitError) return failWith(process, problem.message, 137);
  throw problem;
}

/** Adds the error reporting of `command` to a program that is defined without it. */
export const withErrorReporting = (program: Program): Program => {
  const { main } = program;
  if (main === undefined) return program;
  return {
    ...program,
    *main(process) {
      try {
        return yield* main(process);
      } catch (problem) {
        return reportError(process, problem);
      }
    },
  };
};

const missingPath =
  /(?<!command ['‘]?)(?:['‘]([^'’]+)['’](?: for reading)?|(?<!\S)([^\s:]+)): (?:Cannot \w+: )?(?:No such file|Not a directory)/;

/**
 * Prints an error message prefixed with the command's name. Returns `status`. If the message is about a
 * missing operand that the real system has, a note follows.
 */
export function failWith(process: Process, message: string, status = 1): number {
  process.printError(`${process.args[0]?.replace(/^.*\//, '')}: ${message}\n`);
  const path = missingPath.exec(message)?.slice(1).find(Boolean);
  if (path !== undefined && process.args.includes(path, 1)) noteUnsimulatedFile(process, path);
  return status;
}

const maxInputBytes = 256 * 1024 * 1024;

/** Visits the parts of standard input as they arrive. */
export function* forEachInputPart(process: Process, visit: (part: string) => void): Coroutine {
  for (let [bytes, heldBytes] = [0, 0]; ;) {
    const part = yield* take(process.stdin);
    if (part === undefined || part === '') return;
    bytes += part.length;
    heldBytes = holdsInput(process, part) ? heldBytes + part.length : 0;
    yield* holdInput(process, heldBytes);
    process.charge(part.length * workCosts.character);
    visit(part);
    // A command that keeps its input runs out of memory instead.
    if (heldBytes === 0)
      yield* outlastEndlessInput(process, checkLimit(bytes, maxInputBytes, 'bytes of input'));
  }
}

/** Reads all of standard input. */
export function* readInput(process: Process): Coroutine<string> {
  let text = '';
  yield* forEachInputPart(process, (part) => (text += part));
  return text;
}

/** The laptop records no owner for the files that its user creates, so they count as that user's. */
function mayRead({ identity, machine, container }: Process, entry: FileEntry): boolean {
  const isOwn = isOnLaptop({ machine, container }) && entry.type !== 'link';
  return isAllowed(isOwn ? { owner: identity.uid, ...entry } : entry, identity, readBit);
}

/** Reads a file, or standard input for `-`. On failure, prints an error and returns undefined. */
export function* readOperand(process: Process, path: string): Coroutine<string | undefined> {
  if (path === '-') return yield* readInput(process);
  if (path === '/dev/null') return '';
  if (path === '/dev/stdin') return yield* readInput(process);
  // Reading an endless device never finishes.
  if (endlessDevice(process, path) !== undefined) {
    if (holdsInput(process, path.endsWith('zero') ? '' : '\n')) yield* exhaustMemory(process);
    noteMachineLoad(process);
    stayBusy(process);
    yield* sleep(maxWaitMs);
  }
  const at = normalizePath(path, process.cwd);
  const error = yield* remoteReadError(process, at);
  if (error !== undefined) {
    failWith(process, `${openErrorPrefix(process, path)}: ${errnoMessage(error)}`);
    return undefined;
  }
  const entry = process.files.stat(at);
  const isRefused = process.files.isRefused(at);
  if (isRefused || (entry !== undefined && !mayRead(process, entry))) {
    failWith(
      process,
      `${isRefused ? openErrorPrefix(process, path) : path}: ${errnoMessage('EACCES')}`,
    );
    return undefined;
  }
  if (entry?.type === 'file') {
    process.charge(workCosts.file + entry.text.length * workCosts.character);
    return entry.text;
  }
  const problem = errnoMessage(entry === undefined ? 'ENOENT' : 'EISDIR');
  failWith(process, `${entry === undefined ? openErrorPrefix(process, path) : path}: ${problem}`);
  if (entry === undefined && !process.args.includes(path)) noteUnsimulatedFile(process, path);
  return undefined;
}

/** Returns the prefix of the error for a missing file, which differs between commands. */
function openErrorPrefix(process: Process, path: string): string {
  const { name } = process.program;
  if (!isGnu(process)) return /^(cat|tail)$/.test(name) ? `can't open '${path}'` : path;
  if (/^(head|tail)$/.test(name)) return `cannot open '${path}' for reading`;
  return { sed: `can't read ${path}`, sort: `cannot read: ${path}` }[name] ?? path;
}

/** The cost of filtering one line, where one shell command costs 1 step. */
export const stepsPerLine = 0.1;

/** Visits the lines of standard input as they arrive, so filters work in endless pipelines. */
export function* forEachInputLine(
  process: Process,
  visit: (line: string) => boolean | void,
): Coroutine {
  let pending = '';
  for (;;) {
    const chunk = yield* take(process.stdin);
    if (chunk === undefined || chunk === '') break;
    if (!chunk.includes('\n')) {
      pending += chunk;
      yield* outlastEndlessInput(process, pending.length);
      continue;
    }
    const lines = (pending + chunk).split('\n');
    pending = lines.pop() ?? '';
    for (const line of lines) {
      if (countSteps(process, stepsPerLine)) yield* throttle(process);
      if (countMatches(process, () => visit(line)) === false) return;
    }
  }
  if (pending !== '') visit(pending);
}

/** Visits the lines of the files, or of standard input. Returns 1 if a file could not be read. */
export function* forEachLine(
  process: Process,
  paths: readonly string[],
  visit: (line: string, path: string) => boolean | void,
): Coroutine<number> {
  if (paths.length === 0) {
    yield* forEachInputLine(process, (line) => visit(line, '-'));
    return 0;
  }
  let status = 0;
  for (const path of paths) {
    const text = yield* readOperand(process, path);
    if (text === undefined) {
      status = 1;
      continue;
    }
    for (const line of splitLines(text)) {
      if (countSteps(process, stepsPerLine)) yield* throttle(process);
      if (countMatches(process, () => visit(line, path)) === false) break;
    }
  }
  return status;
}

const maxLines = 5_000_000;

export const splitLines = (text: string, end = '\n'): string[] => {
  const lines = text.split(end, maxLines + 2);
  if (lines.at(-1) === '') lines.pop();
  checkLimit(lines.length, maxLines, 'lines in one text');
  return lines;
};

/** Parses `10`, `0.5s` or `2m` into milliseconds. Returns undefined for an invalid duration. */
export function parseDurationMs(text: string): number | undefined {
  const found = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  if (found === null) return undefined;
  const unit =
    { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }[found[2] ?? ''] ?? 1000;
  return Math.min(Number(found[1]) * unit, maxWaitMs);
}
