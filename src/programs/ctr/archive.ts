/**
 * `ctr images export` and `import`.
 *
 * Simplified (Container images): If `ctr images export` is given only built-in images, its archive
 * has just the index that names them.
 */
import { normalizePath } from '../../host/index.ts';
import {
  type ArchivedImage,
  ArchiveError,
  indexType,
  nameAnnotation,
  readImageArchive,
  writeImageArchive,
} from '../../host/runtime/distribution/archive.ts';
import { layersByDigest } from '../../host/runtime/distribution/download.ts';
import { type Image, parseReference, reportTransfer } from '../../host/runtime/index.ts';
import { fullNameOf } from '../../host/runtime/reference.ts';
import { textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type TarEntry, writeTar } from '../../lib/formats/tar-archive.ts';
import { readInput } from '../../shell/command.ts';
import { decompress } from '../../shell/commands/gzip.ts';
import { errnoMessage } from '../../shell/streams/streams.ts';
import { type CtrCall, CtrError } from './call.ts';
import { getImage, isLocal, savedText, storeImage, storeOf, targetOf } from './images.ts';

function writeIndex(call: CtrCall, names: readonly string[]): string {
  const manifests = names.map((name) => ({
    mediaType: indexType,
    digest: getImage(call, name).digest,
    annotations: { [nameAnnotation]: name },
  }));
  const file = (name: string, content: object): TarEntry => ({
    name,
    type: 'file',
    mode: 0o644,
    text: JSON.stringify(content),
    time: 0,
  });
  return textOf(
    writeTar([
      file('index.json', { schemaVersion: 2, mediaType: indexType, manifests }),
      file('oci-layout', { imageLayoutVersion: '1.0.0' }),
    ]),
  );
}

export function exportImages(call: CtrCall): string {
  const { process, words } = call;
  const [path, ...names] = words.operands;
  if (path === undefined || names.length === 0)
    throw new CtrError('please provide both an output filename and an image reference to export');
  const images = names.map((name) => {
    const reference = parseReference(name);
    const isTag =
      typeof reference !== 'string' &&
      reference.digest === undefined &&
      !name.startsWith('sha256:');
    return { image: getImage(call, name), names: isTag ? [reference] : [] };
  });
  const isBuiltIn = images.every(({ image }) => image.built === undefined);
  const archive = isBuiltIn ? writeIndex(call, names) : writeImageArchive(images);
  if (path === '-') return archive;
  const error = process.files.write(normalizePath(path, process.cwd), archive);
  if (error !== undefined) throw new CtrError(`open ${path}: ${errnoMessage(error).toLowerCase()}`);
  return '';
}

export function* importImages(call: CtrCall): Coroutine<string> {
  const { process, runtime, words } = call;
  const [path = ''] = words.operands;
  const text =
    path === '-' ? yield* readInput(process) : process.files.read(normalizePath(path, process.cwd));
  if (text === undefined) throw new CtrError(`open ${path}: no such file or directory`);
  const reports = readArchive(call, text).flatMap(({ image, names }) => {
    if (names.length === 0 && storeOf(call) === runtime.images)
      storeImage(call, image.digest, image);
    return names.map(fullNameOf).map((name) => {
      if (image.built !== undefined) reportImport(call, name, image);
      storeImage(call, name, image);
      return isLocal(call)
        ? `unpacking ${name} (${targetOf(image)[1]})...done\n`
        : savedText(name, image);
    });
  });
  return reports.join('');
}

function readArchive({ runtime }: CtrCall, text: string): readonly ArchivedImage[] {
  try {
    return readImageArchive(text, runtime.registry, decompress);
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    if (error.kind === 'invalid') throw new CtrError(error.message);
    throw new CtrError(
      error.message === 'manifest.json'
        ? 'unrecognized image format'
        : `image ${error.message}: not found`,
    );
  }
}

function reportImport(call: CtrCall, name: string, image: Image): void {
  const present = layersByDigest(storeOf(call).images);
  const added = [...layersByDigest([image]).keys()].filter((digest) => !present.has(digest));
  const transfer = { direction: 'import', client: 'containerd', image: name } as const;
  reportTransfer(call.process.machine, transfer, image, new Set(added));
}
