/** `image inspect`, and Podman's `image tree` and `image exists`. */
import {
  configOf,
  historyOf,
  layersOf,
  unpackedBytesOf,
} from '../../../host/runtime/image-history.ts';
import { dockerConfigOf, manifestType } from '../../../host/runtime/image-manifest.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type CommandContext, type DockerCommand, forEachArgument } from '../command.ts';
import type { Engine } from '../engine/engine.ts';
import type { StoredImage } from '../engine/image-store.ts';
import { formatInspected, humanSize } from '../format.ts';
import { checkPlatform, shortDigest } from './connect.ts';
import { createdAtOf } from './list.ts';

/** Returns the object that `inspect` prints for an image. */
export function describeImage(
  { flavor, images }: Engine,
  { id, image, names, repoDigests }: StoredImage,
): JsonObject {
  const config = configOf(image);
  const shown = (list: ReadonlySet<string>) => [...list].map((name) => images.displayName(name));
  const Labels = Object.keys(config.labels).length > 0 ? config.labels : null;
  const defaults =
    flavor === 'docker' ? { Cmd: null, Entrypoint: null, Labels, User: '', Volumes: null } : {};
  const fields = Object.entries({ ...defaults, ...dockerConfigOf(config) });
  return {
    Id: flavor === 'docker' ? id : id.slice(7),
    RepoTags: shown(names),
    RepoDigests: shown(repoDigests),
    Parent: '',
    Comment: historyOf(image).at(-1)?.comment ?? '',
    Created: formatMicroTime(createdAtOf(image)),
    Architecture: 'amd64',
    Os: 'linux',
    Size: unpackedBytesOf(image),
    RootFS: { Type: 'layers', Layers: layersOf(image).map(({ digest }) => digest) },
    Config: Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))),
    ...(flavor === 'podman' && {
      Digest: image.manifestDigest ?? id,
      Labels,
      ManifestType: manifestType,
      User: config.user,
    }),
  };
}

function* inspect(context: CommandContext): Coroutine<number> {
  const { process, flavor, engine, flags, args } = context;
  checkPlatform(context);
  const found = args.flatMap((name) => engine.images.find(name) ?? []);
  process.print(
    formatInspected(
      flavor,
      flags.value('format'),
      found.map((one) => describeImage(engine, one)),
    ),
  );
  return yield* forEachArgument(context, (name) => void engine.images.get(name));
}

function showTree({ process, engine, args }: CommandContext): void {
  const { id, image, names } = engine.images.get(args[0] ?? '');
  const lines = layersOf(image).map(({ digest, sizeBytes, downloadBytes }, index, { length }) => {
    const tops = engine.images.all.filter((other) => {
      const layers = layersOf(other.image);
      return layers.length === index + 1 && layers[index]?.digest === digest;
    });
    const tags = tops.flatMap((other) => [...other.names]);
    const size = humanSize(Math.max(sizeBytes, downloadBytes), 4).padStart(7);
    const top = tags.length === 0 ? '' : ` Top Layer of: [${tags.join(' ')}]`;
    return `${index === length - 1 ? '└' : '├'}── ID: ${shortDigest(digest)} Size: ${size}${top}\n`;
  });
  process.print(
    `Image ID: ${shortDigest(id)}\nTags:     [${[...names].join(' ')}]\n` +
      `Size:     ${humanSize(unpackedBytesOf(image), 4)}\n` +
      `${lines.length === 0 ? 'No ' : ''}Image Layers\n${lines.join('')}\n`,
  );
}

export const inspectCommands: readonly DockerCommand[] = [
  {
    names: ['image inspect'],
    usage: '[OPTIONS] IMAGE [IMAGE...]',
    summary: 'Print all details of images as JSON',
    flags: { 'f,format=string': "How to print: a Go template or 'json'" },
    dockerFlags: { 'platform=string': 'Which platform to show, such as linux/amd64' },
    argumentCount: [1, Infinity],
    completes: 'images',
    run: inspect,
  },
  {
    names: ['image tree'],
    usage: 'IMAGE',
    summary: 'Print layer hierarchy of an image in a tree format',
    only: 'podman',
    notSimulated: 'whatrequires',
    argumentCount: [1, 1],
    completes: 'images',
    run: showTree,
  },
  {
    names: ['image exists'],
    usage: 'IMAGE',
    summary: 'Check if an image exists in local storage',
    only: 'podman',
    argumentCount: [1, 1],
    completes: 'images',
    run: ({ engine, args }) => Number(engine.images.find(args[0] ?? '') === undefined),
  },
];
