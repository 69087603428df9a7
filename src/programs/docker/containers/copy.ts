/** `cp` and `export`. */
import { errnoMessage } from '../../../host/files/errno.ts';
import { listTree, packEntry, type TreeEntry, writeTree } from '../../../host/files/file-tree.ts';
import { type Files, normalizePath, parentOf } from '../../../host/index.ts';
import { isStdoutTerminal } from '../../../host/terminals/terminal.ts';
import { unsimulatedFileNote } from '../../../host/notes/unsimulated-files.ts';
import { textOf } from '../../../kernel/bytes.ts';
import { type TarEntry, writeTar } from '../../../lib/formats/tar-archive.ts';
import { clientError, type CommandContext, type DockerCommand } from '../command.ts';
import type { EngineContainer } from '../engine/container.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import { mountsOf } from '../engine/start.ts';
import { humanSize } from '../format.ts';

/** One side of a copy. */
interface Location {
  readonly container: EngineContainer | undefined;
  readonly files: Files;
  /** The path as it was typed, and as an absolute one. */
  readonly typed: string;
  readonly path: string;
}

/** Returns a container's files with its volumes, whether it runs or not. */
function filesOf({ engine }: CommandContext, container: EngineContainer): Files {
  if (container.run !== undefined) return container.run.files;
  const view = container.root.unshare();
  for (const { containerPath, files, from, isReadOnly } of mountsOf(engine, container))
    view.mount(containerPath, files, from, isReadOnly);
  if (container.spec.security?.isRootReadOnly === true) view.freeze();
  return view;
}

function locationOf(context: CommandContext, text: string): Location {
  const { process, engine, path } = context;
  if (text === '-')
    throw new NotSimulatedError(`a tar stream for ${path}`, 'Name a file or a directory.');
  const [, name, typed = text] = /^([^./:][^:]*):(.*)$/s.exec(text) ?? [];
  if (name === undefined)
    return {
      container: undefined,
      files: process.files,
      typed,
      path: normalizePath(typed, process.cwd),
    };
  const container = engine.get(name);
  return { container, files: filesOf(context, container), typed, path: normalizePath(typed, '/') };
}

function archiveOf(files: Files, top: string, tree: readonly TreeEntry[]): Uint8Array {
  return writeTar(
    tree.map(([path, entry]): TarEntry => {
      const packed = packEntry(path.slice(1), entry, files.writtenAt(`${top}/${path}`));
      if (entry.type === 'link') return packed;
      return { ...packed, owner: entry.owner ?? 0, group: entry.group ?? 0 };
    }),
  );
}

/** Returns the path that the copy of the source gets, by the rules of `cp -a`. */
function destinationOf({ flavor }: CommandContext, from: Location, to: Location): string {
  const isDirectory = from.files.stat(from.path)?.type === 'directory';
  const existing = to.files.stat(to.path);
  if (existing?.type === 'directory') {
    const isContents = /(^|\/)\.$/.test(from.typed);
    return `${to.files.follow(to.path)}/${isContents ? '' : from.path.split('/').at(-1)}`;
  }
  if (existing !== undefined && isDirectory)
    throw clientError(flavor, 'cannot copy directory to a file');
  const needed = to.typed.endsWith('/') && !isDirectory ? to.path : parentOf(to.path);
  if (to.files.stat(needed)?.type === 'directory') return to.path;
  if (to.container !== undefined) throw missingError(to.container, needed);
  throw clientError(flavor, `invalid output path: directory "${needed}" does not exist`);
}

function missingError({ name, root }: EngineContainer, path: string): EngineError {
  const note = unsimulatedFileNote({ files: root, container: name, cwd: '/' }, path);
  const ending = note === undefined ? '' : `\n${note}`;
  return new EngineError(
    `Could not find the file ${path} in container ${name}${ending}`,
    `"${path}" could not be found on container ${name}: no such file or directory${ending}`,
  );
}

const cp: DockerCommand = {
  names: ['container cp', 'cp'],
  usage: '[OPTIONS] [CONTAINER:]SRC_PATH [CONTAINER:]DEST_PATH',
  summary: 'Copy files into or out of a container',
  flags: {
    'a,archive': "Keep the files' owners and groups",
    'L,follow-link': 'Always follow symbol link in SRC_PATH',
    'q,quiet': 'Show no progress',
  },
  notSimulated: 'overwrite',
  argumentCount: [2, 2],
  run(context) {
    const { process, flavor, flags, args } = context;
    const [from, to] = [locationOf(context, args[0] ?? ''), locationOf(context, args[1] ?? '')];
    if (from.container === undefined && to.container === undefined)
      throw clientError(flavor, 'must specify at least one container source');
    if (from.container !== undefined && to.container !== undefined && flavor === 'docker')
      throw clientError(flavor, 'copying between containers is not supported');
    const top = flags.has('follow-link') ? from.files.follow(from.path) : from.path;
    const tree = listTree(from.files, top);
    if (tree.length === 0) {
      if (from.container !== undefined) throw missingError(from.container, from.typed);
      throw clientError(flavor, `lstat ${from.path}: no such file or directory`);
    }
    const unreadable = tree.find(([path]) => from.files.isUnreadable(`${top}${path}`));
    if (unreadable !== undefined)
      throw clientError(flavor, `open ${top}${unreadable[0]}: permission denied`);
    const [path, error] =
      writeTree(to.files, destinationOf(context, from, to), tree, flags.has('archive')) ?? [];
    if (error !== undefined)
      throw clientError(flavor, `open ${path}: ${errnoMessage(error).toLowerCase()}`);
    if (flavor === 'podman' || flags.has('quiet') || !isStdoutTerminal(process)) return;
    const size = humanSize(archiveOf(from.files, top, tree).length);
    process.printError(
      `Successfully copied ${size} to ${to.container === undefined ? to.path : args[1]}\n`,
    );
  },
};

const exportFiles: DockerCommand = {
  names: ['container export', 'export'],
  usage: '[OPTIONS] CONTAINER',
  summary: "Pack a container's files into a tar file",
  flags: { 'o,output=string': 'The file to write (default: standard output)' },
  argumentCount: [1, 1],
  completes: 'containers',
  run({ process, flavor, flags, engine, args }) {
    const output = flags.value('output');
    if (output === undefined && isStdoutTerminal(process)) {
      throw clientError(
        flavor,
        'cowardly refusing to save to a terminal. Use the -o flag or redirect',
        'refusing to export to terminal. Use -o flag or redirect',
      );
    }
    const { root } = engine.get(args[0] ?? '');
    const text = textOf(archiveOf(root, '/', listTree(root, '/').slice(1)));
    if (output === undefined) return process.print(text);
    const error = process.files.write(
      normalizePath(output, process.cwd),
      text,
      flavor === 'docker' ? 0o600 : 0o644,
    );
    if (error === undefined) return;
    const problem = `open ${output}: ${errnoMessage(error).toLowerCase()}`;
    throw clientError(flavor, `failed to export container: ${problem}`, problem);
  },
};

export const copyCommands: readonly DockerCommand[] = [cp, exportFiles];
