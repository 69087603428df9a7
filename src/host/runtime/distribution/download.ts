/** Downloads the layers of an image that a machine lacks. containerd, Docker and Podman share it. */
import type { Coroutine } from '../../../kernel/index.ts';
import { sleep } from '../../processes/program.ts';
import type { Image } from '../image.ts';
import type { Layer } from '../image-data.ts';
import { layersOf } from '../image-history.ts';
import { manifestType } from '../image-manifest.ts';
import { blobDigestOf, parseLayer } from '../layer.ts';
import type { ImageReference } from '../reference.ts';
import type { ImageRegistry } from '../registry.ts';
import { type RegistryEndpoint, contactPublicRegistry, sendRequest } from './client.ts';
import { type Descriptor, decodeImage, parseManifest, withManifestDigest } from './decode.ts';
import { RegistryError } from './registry-error.ts';

/** An image that a registry has, of which only the manifest is known so far. */
export interface RemoteImage {
  readonly manifestDigest: string;
  readonly layers: readonly Descriptor[];
  /** The download speed, in bytes per second. */
  readonly bandwidth: number;
  fetchLayer(digest: string): Coroutine<Layer>;
  /** Returns the image, without a name, once all its layers are there. */
  assemble(layers: readonly Layer[]): Coroutine<Image>;
}

export const localBandwidth = 100_000_000;
const internetBandwidth = 25_000_000;

/**
 * Returns an image whose data this machine can read without a request.
 *
 * @param request does what the download of a layer needs besides time.
 */
export function knownImage(image: Image, request?: (digest: string) => Coroutine): RemoteImage {
  const layers = layersOf(image);
  return {
    manifestDigest: image.manifestDigest ?? image.digest,
    layers: layers.map(({ digest, downloadBytes }) => ({ digest, bytes: downloadBytes })),
    bandwidth: internetBandwidth,
    *fetchLayer(digest) {
      if (request !== undefined) yield* request(digest);
      return layers.find((layer) => layer.digest === digest) as Layer;
    },
    *assemble() {
      return image;
    },
  };
}

/** Returns an image that a registry on the internet has. */
export const publicImage = (endpoint: RegistryEndpoint, { path }: ImageReference, image: Image): RemoteImage =>
  knownImage(image, (digest) => contactPublicRegistry(endpoint, { method: 'GET', path: `/${path}/blobs/${digest}` }));

/** Asks a registry in the local network for an image's manifest. */
export function* resolveLocalImage(
  endpoint: RegistryEndpoint,
  { path, tag = 'latest', digest: pinned }: ImageReference,
  registry: ImageRegistry,
): Coroutine<RemoteImage> {
  const headers = { accept: `application/vnd.docker.distribution.manifest.v2+json, ${manifestType}` };
  const request = { path: `/${path}/manifests/${pinned ?? tag}`, headers };
  yield* sendRequest(endpoint, { ...request, method: 'HEAD' }, [200]);
  const { body } = yield* sendRequest(endpoint, { ...request, method: 'GET' }, [200]);
  const manifestDigest = blobDigestOf(body);
  const manifest = (pinned ?? manifestDigest) === manifestDigest ? parseManifest(body) : undefined;
  if (manifest === undefined)
    throw new RegistryError('invalid', 'the response is not the manifest of an image');
  function* fetchBlob(digest: string): Coroutine<string> {
    const blob = { method: 'GET', path: `/${path}/blobs/${digest}` };
    const { body: text } = yield* sendRequest(endpoint, blob, [200]);
    const actual = blobDigestOf(text);
    if (actual === digest) return text;
    throw new RegistryError('invalid', `unexpected commit digest ${actual}, expected ${digest}`);
  }
  return {
    manifestDigest,
    layers: manifest.layers,
    bandwidth: localBandwidth,
    *fetchLayer(digest) {
      const layer = parseLayer(yield* fetchBlob(digest));
      if (layer !== undefined) return layer;
      throw new RegistryError('invalid', 'archive/tar: invalid tar header');
    },
    *assemble(layers) {
      const image = decodeImage(yield* fetchBlob(manifest.config.digest), layers, registry);
      return withManifestDigest(image, manifestDigest);
    },
  };
}

/** Returns the layers of some images by digest. */
export const layersByDigest = (images: Iterable<Image>): ReadonlyMap<string, Layer> =>
  new Map([...images].flatMap(layersOf).map((layer) => [layer.digest, layer]));

/**
 * Downloads the layers that are not among those `present`, one after the other.
 *
 * @param downloaded called after each layer that was downloaded.
 */
export function* downloadImage(
  remote: RemoteImage,
  present: ReadonlyMap<string, Layer>,
  downloaded: (digest: string) => void,
): Coroutine<Image> {
  const known = new Map(present);
  for (const { digest, bytes } of remote.layers) {
    if (known.has(digest)) continue;
    // The request comes last, so that a fault during the transfer fails it.
    yield* sleep((bytes / remote.bandwidth) * 1000);
    known.set(digest, yield* remote.fetchLayer(digest));
    downloaded(digest);
  }
  return yield* remote.assemble(remote.layers.flatMap(({ digest }) => known.get(digest) ?? []));
}
