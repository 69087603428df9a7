/**
 * `kubectl cp`: a tar stream over exec, in either direction. The rules are those of kubectl
 * pkg/cmd/cp/cp.go.
 *
 * Simplified (kubectl exec, attach and cp): `kubectl cp` does not expand wildcards in local file
 * names, and never retries.
 */
import type { Pod } from '../../../api/types.gen.ts';
import { listTree, packEntry, unpackEntry } from '../../../host/files/file-tree.ts';
import { Inbox, type Process } from '../../../host/index.ts';
import { ByteDecoder, bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { inboxOf } from '../../../shell/streams/streams.ts';
import { command } from '../command.ts';
import { defaultContainer, checkContainer } from '../containers.ts';
import type { Context } from '../context.ts';
import { type CopyStep, type Remote, planCopy, planUnpacking } from '../copy-plan.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { pods } from '../generate.ts';
import { cpHelp } from '../help/cp.ts';
import { type IoStreams, execInContainer } from '../streams.ts';
import { readTar, writeTar } from '../../../lib/formats/tar-archive.ts';

export const cp = command(cpHelp, function* (context, { args }, flags) {
  if (args.length !== 2) throw cmdError('source and destination are required');
  const defaults = { namespace: context.namespace, cwd: context.process.cwd };
  const { remote, steps } = planCopy(args, flags, defaults);
  for (const step of steps) yield* execute(context, remote, step);
});

function* execute(context: Context, remote: Remote, step: CopyStep): Coroutine {
  const { process } = context;
  const print = (text: string): void => context.print(text);
  const printError = (text: string): void => context.printError(text);
  switch (step.type) {
    case 'fail':
      throw cmdError(step.message);
    case 'warn':
      return printError(`warning: ${step.message}\n`);
    case 'require':
      if (process.files.entry(step.path) === undefined) throw cmdError(step.message);
      return;
    case 'test': {
      const isTrue = yield* succeeds(context, remote, step.words);
      return yield* execute(context, remote, isTrue ? step.ifTrue : step.ifFalse);
    }
    case 'send': {
      const stdin = toChunks(packLeaves(process, step.path, step.name));
      return yield* run(context, remote, step.words, { stdin, print, printError });
    }
    case 'receive': {
      let archive = '';
      // As in the real kubectl, the container's errors go to standard output.
      yield* run(context, remote, step.words, {
        stdin: inboxOf(''),
        print: (text) => (archive += text),
        printError: print,
      });
      const entries = archive === '' ? [] : readTar(bytesOf(archive));
      if (entries === undefined) throw cmdError('unexpected EOF');
      for (const next of planUnpacking(entries, remote, step.into))
        yield* execute(context, remote, next);
      return;
    }
    case 'unpack': {
      const failure = unpackEntry(process.files, step.path, step.entry, false);
      if (failure === undefined) return;
      if (failure.call === 'mkdir') throw cmdError(`mkdir ${step.shownDirectory}: not a directory`);
      const problem = failure.error === 'EISDIR' ? 'is a directory' : 'no such file or directory';
      throw cmdError(`open ${step.shown}: ${problem}`);
    }
  }
}

/** Packs the files, links and empty directories of a tree, whose top gets a new name. */
function packLeaves({ files, site }: Process, top: string, name: string): Uint8Array {
  return writeTar(
    listTree(files, top).flatMap(([path, entry]) => {
      if (entry.type === 'directory' && files.list(top + path)?.length) return [];
      const packed = packEntry(name + path, entry, site.clock);
      // Unlike the listing, `read` checks permissions.
      return entry.type === 'file' ? { ...packed, text: files.read(top + path) ?? '' } : packed;
    }),
  );
}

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

/** Runs a command in the Pod, as `kubectl exec` would. */
function* run(
  context: Context,
  remote: Remote,
  words: readonly string[],
  io: IoStreams,
): Coroutine {
  const pod = (yield* context.get(pods, remote.namespace, remote.pod)) as unknown as Pod;
  const { phase } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') {
    throw cmdError(`cannot exec into a container in a completed pod; current phase is ${phase}`);
  }
  const container = remote.container || defaultContainer(io, pod);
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

function* succeeds(context: Context, remote: Remote, words: readonly string[]): Coroutine<boolean> {
  const silent = { stdin: inboxOf(''), print: () => undefined, printError: () => undefined };
  try {
    yield* run(context, remote, words, silent);
    return true;
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}
