/** `save` and `load`. */
import { errnoMessage } from '../../../host/files/errno.ts';
import { normalizePath } from '../../../host/index.ts';
import {
  type ArchivedImage,
  ArchiveError,
  readImageArchive,
  writeImageArchive,
} from '../../../host/runtime/distribution/archive.ts';
import { layersByDigest } from '../../../host/runtime/distribution/download.ts';
import { type Image, renameImage } from '../../../host/runtime/image.ts';
import { layersOf } from '../../../host/runtime/image-history.ts';
import { reportTransfer } from '../../../host/runtime/image-transfer.ts';
import { fullNameOf, parseReference } from '../../../host/runtime/reference.ts';
import { Terminal, isStdoutTerminal } from '../../../host/terminals/terminal.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../../shell/command.ts';
import { decompress } from '../../../shell/commands/gzip.ts';
import { type CommandContext, type DockerCommand, clientError } from '../command.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import type { StoredImage } from '../engine/image-store.ts';
import { builtInImagesOf, checkPlatform, requireReference } from './connect.ts';
import { copyingBlobLine, copyingConfigLines } from './pull.ts';
import { storeNamedStandIn } from './named-stand-in.ts';

/** Returns the tags that an argument stands for. To Docker, a name without a tag means all its tags. */
function namesToSave(context: CommandContext, name: string): readonly string[] {
  const { engine, flavor } = context;
  const reference = parseReference(name);
  if (
    flavor === 'docker' &&
    typeof reference !== 'string' &&
    (reference.tag ?? reference.digest) === undefined
  ) {
    const all = engine.images.all.flatMap(({ names }) => [...names]);
    const tags = all.filter((one) => one.replace(/:[^:/]*$/, '') === reference.repository);
    if (tags.length > 0) return tags;
  }
  storeNamedStandIn(context, name);
  if (engine.images.find(name) !== undefined) return [name];
  throw new EngineError('reference does not exist', `${name}: image not known`);
}

function imagesToSave(context: CommandContext): readonly ArchivedImage[] {
  const { engine, flavor, flags, args } = context;
  // Podman takes further arguments as more tags of the first image.
  const isOne = flavor === 'podman' && !flags.has('multi-image-archive');
  const tags = new Map<StoredImage, Set<string>>();
  for (const name of (isOne ? args.slice(0, 1) : args).flatMap((one) =>
    namesToSave(context, one),
  )) {
    const stored = engine.images.get(name);
    const own = [
      engine.images.resolveName(name) ?? [],
      isOne ? args.slice(1).map((one) => engine.images.qualify(one)) : [],
    ];
    tags.set(
      stored,
      new Set([...(tags.get(stored) ?? []), ...own.flat().filter((one) => !one.includes('@'))]),
    );
  }
  return [...tags].map(([{ image }, names]) => ({
    image,
    names: [...names].map((name) => requireReference(context, name)),
  }));
}

/** Returns Podman's lines for an image that it copies to or from an archive. */
const copyingLines = (image: Image, isCopied: (digest: string) => boolean): string =>
  `Getting image source signatures\n${layersOf(image)
    .map(({ digest }) => copyingBlobLine(digest, isCopied(digest)))
    .join('')}${copyingConfigLines(image)}`;

function save(context: CommandContext): void {
  const { process, flavor, flags } = context;
  checkPlatform(context);
  const format = flags.value('format') ?? 'docker-archive';
  // The archive is in both formats at once.
  if (!/^(docker|oci)-archive$/.test(format)) throw new NotSimulatedError(`the format ${format}`);
  const path = flags.value('output');
  if (path === undefined && isStdoutTerminal(process))
    throw clientError(
      flavor,
      'cowardly refusing to save to a terminal. Use the -o flag or redirect',
      'refusing to save to terminal. Use -o flag or redirect',
    );
  const images = imagesToSave(context);
  const archive = writeImageArchive(images);
  if (path === undefined) return process.print(archive);
  const error = process.files.write(
    normalizePath(path, process.cwd),
    archive,
    flavor === 'docker' ? 0o600 : 0o644,
  );
  if (error !== undefined) {
    const problem = `open ${path}: ${errnoMessage(error).toLowerCase()}`;
    throw clientError(flavor, `failed to save image: ${problem}`, problem);
  }
  if (flavor === 'podman' && !flags.has('quiet'))
    for (const { image } of images) process.printError(copyingLines(image, () => true));
}

function* readArchiveText({ process, flavor, flags }: CommandContext): Coroutine<string> {
  const path = flags.value('input');
  if (path === undefined) {
    const { tty, stdin } = process;
    if (!(tty instanceof Terminal && tty.input === stdin)) return yield* readInput(process);
    throw clientError(
      flavor,
      'requested load from stdin, but stdin is empty',
      'cannot read from terminal, use command-line redirection or the --input flag',
    );
  }
  const entry = process.files.stat(normalizePath(path, process.cwd));
  if (entry?.type === 'file') return entry.text;
  throw clientError(
    flavor,
    entry === undefined
      ? `open ${path}: no such file or directory`
      : `read ${path}: is a directory`,
  );
}

function readArchive(context: CommandContext, text: string): readonly ArchivedImage[] {
  try {
    return readImageArchive(text, builtInImagesOf(context), decompress);
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    const { kind, message } = error;
    const missing = `open /var/lib/docker/tmp/docker-import-2185736041/${message}: no such file or directory`;
    const docker =
      message === 'manifest.json' ? `invalid archive: does not contain a manifest.json` : missing;
    const podman = kind === 'missing' ? 'file does not exist' : message;
    throw clientError(
      context.flavor,
      kind === 'missing' ? docker : message,
      `payload does not match any of the supported image formats:\n * docker-archive: loading tar component "manifest.json": ${podman}`,
    );
  }
}

function* load(context: CommandContext): Coroutine {
  const { process, flavor, engine, flags } = context;
  checkPlatform(context);
  const { images } = engine;
  for (const { image, names } of readArchive(context, yield* readArchiveText(context))) {
    const present = layersByDigest(images.all.map((stored) => stored.image));
    const added = new Set(
      [...layersByDigest([image]).keys()].filter((digest) => !present.has(digest)),
    );
    if (flavor === 'podman' && !flags.has('quiet'))
      process.printError(copyingLines(image, (digest) => added.has(digest)));
    const [first] = names;
    const named =
      first === undefined ? image : renameImage(image, first.repository, first.tag ?? 'latest');
    images.add(named);
    if (first === undefined)
      process.print(`Loaded image${flavor === 'docker' ? ' ID' : ''}: ${image.digest}\n`);
    for (const name of names.map(fullNameOf)) {
      const old = images.find(name)?.id ?? image.digest;
      if (old !== image.digest && flavor === 'docker')
        process.print(
          `The image ${images.displayName(name)} already exists, renaming the old one with ID ${old} to empty string\n`,
        );
      images.add(named, [name]);
      reportTransfer(
        process.machine,
        { direction: 'import', client: flavor, image: name },
        image,
        added,
      );
      process.print(`Loaded image: ${images.displayName(name)}\n`);
    }
  }
}

export const archiveCommands: readonly DockerCommand[] = [
  {
    names: ['save', 'image save'],
    usage: '[OPTIONS] IMAGE [IMAGE...]',
    summary: 'Pack images into a tar file',
    flags: { 'o,output=string': 'The file to write (default: standard output)' },
    dockerFlags: { 'platform=string': 'Which platform to save, such as linux/amd64' },
    podmanFlags: {
      'format=string': 'Save image to oci-archive or docker-archive',
      'm,multi-image-archive': 'Interpret additional arguments as images, not tags',
      'q,quiet': 'Suppress the output',
    },
    notSimulated: 'compress uncompressed',
    argumentCount: [1, Infinity],
    completes: 'images',
    run: save,
  },
  {
    names: ['load', 'image load'],
    usage: '[OPTIONS]',
    summary: 'Add the images of a tar file to this machine',
    flags: {
      'i,input=string': 'The file to read (default: standard input)',
      'q,quiet': 'Show no progress',
    },
    dockerFlags: { 'platform=string': 'Which platform to load, such as linux/amd64' },
    argumentCount: [0, 0],
    run: load,
  },
];
