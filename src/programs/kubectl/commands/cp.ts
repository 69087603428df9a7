/**
 * `kubectl cp`: a tar stream over exec, in either direction. Follows kubectl pkg/cmd/cp/cp.go and
 * filespec.go.
 *
 * Simplified (kubectl exec, attach and cp): `kubectl cp` does not expand wildcards in local file
 * names, and never retries.
 */
import type { Pod } from '../../../api/types.gen.ts';
import { Inbox, type Process, normalizePath, parentOf } from '../../../host/index.ts';
import { ByteDecoder, bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { inboxOf } from '../../../shell/streams.ts';
import { type TarEntry, readTar, writeTar } from '../../../lib/formats/tar-archive.ts';
import { command } from '../command.ts';
import { defaultContainer, checkContainer } from '../containers.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { pods } from '../generate.ts';
import { cpHelp } from '../help/cp.ts';
import { type IoStreams, execInContainer } from '../streams.ts';

interface FileSpec {
  readonly namespace: string;
  /** Empty for a local file. */
  readonly pod: string;
  readonly path: string;
}

interface Options {
  readonly container: string;
  readonly 'no-preserve': boolean;
  readonly retries: number;
}

export const cp = command(cpHelp, function* (context, { args }, flags) {
  if (args.length !== 2) throw cmdError('source and destination are required');
  const from = parseFileSpec(context, args[0] ?? '');
  const to = parseFileSpec(context, args[1] ?? '');
  if (from.pod !== '' && to.pod !== '') {
    throw cmdError('one of src or dest must be a local file specification');
  }
  if (from.path === '' || to.path === '') throw cmdError('filepath can not be empty');
  if (from.pod !== '') return yield* copyFrom(context, from, to.path, flags);
  if (to.pod !== '') return yield* copyTo(context, from.path, to, flags);
  throw cmdError('one of src or dest must be a remote file specification');
});

/** Parses `[[namespace/]pod:]path`. */
function parseFileSpec({ namespace }: Context, word: string): FileSpec {
  const colon = word.indexOf(':');
  if (colon < 0) return { namespace, pod: '', path: unslashed(word) };
  const [head, path] = [word.slice(0, colon), unslashed(word.slice(colon + 1))];
  const parts = head.split('/');
  if (colon === 0 || parts.length > 2) {
    throw cmdError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  }
  const [first = '', pod] = parts;
  return pod === undefined
    ? { namespace, pod: first, path: path.replaceAll('\\', '/') }
    : { namespace: first || namespace, pod, path: path.replaceAll('\\', '/') };
}

const unslashed = (path: string): string =>
  path !== '/' && path.endsWith('/') ? path.slice(0, -1) : path;

// oxlint-disable-next-line max-params -- a source, a destination and options
function* copyTo(context: Context, from: string, to: FileSpec, options: Options): Coroutine {
  const { process } = context;
  if (process.files.entry(normalizePath(from, process.cwd)) === undefined) {
    throw cmdError(`${from} doesn't exist in local filesystem`);
  }
  const isDirectory = yield* succeeds(context, to, options, ['test', '-d', to.path]);
  const path = clean(isDirectory ? `${to.path}/${baseOf(clean(from))}` : to.path);
  const entries: TarEntry[] = [];
  gather(process, normalizePath(from, process.cwd), baseOf(path), entries);
  const preserve = options['no-preserve'] ? ['--no-same-permissions', '--no-same-owner'] : [];
  const words = ['tar', ...preserve, '-xmf', '-', '-C', directoryOf(path)];
  yield* run(context, to, options, words, {
    stdin: toChunks(writeTar(entries)),
    print: (text) => context.print(text),
    printError: (text) => context.printError(text),
  });
}

/** Adds a file or a directory tree. Only empty directories get entries of their own. */
// oxlint-disable-next-line max-params -- a tree and its name in the archive
function gather(process: Process, path: string, name: string, entries: TarEntry[]): void {
  const entry = process.files.entry(path);
  if (entry === undefined) return;
  const time = Math.floor(process.site.clock / 1000);
  if (entry.type === 'link') {
    entries.push({ name, type: 'link', mode: 0o777, text: entry.target, time });
  } else if (entry.type === 'file') {
    entries.push({
      name,
      type: 'file',
      mode: entry.mode,
      text: process.files.read(path) ?? '',
      time,
    });
  } else {
    const names = process.files.list(path) ?? [];
    if (names.length === 0) {
      entries.push({ name: `${name}/`, type: 'directory', mode: entry.mode, text: '', time });
    }
    for (const child of names) gather(process, `${path}/${child}`, `${name}/${child}`, entries);
  }
}

/** Splits bytes into the chunks of a stream. */
function toChunks(bytes: Uint8Array): Inbox<string> {
  const decoder = new ByteDecoder();

  const open = new Inbox<string>();
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    const text = decoder.write(
      bytes.subarray(at, at + chunkBytes),
      at + chunkBytes >= bytes.length,
    );
    if (text !== '') open.push(text);
  }
  open.close();
  return open;
}

const chunkBytes = 32 * 1024;

// oxlint-disable-next-line max-params -- a source, a destination and options
function* copyFrom(context: Context, from: FileSpec, to: string, options: Options): Coroutine {
  let archive = '';
  const direct = ['tar', 'cf', '-', from.path];
  const resumed = ['sh', '-c', `tar cf - ${from.path} | tail -c+0`];
  yield* run(context, from, options, options.retries === 0 ? direct : resumed, {
    stdin: inboxOf(''),
    print: (text) => void (archive += text),
    // Remote errors go to standard output, because cp.go uses Out as its ErrOut.
    printError: (text) => context.print(text),
  });
  const entries = archive === '' ? [] : readTar(bytesOf(archive));
  if (entries === undefined) throw cmdError('unexpected EOF');
  unpack(context, from, to, entries);
}

// oxlint-disable-next-line max-params -- a source, a destination and the entries
function unpack(context: Context, from: FileSpec, to: string, entries: readonly TarEntry[]): void {
  const { process } = context;
  const prefix = withoutShortcuts(clean(from.path.replace(/^[/\\]+/, '')));
  let hasAdvised = false;
  for (const entry of entries) {
    if (!entry.name.startsWith(prefix)) throw cmdError('tar contents corrupted');
    const target = clean(`${to}/${entry.name.slice(prefix.length)}`);
    const path = normalizePath(target, process.cwd);
    if (!isBelow(path, normalizePath(to, process.cwd))) {
      context.printError(`warning: file "${target}" is outside target destination, skipping\n`);
    } else if (entry.type === 'link') {
      const advice =
        ` (consider using "kubectl exec -n ${JSON.stringify(from.namespace)} ` +
        `${JSON.stringify(from.pod)} -- tar cf - ${JSON.stringify(from.path)} | tar xf -")`;
      context.printError(
        `warning: skipping symlink: "${target}" -> "${entry.text}"` +
          `${hasAdvised ? '' : advice}\n`,
      );
      hasAdvised = true;
    } else {
      save(process, path, target, entry);
    }
  }
}

// oxlint-disable-next-line max-params -- an entry and its destination
function save(process: Process, path: string, target: string, entry: TarEntry): void {
  const { files } = process;
  if (entry.type === 'directory') {
    if (files.makeDirectory(path) !== undefined) throw cmdError(`mkdir ${target}: not a directory`);
    return;
  }
  if (files.makeDirectory(parentOf(path)) !== undefined) {
    throw cmdError(`mkdir ${directoryOf(target)}: not a directory`);
  }
  const problem = files.write(path, entry.text);
  if (problem === undefined) return;
  const why = problem === 'EISDIR' ? 'is a directory' : 'no such file or directory';
  throw cmdError(`open ${target}: ${why}`);
}

const isBelow = (path: string, directory: string): boolean =>
  path === directory || directory === '/' || path.startsWith(`${directory}/`);

/** Runs a command in the Pod, as `kubectl exec` would. */
// oxlint-disable-next-line max-params -- a Pod, a command and local streams
function* run(
  context: Context,
  spec: FileSpec,
  options: Options,
  words: readonly string[],
  io: IoStreams,
): Coroutine {
  const pod = (yield* context.get(pods, spec.namespace, spec.pod)) as unknown as Pod;
  const { phase } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') {
    throw cmdError(`cannot exec into a container in a completed pod; current phase is ${phase}`);
  }
  const container = options.container || defaultContainer(io, pod);
  checkContainer(context, pod, container);
  const { namespace = '', name } = pod.metadata;
  const hasStdin = words.includes('-xmf');
  yield* execInContainer(
    context,
    { namespace, pod: name, container, hasStdin, isTty: false },
    words,
    io,
  );
}

// oxlint-disable-next-line max-params -- a Pod and a command
function* succeeds(
  context: Context,
  spec: FileSpec,
  options: Options,
  words: readonly string[],
): Coroutine<boolean> {
  const silent = { stdin: inboxOf(''), print: () => undefined, printError: () => undefined };
  try {
    yield* run(context, spec, options, words, silent);
    return true;
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}

/** Go's path.Clean. */
function clean(path: string): string {
  const isAbsolute = path.startsWith('/');
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') parts.push(part);
    else if (parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (!isAbsolute) parts.push(part);
  }
  return isAbsolute ? `/${parts.join('/')}` : parts.join('/') || '.';
}

const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1) || '/';

const directoryOf = (path: string): string =>
  path.includes('/') ? clean(path.slice(0, path.lastIndexOf('/') + 1)) : '.';

function withoutShortcuts(path: string): string {
  const rest = path.replace(/^(?:\.\.\/)+/, '');
  return rest === '.' || rest === '..' ? '' : rest.replace(/^\//, '');
}
