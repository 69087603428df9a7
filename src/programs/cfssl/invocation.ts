/** The flags, files, log lines and errors that cfssl's commands share. */
import { normalizePath, type Process, type Program } from '../../host/index.ts';
import { readOptions } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { noEffectNote } from '../../lib/settings.ts';
import { readInput } from '../../shell/command.ts';
import { formatDate } from '../../shell/commands/date-format.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';

/** Ends the command with this message and exit code 1. */
export class CfsslError extends Error {}

/** Creates one of cfssl's numbered errors, which it prints as JSON. */
export const codedError = (code: number, message: string): CfsslError =>
  new CfsslError(JSON.stringify({ code, message }));

export interface CfsslCommand {
  /** The simulated flags, as in an `OptionSpec`. */
  readonly flags: string;
  readonly run: (process: Process, words: ParsedArgs) => Coroutine;
}

/** Parses Go's flags, which have one dash or two, and runs a command. Returns the exit code. */
export function* runCommand(
  process: Process,
  { flags, run }: CfsslCommand,
  args: readonly string[],
): Coroutine<number> {
  const withTwoDashes = args.map((word) =>
    word.replace(/^-(?=\w\w)/, '--').replace(/^(--(?:initca|bare))=true$/, '$1'),
  );
  const words = readOptions(process, { simulated: flags, stopsAtOperand: true }, withTwoDashes);
  if (typeof words === 'number') return words;
  try {
    yield* run(process, words);
    return 0;
  } catch (problem) {
    if (!(problem instanceof CfsslError)) throw problem;
    process.printError(`${problem.message}\n`);
    return 1;
  }
}

export const programOf = (name: string, command: CfsslCommand): Program => ({
  name,
  main: (process) => runCommand(process, command, process.args.slice(1)),
});

export function log(process: Process, text: string, level = 'INFO'): void {
  process.printError(`${formatDate(process.site.clock, '%Y/%m/%d %T')} [${level}] ${text}\n`);
}

/** Reads a file, or standard input for `-`. */
export function* readFile(process: Process, path: string | undefined): Coroutine<string> {
  if (path === undefined)
    throw new CfsslError('not enough arguments are supplied --- please refer to the usage');
  if (path === '-') return yield* readInput(process);
  const at = normalizePath(path, process.cwd);
  if (process.files.isUnreadable(at)) throw new CfsslError(`open ${path}: permission denied`);
  const text = process.files.read(at);
  if (text === undefined) throw new CfsslError(`open ${path}: no such file or directory`);
  return text;
}

/** Parses a JSON object. `prefix` starts the message of an error. */
export function parseObject(text: string, prefix = ''): JsonObject {
  try {
    return objectOf(JSON.parse(text) as Json);
  } catch (problem) {
    throw problem instanceof SyntaxError ? new CfsslError(prefix + goJsonError(text)) : problem;
  }
}

export function objectOf(value: Json | undefined): JsonObject {
  if (value === undefined || value === null) return {};
  if (isObject(value)) return value;
  throw new CfsslError(`json: cannot unmarshal ${JSON.stringify(value)} into a Go struct`);
}

export function listOf(value: Json | undefined): readonly Json[] {
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return value;
  throw new CfsslError(`json: cannot unmarshal ${JSON.stringify(value)} into a Go slice`);
}

/** Returns an object with lower-case keys, since Go ignores their case. Prints a note for other keys. */
export function readFields(
  process: Process,
  value: Json | undefined,
  simulated: readonly string[],
): JsonObject {
  const entries = Object.entries(objectOf(value));
  for (const [key] of entries)
    if (!simulated.includes(key.toLowerCase()))
      process.printError(`${noEffectNote('setting', key, 'cfssl')}\n`);
  return Object.fromEntries(entries.map(([key, field]) => [key.toLowerCase(), field]));
}
