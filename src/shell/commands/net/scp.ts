/**
 * `scp`: copies files to and from another machine over `ssh`.
 *
 * Simplified (SSH; note scpMode): `scp` copies the contents of files, but not their modes or times, even with `-p`.
 */
import { type Process, normalizePath, take } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, notSimulatedError, type ParsedArgs, splitLines } from '../../command.ts';
import { Collector, errnoMessage, inboxOf } from '../../streams/streams.ts';
import { ssh } from './ssh.ts';
import { fileSize } from '../../../host/files/large-files.ts';
import { baseName, joinPath } from '../file-helpers.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';

const usage =
  'usage: scp [-346ABCOpqRrsTv] [-i identity_file] [-l limit] [-P port] source ... target\n';

/** A remote machine, and the options for reaching it. */
interface Remote {
  readonly host: string;
  readonly words: ParsedArgs;
}

/** Splits `worker-1:/tmp/x` into host and path. Returns undefined for a local path. */
const parseRemotePath = (word: string): readonly [string, string] | undefined => {
  const [, host, path] = /^([^/:]+):(.*)$/s.exec(word) ?? [];
  return host === undefined || path === undefined ? undefined : [host, path === '' ? '.' : path];
};
const quoted = (path: string): string => `'${path.replaceAll("'", "'\\''")}'`;
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/**
 * Runs a command on the host with the given input. Returns its output, or undefined if it failed.
 * @param about the prefix of the error message.
 */
function* runRemote(
  process: Process,
  { host, words }: Remote,
  line: string,
  about: string,
  input = '',
): Coroutine<string | undefined> {
  const output = new Collector();
  const problem = new Collector();
  const child = process.machine.spawn({
    program: ssh,
    args: [
      'ssh',
      ...['i', 'o', 'P'].flatMap((name) =>
        words.values(name).flatMap((value) => [`-${name.toLowerCase()}`, value]),
      ),
      host,
      line,
    ],
    parent: process,
    stdin: inboxOf(input),
    stdout: output,
    stderr: problem,
  });
  const code = (yield* take(child.exit)) ?? child.exitCode;
  if (code === 0) return output.text;
  // Exit code 255 is a failure of ssh itself, so pass its message on unchanged.
  const why = problem.text.trimEnd().split(': ').at(-1) ?? '';
  process.printError(
    code === 255 ? `${problem.text}scp: Connection closed\n` : `scp: ${about}: ${why}\n`,
  );
  return undefined;
}

function* upload(process: Process, source: string, host: Remote, path: string): Coroutine<number> {
  const names = host.words.has('r')
    ? process.files.list(normalizePath(source, process.cwd))
    : undefined;
  if (names !== undefined) {
    const within = joinPath(path, baseName(source));
    const line = `d=${quoted(path)}; if [ -d "$d" ]; then d=${quoted(within)}; fi; mkdir -p "$d" && echo "$d"`;
    const made = yield* runRemote(process, host, line, `remote mkdir "${path}"`);
    if (made === undefined) return 1;
    let status = 0;
    for (const name of names)
      status = (yield* upload(process, joinPath(source, name), host, made.trimEnd())) || status;
    return status;
  }
  const text = process.files.read(normalizePath(source, process.cwd));
  if (text === undefined) {
    const isFolder = process.files.stat(normalizePath(source, process.cwd)) !== undefined;
    const local = `local "${source}"`;
    process.printError(
      isFolder
        ? `scp: ${local} is not a regular file\n`
        : `scp: stat ${local}: No such file or directory\n`,
    );
    return 1;
  }
  const to = quoted(path);
  const within = quoted(`${path.replace(/\/$/, '')}/${nameOf(source)}`);
  const line = `if [ -d ${to} ]; then cat > ${within}; else cat > ${to}; fi`;
  if ((yield* runRemote(process, host, line, `dest open "${path}"`, text)) === undefined) return 1;
  const entry = process.files.stat(normalizePath(source, process.cwd));
  if (entry?.type === 'file' && (entry.mode & 0o100) !== 0)
    showNote(process, 'scpMode', { file: source });
  if (!host.words.has('q')) progress(process, nameOf(source), text);
  return 0;
}

function* download(
  process: Process,
  host: Remote,
  path: string,
  target: string,
): Coroutine<number> {
  const at = normalizePath(target, process.cwd);
  const isFolder = process.files.stat(at)?.type === 'directory';
  const listing = host.words.has('r')
    ? yield* runRemote(
        process,
        host,
        `if [ -d ${quoted(path)} ]; then ls -a ${quoted(path)}; fi`,
        path,
      )
    : '';
  if (listing === undefined) return 1;
  if (listing !== '') {
    const folder = isFolder ? joinPath(at, baseName(path)) : at;
    process.files.makeDirectory(folder);
    let status = 0;
    for (const name of splitLines(listing).filter((one) => !/^\.\.?$/.test(one)))
      status = (yield* download(process, host, joinPath(path, name), folder)) || status;
    return status;
  }
  const text = yield* runRemote(process, host, `cat ${quoted(path)}`, path);
  if (text === undefined) return 1;
  const error = process.files.write(isFolder ? `${at}/${nameOf(path)}` : at, text);
  if (error !== undefined) {
    process.printError(`scp: open local "${target}": ${errnoMessage(error)}\n`);
    return 1;
  }
  if (!host.words.has('q')) progress(process, nameOf(path), text);
  return 0;
}

/** Prints the final state of the progress meter, only on a terminal. */
function progress(process: Process, name: string, text: string): void {
  if (process.tty === undefined) return;
  const bytes = fileSize(text);
  const isLarge = bytes >= 10 * 2 ** 20;
  const size = isLarge ? `${Math.round(bytes / 2 ** 20)}MB` : bytes;
  const rate = isLarge ? '110.0MB/s' : `${(bytes / 1024 / 0.002).toFixed(1)}KB/s`;
  process.print(
    `${name.padEnd(45)} 100% ${String(size).padStart(4)} ${rate.padStart(11)}   00:00    \n`,
  );
}

export const scp = command(
  'scp',
  {
    simulated: 'i= o= P= q r',
    noEffect: '4 B C O T',
    noted: 'c= F=/dev/null l= p v',
    unknown: (written) => `scp: unknown option -- ${written[1]}\n${usage.trimEnd()}`,
  },
  function* (process, words) {
    const { operands } = words;
    const target = operands.at(-1) ?? '';
    if (operands.length < 2) {
      process.printError(usage);
      return 1;
    }
    const to = parseRemotePath(target);
    let status = 0;
    for (const source of operands.slice(0, -1)) {
      const from = parseRemotePath(source);
      const [host, path = ''] = to ?? from ?? [];
      if (host === undefined || (to !== undefined && from !== undefined))
        throw notSimulatedError(
          `copying between two ${host === undefined ? 'local' : 'remote'} paths`,
        );
      const code = yield* to === undefined
        ? download(process, { host, words }, path, target)
        : upload(process, source, { host, words }, path);
      status ||= code;
    }
    return status;
  },
);
