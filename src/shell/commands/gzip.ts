/**
 * gzip, gunzip and zcat, producing real gzip streams with fflate. They replace files as the real
 * commands do. The messages are BusyBox's, which are close to GNU's.
 */
import { gunzipSync, gzipSync } from 'fflate';
import { type Process, type Program, normalizePath } from '../../host/index.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { failWith, readOperand, type ParsedArgs, command } from '../command.ts';
import { errnoMessage } from '../streams/streams.ts';
import { endlessDevice } from '../streams/devices.ts';

const suffix = '.gz';

const options = {
  simulated: `c,stdout,to-stdout d,decompress,uncompress f,force k,keep t,test 1,fast 2 3 4 5 6 7 8
    9,best`,
  noEffect: 'n,no-name q,quiet',
  noted: 'v,verbose',
};

function* run(process: Process, words: ParsedArgs, isCompressing: boolean): Coroutine<number> {
  const { operands } = words;
  let status = 0;
  for (const name of operands.length === 0 ? ['-'] : operands) {
    status = Math.max(status, yield* processFile(process, words, name, isCompressing));
  }
  return status;
}

// oxlint-disable-next-line max-params -- process, options, file and direction
function* processFile(
  process: Process,
  words: ParsedArgs,
  name: string,
  isCompressing: boolean,
): Coroutine<number> {
  const path = normalizePath(name, process.cwd);
  const isStdin = name === '-';
  const isStream = isStdin || endlessDevice(process, path) !== undefined;
  const text = isStream ? yield* readOperand(process, name) : process.files.read(path);
  if (text === undefined) {
    const problem = process.files.stat(path) === undefined ? 'ENOENT' : 'EISDIR';
    return failWith(process, `${name}: ${errnoMessage(problem)}`);
  }
  if (words.has('t'))
    return decompress(text) === undefined ? failWith(process, `${name}: not in gzip format`) : 0;
  const isToOutput = isStdin || words.has('c');
  if (!isToOutput && !isCompressing && !name.endsWith(suffix)) {
    return failWith(process, `${name}: unknown suffix - ignored`);
  }
  const changed = isCompressing ? compress(text, words) : decompress(text);
  if (changed === undefined) return failWith(process, 'invalid magic');
  if (isToOutput) {
    process.print(changed);
    return 0;
  }
  return replace(process, words, path, isCompressing, changed);
}

// oxlint-disable-next-line max-params -- process, options, file and new content
function replace(
  process: Process,
  words: ParsedArgs,
  path: string,
  isCompressing: boolean,
  text: string,
): number {
  const made = isCompressing ? `${path}${suffix}` : path.slice(0, -suffix.length);
  if (process.files.stat(made) !== undefined && !words.has('f')) {
    return failWith(process, `can't open '${made}': File exists`);
  }
  const problem = process.files.write(made, text);
  if (problem !== undefined)
    return failWith(process, `can't open '${made}': ${errnoMessage(problem)}`);
  if (!words.has('k')) process.files.remove(path);
  return 0;
}

/** Compresses without a timestamp, so that the same input gives the same stream. */
function compress(text: string, { given }: ParsedArgs): string {
  const level = Number(given.findLast((name) => /^\d$/.test(name)) ?? 6) as 6;
  return textOf(gzipSync(bytesOf(text), { mtime: 0, level }));
}

/** Returns undefined if the text is not a gzip stream. */
export function decompress(text: string): string | undefined {
  try {
    return textOf(gunzipSync(bytesOf(text)));
  } catch {
    return undefined;
  }
}

const program = (name: string, isCompressing: boolean, isToOutput: boolean): Program =>
  command(name, options, (process, given) => {
    const words = isToOutput ? { ...given, has: (o: string) => o === 'c' || given.has(o) } : given;
    return run(process, words, isCompressing && !given.has('d'));
  });

export const gzipCommands: readonly Program[] = [
  program('gzip', true, false),
  program('gunzip', false, false),
  program('zcat', false, true),
];
