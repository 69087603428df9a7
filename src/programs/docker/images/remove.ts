/** `tag`, `rmi` and `image prune`. Follows moby's daemon/images/image_delete.go, and libimage. */
import { publishLocalNames } from '../../../host/runtime/classify-image.ts';
import { layersByDigest } from '../../../host/runtime/distribution/download.ts';
import { parseReference } from '../../../host/runtime/reference.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import {
  type CommandContext,
  type DockerCommand,
  clientError,
  forEachArgument,
} from '../command.ts';
import type { Engine } from '../engine/engine.ts';
import { EngineError } from '../engine/errors.ts';
import type { StoredImage } from '../engine/image-store.ts';
import { humanSize } from '../format.ts';
import { shortDigest } from './connect.ts';
import { parseImageFilter, splitName } from './list.ts';
import { ask } from './login.ts';
import { storeNamedStandIn } from './named-stand-in.ts';

function tag(context: CommandContext): void {
  const { engine, flavor, args } = context;
  const [source = '', ...targets] = args;
  storeNamedStandIn(context, source);
  for (const name of flavor === 'docker' ? args : targets) {
    const parsed = parseReference(name);
    if (typeof parsed === 'string' && engine.images.find(name) === undefined)
      throw clientError(
        flavor,
        `error parsing reference: "${name}" is not a valid repository/tag: ${parsed}`,
        `normalizing name ${name}: ${parsed}`,
      );
  }
  if (targets.some((name) => name.includes('@')))
    throw clientError(
      flavor,
      'refusing to create a tag with a digest reference',
      'tag by digest not supported',
    );
  const { image } = engine.images.get(source);
  const names = targets.map((name) => engine.images.qualify(name));
  engine.images.add(image, names);
  publishLocalNames(engine.machine, names);
}

/** Removes names of an image, and returns the lines that say so. */
function untag({ images, flavor }: Engine, names: readonly string[]): string[] {
  for (const name of names) images.untag(name);
  return names
    .filter((name) => flavor === 'docker' || !name.includes('@'))
    .map((name) => `Untagged: ${images.displayName(name)}\n`);
}

/** Removes an image with all its names, and returns the lines that say so. */
function deleteImage(engine: Engine, stored: StoredImage): string[] {
  const lines = untag(engine, [...stored.names, ...stored.repoDigests]);
  engine.images.remove(stored);
  return [...lines, `Deleted: ${engine.flavor === 'docker' ? stored.id : stored.id.slice(7)}\n`];
}

function removeWithDocker({ engine, flags }: CommandContext, given: string): string[] {
  const stored = engine.images.get(given);
  const name = engine.images.resolveName(given);
  const [id, isForced] = [shortDigest(stored.id), flags.has('force')];
  const users = engine.containersOf(stored.id);
  const running = users.find(({ isActive }) => isActive);
  const user = (running ?? users[0])?.id.slice(0, 12);
  const conflict = (how: string, why: string) =>
    new EngineError(`conflict: unable to delete ${id} (${how} be forced) - ${why}`);
  if (name === undefined) {
    if (running !== undefined)
      throw conflict('cannot', `image is being used by running container ${user}`);
    if (!isForced && stored.names.size > 1)
      throw conflict('must', 'image is referenced in multiple repositories');
    if (!isForced && user !== undefined)
      throw conflict('must', `image is being used by stopped container ${user}`);
    return deleteImage(engine, stored);
  }
  const others = [...stored.names].filter((other) => other !== name);
  if (others.length === 0 && user !== undefined && !isForced)
    throw new EngineError(
      `conflict: unable to remove repository reference "${given}" (must force) - container ${user} is using its referenced image ${id}`,
    );
  if (others.length === 0 && running === undefined) return deleteImage(engine, stored);
  // A repository's digests go with its last tag.
  const [repository] = splitName(name);
  const isLast = !others.some((other) => splitName(other)[0] === repository);
  const digests = [...stored.repoDigests].filter(
    (other) => isLast && other !== name && splitName(other)[0] === repository,
  );
  return untag(engine, [name, ...digests]);
}

function removeWithPodman({ engine, flags }: CommandContext, given: string): string[] {
  const stored = engine.images.find(given);
  if (stored === undefined && (flags.has('ignore') || flags.has('force'))) return [];
  if (stored === undefined) throw new CommandError(`Error: ${given}: image not known`, 1);
  const name = engine.images.resolveName(given);
  if (stored.names.size > 1 && name !== undefined) return untag(engine, [name]);
  if (stored.names.size > 1 && !flags.has('force') && !flags.has('all'))
    throw new EngineError(
      `unable to delete image "${stored.id.slice(7)}" by ID with more than one tag ([${[...stored.names].join(' ')}]): please force removal`,
    );
  for (const container of engine.containersOf(stored.id)) {
    if (!flags.has('force'))
      throw new CommandError(
        `Error: image used by ${container.id}: image is in use by a container: consider listing external containers and force-removing image`,
        2,
      );
    engine.remove(container, false);
  }
  return deleteImage(engine, stored);
}

function* removeImages(context: CommandContext): Coroutine<number> {
  const { process, flavor, engine, flags } = context;
  if (flags.has('all') === context.args.length > 0)
    throw clientError(
      flavor,
      flags.has('all')
        ? 'when using the --all switch, you may not pass any images names or IDs'
        : 'image name or ID must be specified',
    );
  const args = flags.has('all') ? [...engine.images.byId.keys()] : context.args;
  const remove = flavor === 'docker' ? removeWithDocker : removeWithPodman;
  return yield* forEachArgument({ ...context, args }, (name) => {
    if (flavor === 'docker' && flags.has('force') && engine.images.find(name) === undefined)
      return process.printError(`Error response from daemon: No such image: ${name}\n`);
    process.print(remove(context, name).join(''));
  });
}

/**
 * Deletes the images that no container uses: those without a tag, or with `isAll` all of them.
 * Returns the text that lists them, and the space that it frees.
 */
export function pruneImages(
  engine: Engine,
  isAll: boolean,
  matches: (stored: StoredImage) => boolean = () => true,
): { readonly text: string; readonly bytes: number } {
  const usedBytes = () =>
    [...layersByDigest(engine.images.all.map(({ image }) => image)).values()].reduce(
      (sum, { sizeBytes }) => sum + sizeBytes,
      0,
    );
  const before = usedBytes();
  const unused = engine.images.all.filter(
    (stored) =>
      (isAll || stored.names.size === 0) &&
      engine.containersOf(stored.id).length === 0 &&
      matches(stored),
  );
  const lines = unused.flatMap((stored) => deleteImage(engine, stored));
  const bytes = before - usedBytes();
  if (engine.flavor === 'podman')
    return { text: unused.map(({ id }) => `${id.slice(7)}\n`).join(''), bytes };
  const listed = lines.map((line) => line.charAt(0).toLowerCase() + line.slice(1)).join('');
  return { text: listed === '' ? '' : `Deleted Images:\n${listed}\n`, bytes };
}

function* prune(context: CommandContext): Coroutine {
  const { process, flavor, engine, flags } = context;
  const tests = flags.values('filter').map((filter) => parseImageFilter(context, filter));
  if (!flags.has('force')) {
    const verb = flavor === 'docker' ? 'This will remove' : 'This command removes';
    const which = flags.has('all')
      ? 'images without at least one container associated to them'
      : 'dangling images';
    const answer = yield* ask(
      process,
      `WARNING! ${verb} all ${which}.\nAre you sure you want to continue? [y/N] `,
    );
    if (!/^y(es)?$/i.test(answer)) return;
  }
  const { text, bytes } = pruneImages(engine, flags.has('all'), (stored) =>
    tests.every((test) => test(stored)),
  );
  process.print(
    flavor === 'docker' ? `${text}Total reclaimed space: ${humanSize(bytes, 4)}\n` : text,
  );
}

const tagCommand: DockerCommand = {
  names: ['tag', 'image tag'],
  usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
  summary: 'Give an image another name',
  only: 'docker',
  argumentCount: [2, 2],
  completes: 'images',
  run: tag,
};

const removeCommand: DockerCommand = {
  names: ['rmi', 'image rm', 'image remove'],
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  summary: 'Delete images from this machine',
  only: 'docker',
  // A build stores no parent images, so there is never one to prune.
  flags: {
    'f,force': 'Delete it even if it has several names or a stopped container',
    'no-prune': 'Keep its parent images',
  },
  podmanFlags: {
    'a,all': 'Remove all images',
    'i,ignore': 'Ignore errors if a specified image does not exist',
  },
  notSimulated: 'platform',
  argumentCount: [1, Infinity],
  completes: 'images',
  run: removeImages,
};

export const removeCommands: readonly DockerCommand[] = [
  tagCommand,
  { ...tagCommand, only: 'podman', argumentCount: [2, Infinity] },
  removeCommand,
  { ...removeCommand, only: 'podman', argumentCount: [0, Infinity] },
  {
    names: ['image prune'],
    usage: '[OPTIONS]',
    summary: 'Remove unused images',
    flags: {
      'a,all': 'Also delete tagged images that no container uses',
      'filter=filter': 'Delete only what matches, such as until=24h',
      'f,force': 'Do not ask first',
    },
    notSimulated: 'external',
    argumentCount: [0, 0],
    run: prune,
  },
];
