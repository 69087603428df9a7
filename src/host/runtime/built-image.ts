/**
 * Turns the data of a built image into an image that a container can run.
 *
 * A builder starts from `builtImageOf(from)`, adds steps whose layers come from `createLayer`, and
 * calls `runnableImage(built, baseOf(from), repository, tag)` for each RUN and for the result.
 */
import { shippedMode } from '../files/files.ts';
import { parseSignal } from '../processes/program.ts';
import { defaultCpuCosts, type Image, referenceOf } from './image.ts';
import type { BuiltImage, Layer } from './image-data.ts';
import { configOf, historyOf } from './image-history.ts';
import { configBlobOf, manifestOf } from './image-manifest.ts';
import { blobDigestOf } from './layer.ts';
import { standInForLabel } from './stand-in-labels.ts';

export type {
  BuiltImage,
  ImageConfig,
  ImageStep,
  Layer,
  LayerChanges,
  LayerEntry,
} from './image-data.ts';
export { configOf, historyOf } from './image-history.ts';
export { createLayer } from './layer.ts';

/** Returns the data from which a build starts after `FROM image`. Undefined stands for `scratch`. */
export function builtImageOf(image: Image | undefined): BuiltImage {
  if (image?.built !== undefined) return image.built;
  const base = image === undefined ? {} : { base: image.origin ?? referenceOf(image) };
  return { ...base, steps: [], config: configOf(image) };
}

/** Returns the built-in image at the bottom of an image, which may be that image itself. */
export const baseOf = (image: Image | undefined): Image | undefined =>
  image?.built === undefined ? image : image.base;

type RootTables = Pick<Image, 'files' | 'links' | 'owners' | 'groups' | 'modes' | 'programs'>;

/** Applies layers to the files of a base. A changed or deleted path loses its built-in program. */
function flatten(base: Image | undefined, layers: readonly Layer[]): RootTables {
  const tables = {
    files: { ...base?.files },
    links: { ...base?.links },
    owners: { ...base?.owners },
    groups: { ...base?.groups },
    modes: { ...base?.modes },
    programs: { ...base?.programs },
  };
  const { files, links, owners, groups, modes, programs } = tables;
  const all: readonly Record<string, unknown>[] = Object.values(tables);
  for (const { entries, deleted } of layers) {
    const gone = new Set(deleted);
    const isGone = (path: string): boolean =>
      path !== '' && (gone.has(path) || isGone(path.slice(0, path.lastIndexOf('/'))));
    for (const table of gone.size > 0 ? all : [])
      for (const path of Object.keys(table)) if (isGone(path)) delete table[path];
    // A directory stays when its last entry is deleted.
    for (const path of deleted) {
      const parent = path.slice(0, path.lastIndexOf('/'));
      if (parent !== '' && !isGone(parent)) files[`${parent}/`] = '';
    }
    for (const [path, entry] of Object.entries(entries)) {
      const program = entry.type === 'file' && files[path] === entry.text && programs[path];
      for (const table of all) delete table[path];
      if (program) programs[path] = program;
      if (entry.type === 'link') {
        links[path] = entry.target;
        continue;
      }
      const { mode, owner = 0, group = 0 } = entry;
      if (entry.type === 'file') files[path] = entry.text;
      else if (path !== '/') files[`${path}/`] = '';
      if (mode !== (entry.type === 'file' ? shippedMode(entry.text) : 0o755)) modes[path] = mode;
      if (owner !== 0 || group !== 0) owners[path] = owner;
      if (group !== owner) groups[path] = group;
    }
  }
  if (Object.keys(files).some((path) => path.startsWith('/tmp/'))) modes['/tmp'] ??= 0o1777;
  return tables;
}

/**
 * Returns the runnable form of a built image. Its `digest` is the id that `docker images` shows.
 *
 * @param base the built-in image that `built.base` names.
 */
export function runnableImage(
  built: BuiltImage,
  base: Image | undefined,
  repository: string,
  tag: string,
): Image {
  const { config, steps } = built;
  const history = [...historyOf(base), ...steps];
  const layers = steps.flatMap(({ layer }) => layer ?? []);
  const configBlob = configBlobOf(config, history);
  const signal = config.stopSignal.toUpperCase();
  return {
    ...flatten(base, layers),
    repository,
    tag,
    built,
    base,
    standInFor: base?.standInFor && (config.labels[standInForLabel] ?? base.standInFor),
    digest: steps.length === 0 && base !== undefined ? base.digest : blobDigestOf(configBlob),
    manifestDigest: blobDigestOf(manifestOf(configBlob, history)),
    sizeBytes: layers.reduce((sum, layer) => sum + layer.downloadBytes, base?.sizeBytes ?? 0),
    layers: (base?.layers ?? 0) + layers.length,
    entrypoint: config.entrypoint,
    command: config.command,
    env: config.env,
    workingDir: config.workingDir || '/',
    user: config.user,
    stopSignal: parseSignal(signal) ?? 'SIGTERM',
    ports: config.exposedPorts.map((port) => parseInt(port, 10)),
    volumes: config.volumes,
    startMs: base?.startMs ?? 0,
    memoryBytes: base?.memoryBytes ?? 1_000_000,
    cpu: base?.cpu ?? defaultCpuCosts,
  };
}
