/**
 * `kubectl cp`: a tar stream over exec, in either direction. The rules are those of kubectl
 * pkg/cmd/cp/cp.go.
 *
 * Simplified (kubectl exec, attach and cp): `kubectl cp` does not expand wildcards in local file
 * names, and never retries.
 */
import type { Pod } from '../../../api/types.gen.ts';
import { Inbox, type Process, normalizePath } from '../../../host/index.ts';
import { ByteDecoder, bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { inboxOf } from '../../../shell/streams.ts';
import { command } from '../command.ts';
import { defaultContainer, checkContainer } from '../containers.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { pods } from '../generate.ts';
import { cpHelp } from '../help/cp.ts';
import { type IoStreams, execInContainer } from '../streams.ts';
import { type TarEntry, readTar, writeTar } from '../../../lib/formats/tar-archive.ts';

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
  const [from, to] = args.map((word) => parseFileSpec(context, word)) as [FileSpec, FileSpec];
  if (from.pod && to.pod) throw cmdError('one of src or dest must be a local file specification');
  if (!from.path || !to.path) throw cmdError('filepath can not be empty');
  if (to.pod) yield* upload(context, from.path, to, flags);
  else if (from.pod) extract(context, yield* download(context, from, flags), from, to.path);
  else throw cmdError('one of src or dest must be a remote file specification');
});

/** `[namespace/]pod:path`. */
const remoteForm = /^(?!:)(?:([^/:]*)\/)?([^/:]*):(.*)$/s;

const withoutFinalSlash = (path: string): string => path.replace(/(?!^)\/$/, '');

function parseFileSpec(context: Context, word: string): FileSpec {
  if (!word.includes(':')) return { namespace: '', pod: '', path: withoutFinalSlash(word) };
  const [, namespace, pod = '', path] = remoteForm.exec(word) ?? [];
  if (path === undefined)
    throw cmdError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  return {
    namespace: namespace || context.namespace,
    pod,
    path: withoutFinalSlash(path).replaceAll('\\', '/'),
  };
}

function* upload(context: Context, source: string, to: FileSpec, options: Options): Coroutine {
  const { files, cwd } = context.process;
  const root = normalizePath(source, cwd);
  if (files.entry(root) === undefined)
    throw cmdError(`${source} doesn't exist in local filesystem`);
  const isDirectory = yield* succeeds(context, to, options, ['test', '-d', to.path]);
  const target = clean(isDirectory ? `${to.path}/${baseOf(clean(source))}` : to.path);
  const ownership = options['no-preserve'] ? ['--no-same-permissions', '--no-same-owner'] : [];
  yield* run(context, to, options, ['tar', ...ownership, '-xmf', '-', '-C', directoryOf(target)], {
    stdin: toChunks(writeTar(leavesOf(context, root, baseOf(target)))),
    print: (text) => context.print(text),
    printError: (text) => context.printError(text),
  });
}

/** Returns the files, links and empty directories at or below `path`, which is archived as `name`. */
function leavesOf(context: Context, path: string, name: string): readonly TarEntry[] {
  const { files } = context.process;
  const entry = files.entry(path);
  const time = Math.floor(context.nowMs / 1000);
  if (entry === undefined) return [];
  if (entry.type === 'link') return [{ name, type: 'link', mode: 0o777, text: entry.target, time }];
  const { type, mode } = entry;
  if (type === 'file') return [{ name, type, mode, text: files.read(path) ?? '', time }];
  const children = files.list(path) ?? [];
  return children.length === 0
    ? [{ name: `${name}/`, type, mode, text: '', time }]
    : children.flatMap((child) => leavesOf(context, `${path}/${child}`, `${name}/${child}`));
}

function* download(
  context: Context,
  from: FileSpec,
  options: Options,
): Coroutine<readonly TarEntry[]> {
  const tar = ['tar', 'cf', '-', from.path];
  const words = options.retries === 0 ? tar : ['sh', '-c', `${tar.join(' ')} | tail -c+0`];
  let archive = '';
  yield* run(context, from, options, words, {
    stdin: inboxOf(''),
    print: (text) => (archive += text),
    // The real kubectl also prints tar's errors on standard output.
    printError: (text) => context.print(text),
  });
  const entries = archive === '' ? [] : readTar(bytesOf(archive));
  if (entries === undefined) throw cmdError('unexpected EOF');
  return entries;
}

/** Writes the entries below `destination`. Skips links, and names that lead out of it. */
function extract(
  context: Context,
  entries: readonly TarEntry[],
  from: FileSpec,
  destination: string,
): void {
  const { cwd } = context.process;
  // tar drops a leading `/` or `../` from the names that it stores.
  const prefix = clean(`/${from.path}`).slice(1);
  const [namespace, pod, path] = [from.namespace, from.pod, from.path].map((word) =>
    JSON.stringify(word),
  );
  let advice = ` (consider using "kubectl exec -n ${namespace} ${pod} -- tar cf - ${path} | tar xf -")`;
  for (const entry of entries) {
    if (!entry.name.startsWith(prefix)) throw cmdError('tar contents corrupted');
    const local = clean(`${destination}/${entry.name.slice(prefix.length)}`);
    if (!isBelow(normalizePath(local, cwd), normalizePath(destination, cwd))) {
      context.printError(`warning: file "${local}" is outside target destination, skipping\n`);
    } else if (entry.type === 'link') {
      context.printError(`warning: skipping symlink: "${local}" -> "${entry.text}"${advice}\n`);
      advice = '';
    } else writeEntry(context.process, local, entry);
  }
}

function writeEntry({ files, cwd }: Process, local: string, { type, text }: TarEntry): void {
  const path = normalizePath(local, cwd);
  const folderOf = (name: string) => (type === 'file' ? directoryOf(name) : name);
  if (files.makeDirectory(folderOf(path)) !== undefined)
    throw cmdError(`mkdir ${folderOf(local)}: not a directory`);
  const problem = type === 'file' ? files.write(path, text) : undefined;
  if (problem === 'EISDIR') throw cmdError(`open ${local}: is a directory`);
  if (problem !== undefined) throw cmdError(`open ${local}: no such file or directory`);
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
