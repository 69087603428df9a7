/**
 * The configuration, history and layers of any image, built or built-in.
 *
 * Simplified (Container images): A built-in image has no real layers. Its layers have plausible
 * sizes, and each contains only a note that names the image. Two built-in images share no layer.
 */
import { largeFileText } from '../files/large-files.ts';
import { defaultPath } from '../processes/login.ts';
import { type Image, referenceOf } from './image.ts';
import type { ImageConfig, ImageStep, Layer } from './image-data.ts';
import { createLayer } from './layer.ts';
import { standInLabels } from './stand-in-labels.ts';

const notePath = '/.kubarium-layer';
const builtInAt = 1_747_296_000_000;

/** Returns an image's configuration, or that of `scratch`. */
export function configOf(image: Image | undefined): ImageConfig {
  if (image?.built !== undefined) return image.built.config;
  return {
    entrypoint: image?.entrypoint ?? [],
    command: image?.command ?? [],
    env: { PATH: defaultPath, ...image?.env },
    workingDir: image?.workingDir ?? '/',
    user: image?.user ?? '',
    stopSignal: image === undefined || image.stopSignal === 'SIGTERM' ? '' : image.stopSignal,
    exposedPorts: image?.ports.map((port) => `${port}/tcp`) ?? [],
    volumes: image?.volumes ?? [],
    labels: image === undefined ? {} : standInLabels(image),
  };
}

/** Returns the reference of the built-in image that a layer belongs to, if it belongs to one. */
export function builtInImageIn({ entries }: Layer): string | undefined {
  const note = entries[notePath];
  return note?.type === 'file' ? /^Layer \d+ of \d+ of (\S+)\n/.exec(note.text)?.[1] : undefined;
}

/** Divides an image's size: the base system, the program, and then small layers. */
function layerSizesOf({ layers, sizeBytes, files }: Image): readonly number[] {
  if (layers < 2) return [Math.round(sizeBytes)];
  const small = Array.from({ length: layers - 2 }, (_, index) => 400 + ((index * 577) % 1_100));
  const rest = Math.round(sizeBytes) - small.reduce((sum, size) => sum + size, 0);
  const usual = '/etc/debian_version' in files ? 28_230_000 : 3_640_000;
  const system = Math.min(usual, Math.round(rest * 0.7));
  return [system, rest - system, ...small].map((size) => Math.max(size, 0));
}

function builtInHistoryOf(image: Image): readonly ImageStep[] {
  const reference = image.origin ?? referenceOf(image);
  const common = { createdAt: builtInAt, comment: 'simulated by Kubarium' };
  const expansion = '/etc/debian_version' in image.files ? 2.66 : 2.2;
  const layers = layerSizesOf(image).map((size, index, { length }): ImageStep => {
    const text = `Layer ${index + 1} of ${length} of ${reference}\n${largeFileText(size)}`;
    const entries = { [notePath]: { type: 'file', text, mode: 0o644 } } as const;
    const layer = {
      ...createLayer({ entries, deleted: [] }),
      sizeBytes: Math.round(size * expansion),
    };
    const name = reference.replace(/^docker\.io\/(library\/)?/, '');
    return { ...common, createdBy: `# layer ${index + 1} of ${length} of ${name}`, layer };
  });
  const { env, workingDir, user, ports, entrypoint, stopSignal, command } = image;
  const list = (words: readonly string[]) =>
    `[${words.map((one) => JSON.stringify(one)).join(' ')}]`;
  const instructions = [
    ...Object.entries(env).map(([name, value]) => `ENV ${name}=${value}`),
    workingDir !== '/' && `WORKDIR ${workingDir}`,
    user !== '' && `USER ${user}`,
    entrypoint.length > 0 && `ENTRYPOINT ${list(entrypoint)}`,
    ports.length > 0 && `EXPOSE map[${ports.map((port) => `${port}/tcp:{}`).join(' ')}]`,
    stopSignal !== 'SIGTERM' && `STOPSIGNAL ${stopSignal}`,
    command.length > 0 && `CMD ${list(command)}`,
  ];
  return [
    ...layers,
    ...instructions.flatMap((createdBy) => (createdBy ? { ...common, createdBy } : [])),
  ];
}

/** A cache: the history of a built-in image is a pure function of it. */
const builtInHistories = new WeakMap<Image, readonly ImageStep[]>();

/** Returns all steps of an image, oldest first, including those of its base. */
export function historyOf(image: Image | undefined): readonly ImageStep[] {
  if (image === undefined) return [];
  if (image.built !== undefined) return [...historyOf(image.base), ...image.built.steps];
  const history = builtInHistories.get(image) ?? builtInHistoryOf(image);
  builtInHistories.set(image, history);
  return history;
}

/** Returns all layers of an image, the lowest first. */
export const layersOf = (image: Image | undefined): readonly Layer[] =>
  historyOf(image).flatMap(({ layer }) => layer ?? []);

/** Returns the size of an image's files, as `docker images` shows it. */
export const unpackedBytesOf = (image: Image): number =>
  layersOf(image).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
