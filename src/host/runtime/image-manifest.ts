/** Writes an image's configuration and manifest, as the OCI image specification defines them. */
import { byteLength } from '../../kernel/bytes.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Image } from './image.ts';
import type { ImageConfig, ImageStep } from './image-data.ts';
import { configOf, historyOf } from './image-history.ts';
import { blobDigestOf } from './layer.ts';

export const manifestType = 'application/vnd.oci.image.manifest.v1+json';

const setOf = (names: readonly string[]): JsonObject =>
  Object.fromEntries(names.map((name) => [name, {}]));

/** Returns a configuration with Docker's field names. Empty fields are left out. */
export function dockerConfigOf(config: ImageConfig): JsonObject {
  const { user, exposedPorts, env, entrypoint, command, volumes, labels, stopSignal } = config;
  return {
    ...(user !== '' && { User: user }),
    ...(exposedPorts.length > 0 && { ExposedPorts: setOf(exposedPorts) }),
    Env: Object.entries(env).map(([name, value]) => `${name}=${value}`),
    ...(entrypoint.length > 0 && { Entrypoint: [...entrypoint] }),
    ...(command.length > 0 && { Cmd: [...command] }),
    ...(volumes.length > 0 && { Volumes: setOf(volumes) }),
    WorkingDir: config.workingDir,
    ...(Object.keys(labels).length > 0 && { Labels: labels }),
    ...(stopSignal !== '' && { StopSignal: stopSignal }),
    ...config.other,
  };
}

/** Returns the text of the configuration blob. Its digest is a built image's id. */
export function configBlobOf(config: ImageConfig, history: readonly ImageStep[]): string {
  const time = (ms: number): string => formatMicroTime(Math.floor(ms)).replace(/\.?0*Z$/, 'Z');
  return JSON.stringify({
    architecture: 'amd64',
    config: dockerConfigOf(config),
    created: time(history.at(-1)?.createdAt ?? 0),
    history: history.map(({ createdAt, createdBy, comment, layer }) => ({
      created: time(createdAt),
      created_by: createdBy,
      ...(comment !== '' && { comment }),
      ...(layer === undefined && { empty_layer: true }),
    })),
    os: 'linux',
    rootfs: { type: 'layers', diff_ids: history.flatMap(({ layer }) => layer?.digest ?? []) },
  });
}

/** Returns the text of the manifest that lists a configuration blob and the layers. */
export const manifestOf = (configBlob: string, history: readonly ImageStep[]): string =>
  JSON.stringify({
    schemaVersion: 2,
    mediaType: manifestType,
    config: {
      mediaType: 'application/vnd.oci.image.config.v1+json',
      digest: blobDigestOf(configBlob),
      size: byteLength(configBlob),
    },
    layers: history
      .flatMap(({ layer }) => layer ?? [])
      .map(({ digest, downloadBytes: size }) => ({
        mediaType: 'application/vnd.oci.image.layer.v1.tar',
        digest,
        size,
      })),
  });

/** An image as a registry stores it, except for its layers. */
export interface EncodedImage {
  readonly configBlob: string;
  readonly manifest: string;
  readonly manifestDigest: string;
}

export function encodeImage(image: Image): EncodedImage {
  const history = historyOf(image);
  const configBlob = configBlobOf(configOf(image), history);
  const manifest = manifestOf(configBlob, history);
  return { configBlob, manifest, manifestDigest: blobDigestOf(manifest) };
}
