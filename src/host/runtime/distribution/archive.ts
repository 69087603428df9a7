/**
 * Writes and reads the tar archives of `docker save`: an OCI image layout with Docker's
 * manifest.json beside it. Follows moby's image/tarexport.
 *
 * Simplified (Container images): An image archive has the real files of the layers that you built.
 * Those of a built-in image are left out, so the archive works only in Kubarium.
 */
import { byteLength, bytesOf, textOf } from '../../../kernel/bytes.ts';
import { findJsonError } from '../../../lib/go/json-syntax.ts';
import { type Json, isList } from '../../../lib/json.ts';
import { type TarEntry, readTar, writeTar } from '../../../lib/formats/tar-archive.ts';
import { normalizePath } from '../../files/file-paths.ts';
import type { Image } from '../image.ts';
import { layersOf } from '../image-history.ts';
import { encodeImage, manifestType } from '../image-manifest.ts';
import { blobDigestOf, layerArchiveOf, parseLayer } from '../layer.ts';
import { type ImageReference, familiarName, fullNameOf, parseReference } from '../reference.ts';
import type { ImageRegistry } from '../registry.ts';
import { decodeImage, findBase, maxLayers, parseManifest } from './decode.ts';
import { listIn, objectIn, textIn, tryJson } from './json-fields.ts';
import { RegistryError } from './registry-error.ts';

/** An image in an archive, and its tags. */
export interface ArchivedImage {
  readonly image: Image;
  readonly names: readonly ImageReference[];
}

/** Why an archive cannot be read. With `missing`, the message is the name of the absent file. */
export class ArchiveError extends Error {
  readonly kind: 'missing' | 'invalid';

  constructor(kind: ArchiveError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

export const indexType = 'application/vnd.oci.image.index.v1+json';
export const nameAnnotation = 'io.containerd.image.name';

const blobPath = (digest: string): string => `blobs/${digest.replace(':', '/')}`;

export function writeImageArchive(images: readonly ArchivedImage[]): string {
  const files = new Map<string, string>();
  const manifests: object[] = [];
  const repositories = new Map<string, Record<string, string>>();
  const listed = images.map(({ image, names }) => {
    const { configBlob, manifest, manifestDigest } = encodeImage(image);
    const layers = layersOf(image);
    const Config = blobPath(blobDigestOf(configBlob));
    for (const layer of layers) files.set(blobPath(layer.digest), layerArchiveOf(layer));
    files.set(Config, configBlob).set(blobPath(manifestDigest), manifest);
    const entry = { mediaType: manifestType, digest: manifestDigest, size: byteLength(manifest) };
    if (names.length === 0) manifests.push(entry);
    const tags = names.map((name) => {
      const [repository, tag] = [familiarName(name.repository), name.tag ?? 'latest'];
      const annotations = { [nameAnnotation]: fullNameOf(name), 'org.opencontainers.image.ref.name': tag };
      manifests.push({ ...entry, annotations });
      const top = layers.at(-1)?.digest.slice(7) ?? '';
      repositories.set(repository, { ...repositories.get(repository), [tag]: top });
      return `${repository}:${tag}`;
    });
    const Layers = layers.map(({ digest }) => blobPath(digest));
    return { Config, RepoTags: tags.length > 0 ? tags : null, Layers };
  });
  files.set('index.json', JSON.stringify({ schemaVersion: 2, mediaType: indexType, manifests }));
  files.set('manifest.json', `${JSON.stringify(listed)}\n`);
  files.set('oci-layout', '{"imageLayoutVersion": "1.0.0"}');
  if (repositories.size > 0)
    files.set('repositories', `${JSON.stringify(Object.fromEntries(repositories))}\n`);
  const entries = [...files.set('blobs/', '').set('blobs/sha256/', '')]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, text]): TarEntry => {
      const isFile = !name.endsWith('/');
      return { name, text, time: 0, type: isFile ? 'file' : 'directory', mode: isFile ? 0o644 : 0o755 };
    });
  return textOf(writeTar(entries));
}

/** The files of an archive. */
class ArchiveReader {
  private readonly files: ReadonlyMap<string, TarEntry>;
  private readonly registry: ImageRegistry;
  private readonly decompress: (text: string) => string | undefined;

  constructor(text: string, registry: ImageRegistry, decompress: ArchiveReader['decompress']) {
    const bytes = bytesOf(decompress(text) ?? text);
    const entries = bytes.length === 0 ? [] : readTar(bytes);
    if (entries === undefined) {
      const isCut = bytes.length < 512 || textOf(bytes.subarray(257, 262)) === 'ustar';
      throw new ArchiveError('invalid', isCut ? 'unexpected EOF' : 'archive/tar: invalid tar header');
    }
    this.files = new Map(entries.map((entry) => [normalizePath(`/${entry.name}`), entry]));
    this.registry = registry;
    this.decompress = decompress;
  }

  has(name: string): boolean {
    return this.files.has(`/${name}`);
  }

  read(name: string): string {
    const path = normalizePath(`/${name}`);
    const found = this.files.get(path);
    const entry = found?.type === 'link' ? this.files.get(normalizePath(found.text, `${path}/..`)) : found;
    if (entry?.type !== 'file') throw new ArchiveError('missing', name);
    const expected = /^\/blobs\/sha256\/([0-9a-f]{64})$/.exec(path)?.[1];
    const actual = expected && blobDigestOf(entry.text);
    if (expected !== undefined && actual !== `sha256:${expected}`)
      throw new ArchiveError('invalid', `unexpected commit digest ${actual}, expected sha256:${expected}`);
    return entry.text;
  }

  readJson(name: string): Json {
    const text = this.read(name);
    const value = tryJson(text);
    if (value === undefined) throw new ArchiveError('invalid', findJsonError(text).problem);
    return value;
  }

  readImage(configName: string, layerNames: readonly string[]): Image {
    if (layerNames.length > maxLayers) throw new ArchiveError('invalid', 'max depth exceeded');
    const layers = layerNames.map((name) => {
      const text = this.read(name);
      const layer = parseLayer(this.decompress(text) ?? text);
      if (layer === undefined) throw new ArchiveError('invalid', 'archive/tar: invalid tar header');
      return layer;
    });
    try {
      return decodeImage(this.read(configName), layers, this.registry);
    } catch (error) {
      throw error instanceof RegistryError ? new ArchiveError('invalid', error.message) : error;
    }
  }

  /** Reads an entry of index.json. `ctr images export` writes only that for a built-in image. */
  readIndexed(digest: string, name: string): Image {
    const manifest = this.has(blobPath(digest)) ? parseManifest(this.read(blobPath(digest))) : undefined;
    if (manifest !== undefined)
      return this.readImage(blobPath(manifest.config.digest), manifest.layers.map((layer) => blobPath(layer.digest)));
    const image = [...this.registry.images, findBase(this.registry, name)].find((one) => one?.digest === digest && one.standInFor === undefined);
    if (image !== undefined) return image;
    throw new ArchiveError('invalid', `Kubarium does not have this image: "${name}"`);
  }
}

function parseName(name: string): ImageReference {
  const reference = parseReference(name);
  if (typeof reference === 'string') throw new ArchiveError('invalid', reference);
  return reference;
}

/**
 * Returns the images of an archive, which may be compressed.
 *
 * @param decompress returns the contents of a gzip stream, or undefined for any other text.
 */
export function readImageArchive(
  text: string,
  registry: ImageRegistry,
  decompress: (text: string) => string | undefined,
): readonly ArchivedImage[] {
  const archive = new ArchiveReader(text, registry, decompress);
  if (!archive.has('manifest.json') && archive.has('index.json'))
    return listIn(objectIn(archive.readJson('index.json'))['manifests']).map((entry) => {
      const { digest, annotations } = objectIn(entry);
      const name = textIn(objectIn(annotations)[nameAnnotation]);
      const image = archive.readIndexed(textIn(digest), name);
      return { image, names: name === '' || name === digest ? [] : [parseName(name)] };
    });
  const listed = archive.readJson('manifest.json');
  if (!isList(listed))
    throw new ArchiveError('invalid', 'invalid manifest, manifest cannot be null (but can be [])');
  return listed.map(objectIn).map(({ Config, RepoTags, Layers }) => ({
    image: archive.readImage(textIn(Config), listIn(Layers).map(textIn)),
    names: listIn(RepoTags).map((tag) => parseName(textIn(tag))),
  }));
}
