/** Uploads an image to Docker Hub, or to a registry in the local network. */
import type { Coroutine } from '../../../kernel/index.ts';
import { sleep } from '../../processes/program.ts';
import { baseOf } from '../built-image.ts';
import type { Image } from '../image.ts';
import type { Layer } from '../image-data.ts';
import { layersOf } from '../image-history.ts';
import { type EncodedImage, encodeImage, manifestType } from '../image-manifest.ts';
import { blobDigestOf, layerArchiveOf } from '../layer.ts';
import type { ImageReference } from '../reference.ts';
import { type RegistryEndpoint, contactPublicRegistry, sendRequest } from './client.ts';
import { localBandwidth } from './download.ts';
import { publishImage, repositoriesWith } from './hub.ts';

/** How a layer got into a repository. `from` is the path of the repository that shares it. */
export type LayerUpload =
  { readonly type: 'exists' | 'pushed' } | { readonly type: 'mounted'; readonly from: string };

/** One repository of a registry. */
export interface UploadTarget {
  uploadLayer(layer: Layer): Coroutine<LayerUpload>;
  /** Stores the configuration and the manifest, which makes the image visible. */
  commit(): Coroutine<EncodedImage>;
}

/** The upload speed to the internet, in bytes per second. */
const uplinkBandwidth = 5_000_000;

/** Returns a repository on Docker Hub. The caller has checked that the user owns it. */
export function hubTarget(
  endpoint: RegistryEndpoint,
  reference: ImageReference,
  image: Image,
): UploadTarget {
  const { machine } = endpoint.process;
  const { repository, path, tag = 'latest' } = reference;
  const base = baseOf(image);
  const baseRepository = base?.origin?.replace(/:[^:/]*$/, '') ?? base?.repository ?? '';
  const isBaseOnHub = baseRepository.startsWith('docker.io/') && base?.standInFor === undefined;
  return {
    *uploadLayer({ digest, downloadBytes }) {
      yield* contactPublicRegistry(endpoint, { method: 'HEAD', path: `/${path}/blobs/${digest}` });
      const holders = repositoriesWith(machine, digest);
      if (holders.includes(repository)) return { type: 'exists' };
      const isInBase = isBaseOnHub && layersOf(base).some((layer) => layer.digest === digest);
      const from = isInBase ? baseRepository : holders[0];
      if (from !== undefined) return { type: 'mounted', from: from.slice('docker.io/'.length) };
      yield* sleep((downloadBytes / uplinkBandwidth) * 1000);
      yield* contactPublicRegistry(endpoint, { method: 'PUT', path: `/${path}/blobs/uploads/` });
      return { type: 'pushed' };
    },
    *commit() {
      yield* contactPublicRegistry(endpoint, { method: 'PUT', path: `/${path}/manifests/${tag}` });
      const encoded = encodeImage(image);
      publishImage(machine, reference, image, encoded.manifestDigest);
      return encoded;
    },
  };
}

/**
 * Returns a repository of a registry in the local network.
 *
 * @param otherPathWith returns the path of another repository there that may have a layer.
 */
export function localTarget(
  endpoint: RegistryEndpoint,
  { path, tag = 'latest' }: ImageReference,
  image: Image,
  otherPathWith: (digest: string) => string | undefined,
): UploadTarget {
  function* uploadBlob(digest: string, bytes: number, text: () => string): Coroutine<LayerUpload> {
    const head = { method: 'HEAD', path: `/${path}/blobs/${digest}` };
    if ((yield* sendRequest(endpoint, head, [200, 404])).status === 200) return { type: 'exists' };
    const from = otherPathWith(digest);
    const query = from === undefined ? '' : `?from=${from}&mount=${digest}`;
    const start = { method: 'POST', path: `/${path}/blobs/uploads/${query}` };
    const { status, headers } = yield* sendRequest(endpoint, start, [201, 202]);
    if (status === 201) return { type: 'mounted', from: from ?? '' };
    yield* sleep((bytes / localBandwidth) * 1000);
    // A proxy in front of the registry may have changed the host in the location.
    const location = (headers['Location'] ?? '').replace(/^.*?\/v2(?=\/)/, '');
    const finish = `${location}${location.includes('?') ? '&' : '?'}digest=${digest}`;
    yield* sendRequest(endpoint, { method: 'PUT', path: finish, body: text() }, [201]);
    return { type: 'pushed' };
  }
  return {
    uploadLayer: (layer) => uploadBlob(layer.digest, layer.downloadBytes, () => layerArchiveOf(layer)),
    *commit() {
      const encoded = encodeImage(image);
      const { configBlob, manifest: body } = encoded;
      yield* uploadBlob(blobDigestOf(configBlob), 0, () => configBlob);
      const headers = { 'content-type': manifestType };
      yield* sendRequest(endpoint, { method: 'PUT', path: `/${path}/manifests/${tag}`, headers, body }, [201]);
      return encoded;
    },
  };
}
