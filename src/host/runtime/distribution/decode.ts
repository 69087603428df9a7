/** Reads an image from the manifest, configuration and layers that a registry or an archive has. */
import { parseTime } from '../../../kernel/calendar.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { runnableImage } from '../built-image.ts';
import { type Image, noTag } from '../image.ts';
import type { BuiltImage, ImageConfig, ImageStep, Layer } from '../image-data.ts';
import { builtInImageIn, historyOf, layersOf } from '../image-history.ts';
import { parseReference } from '../reference.ts';
import type { ImageRegistry } from '../registry.ts';
import { listIn, objectIn, textIn, tryJson } from './json-fields.ts';
import { RegistryError } from './registry-error.ts';

/** A blob, as a manifest lists it. */
export interface Descriptor {
  readonly digest: string;
  readonly bytes: number;
}

export interface Manifest {
  readonly config: Descriptor;
  readonly layers: readonly Descriptor[];
}

/** The number of layers that overlayfs can stack. */
export const maxLayers = 127;

/** Parses the manifest of one image. Returns undefined for anything else, such as an index. */
export function parseManifest(text: string): Manifest | undefined {
  const { schemaVersion, config, layers } = objectIn(tryJson(text));
  const [first, ...rest] = [config, ...listIn(layers)].map((value): Descriptor => {
    const { digest, size } = objectIn(value);
    return { digest: textIn(digest), bytes: Number.isSafeInteger(size) ? Math.max(Number(size), 0) : 0 };
  });
  if (schemaVersion !== 2 || first === undefined || rest.length > maxLayers) return undefined;
  const isValid = [first, ...rest].every(({ digest }) => /^sha256:[0-9a-f]{64}$/.test(digest));
  return isValid ? { config: first, layers: rest } : undefined;
}

function parseConfig(fields: JsonObject): ImageConfig {
  const { User, ExposedPorts, Env, Entrypoint, Cmd, Volumes, ...rest } = fields;
  const { WorkingDir, Labels, StopSignal, ...other } = rest;
  const variables = listIn(Env).map((line) => textIn(line).split(/=(.*)/s));
  const labels = Object.entries(objectIn(Labels));
  return {
    entrypoint: listIn(Entrypoint).map(textIn),
    command: listIn(Cmd).map(textIn),
    env: Object.fromEntries(variables.map(([name = '', value = '']) => [name, value])),
    workingDir: textIn(WorkingDir),
    user: textIn(User),
    stopSignal: textIn(StopSignal),
    exposedPorts: Object.keys(objectIn(ExposedPorts)).filter((port) => /^\d/.test(port)),
    volumes: Object.keys(objectIn(Volumes)),
    labels: Object.fromEntries(labels.map(([name, value]) => [name, textIn(value)])),
    ...(Object.keys(other).length > 0 && { other }),
  };
}

/** Pairs the lines of a history with the layers. A layer without a line gets an empty one. */
function parseHistory(lines: readonly Json[], layers: readonly Layer[]): ImageStep[] {
  const left = [...layers];
  const steps = lines.map(objectIn).map((line): ImageStep => {
    const layer = line['empty_layer'] === true ? undefined : left.shift();
    return {
      createdBy: textIn(line['created_by']),
      createdAt: Math.round(parseTime(textIn(line['created'])) ?? 0),
      comment: textIn(line['comment']),
      ...(layer !== undefined && { layer }),
    };
  });
  return [...steps, ...left.map((layer) => ({ createdBy: '', createdAt: 0, comment: '', layer }))];
}

/** Returns the built-in image with this full name, or else a stand-in for it. */
export function findBase(registry: ImageRegistry, name: string | undefined): Image | undefined {
  const reference = parseReference(name ?? '');
  if (typeof reference === 'string') return undefined;
  const found = registry.find(reference.repository, reference);
  return typeof found === 'string' ? registry.makeStandIn?.(reference) : found;
}

/** Returns the image of some data, without a name. A base with no further step is that base itself. */
export function imageOfData(built: BuiltImage, registry: ImageRegistry): Image {
  const base = findBase(registry, built.base);
  if (base !== undefined && built.steps.length === 0) return base;
  return runnableImage(built, base, '<none>', noTag);
}

/** Returns the same image with the digest that its manifest has in a registry. */
export const withManifestDigest = (image: Image, digest: string): Image =>
  Object.create(image, { manifestDigest: { value: digest } }) as Image;

/** Returns the image, without a name, that a configuration blob and its layers describe. */
export function decodeImage(
  configBlob: string,
  layers: readonly Layer[],
  registry: ImageRegistry,
): Image {
  const document = tryJson(configBlob);
  if (!isObject(document) || !isObject(document['rootfs']))
    throw new RegistryError('invalid', 'invalid image JSON, no RootFS key');
  const name = layers[0] && builtInImageIn(layers[0]);
  const base = findBase(registry, name);
  if (layersOf(base).some(({ digest }, index) => digest !== layers[index]?.digest))
    throw new RegistryError('invalid', `Kubarium does not have the base of this image: "${name}"`);
  const history = parseHistory(listIn(document['history']), layers);
  return imageOfData(
    {
      ...(name !== undefined && { base: name }),
      steps: history.slice(historyOf(base).length),
      config: parseConfig(objectIn(document['config'])),
    },
    registry,
  );
}
