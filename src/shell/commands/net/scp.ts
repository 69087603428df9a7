/**
 * `scp`: copies files to and from another machine over `ssh`.
 *
 * Simplified (SSH): `scp` does not copy directories.
 */
import { type Process, type Program, normalizePath, take } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { parseArgs } from '../../command.ts';
import { Collector, errnoMessage, inboxOf } from '../../streams.ts';
import { ssh } from './ssh.ts';
import { byteLength } from '../../../kernel/bytes.ts';

const usage =
  'usage: scp [-346ABCOpqRrsTv] [-i identity_file] [-l limit] [-P port] source ... target\n';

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
  host: string,
  command: string,
  about: string,
  input = '',
): Coroutine<string | undefined> {
  const output = new Collector();
  const problem = new Collector();
  const child = process.machine.spawn({
    program: ssh,
    args: ['ssh', host, command],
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

function* upload(process: Process, source: string, host: string, path: string): Coroutine<number> {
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
  const command = `if [ -d ${to} ]; then cat > ${within}; else cat > ${to}; fi`;
  if ((yield* runRemote(process, host, command, `dest open "${path}"`, text)) === undefined)
    return 1;
  progress(process, nameOf(source), text);
  return 0;
}

function* download(
  process: Process,
  host: string,
  path: string,
  target: string,
): Coroutine<number> {
  const text = yield* runRemote(process, host, `cat ${quoted(path)}`, path);
  if (text === undefined) return 1;
  const at = normalizePath(target, process.cwd);
  const isFolder = process.files.stat(at)?.type === 'directory';
  const error = process.files.write(isFolder ? `${at}/${nameOf(path)}` : at, text);
  if (error !== undefined) {
    process.printError(`scp: open local "${target}": ${errnoMessage(error)}\n`);
    return 1;
  }
  progress(process, nameOf(path), text);
  return 0;
}

/** Prints the final state of the progress meter, only on a terminal. */
function progress(process: Process, name: string, text: string): void {
  if (process.tty === undefined) return;
  const size = byteLength(text);
  const rate = `${(size / 1024 / 0.002).toFixed(1)}KB/s`;
  process.print(
    `${name.padEnd(45)} 100% ${String(size).padStart(4)} ${rate.padStart(11)}   00:00    \n`,
  );
}

export const scp: Program = {
  name: 'scp',
  *main(process) {
    const { operands } = parseArgs(process.args, { valued: 'iloFJPcDSX' });
    const target = operands.at(-1) ?? '';
    if (operands.length < 2) {
      process.printError(usage);
      return 1;
    }
    const to = parseRemotePath(target);
    let status = 0;
    for (const source of operands.slice(0, -1)) {
      const from = parseRemotePath(source);
      const code =
        to !== undefined
          ? yield* upload(process, source, ...to)
          : from === undefined
            ? 1
            : yield* download(process, ...from, target);
      status ||= code;
    }
    return status;
  },
};
