/** `pull`, and the pulls that `run` and `build` do. The output follows moby 28 and Podman 4.9. */
import { classifyImage } from '../../../host/runtime/classify-image.ts';
import {
  type RemoteImage,
  downloadImage,
  knownImage,
  layersByDigest,
  publicImage,
  resolveLocalImage,
} from '../../../host/runtime/distribution/download.ts';
import { findPublicImage } from '../../../host/runtime/distribution/hub.ts';
import { RegistryError } from '../../../host/runtime/distribution/registry-error.ts';
import { type Image, renameImage } from '../../../host/runtime/image.ts';
import { reportTransfer } from '../../../host/runtime/image-transfer.ts';
import { lackingImageNote } from '../../../host/runtime/pull.ts';
import { type ImageReference, familiarName, fullNameOf } from '../../../host/runtime/reference.ts';
import { findStandIn } from '../../../host/runtime/stand-ins.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type DockerCommand, forEachArgument } from '../command.ts';
import { EngineError } from '../engine/errors.ts';
import { type StoredImage, hasRegistry } from '../engine/image-store.ts';
import type { RegistryContext } from './auth-file.ts';
import {
  builtInImagesOf,
  checkPlatform,
  connectToRegistry,
  credentialsFlag,
  credentialsFor,
  deniedMessage,
  describeFailure,
  podmanRegistryFlags,
  requireReference,
  shortDigest,
} from './connect.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { isHubMirror } from '../../../host/runtime/known-images.ts';
import { addonOfImage } from '../../../host/runtime/addon-releases.ts';

/** A pull that failed. `failure` is for a caller that has its own words, such as BuildKit. */
export class PullError extends EngineError {
  readonly failure: RegistryError;

  constructor(failure: RegistryError, reference: ImageReference, suggestsStandIn = false) {
    super(...describePullFailure(failure, reference, suggestsStandIn));
    this.failure = failure;
  }
}

function describePullFailure(
  error: RegistryError,
  reference: ImageReference,
  suggestsStandIn: boolean,
): readonly [string, string] {
  const { repository, tag = 'latest', digest = tag } = reference;
  const name = fullNameOf(reference);
  if (error.kind === 'lacking') {
    const builtIn = addonOfImage(name);
    const otherwise = builtIn
      ? `For the built-in release of ${builtIn.addon}, run: ${builtIn.command}`
      : 'Check the name.';
    const advice = suggestsStandIn
      ? `For a stand-in, run: standin --all-tags ${familiarName(repository)}`
      : otherwise;
    const text = `${lackingImageNote}, but the real registry may have it: "${name}". ${advice}`;
    return [text, text];
  }
  const [docker, podman] = describeFailure(error);
  const source = `initializing source docker://${name}`;
  const reading = `${source}: reading manifest ${digest} in ${repository}`;
  switch (error.kind) {
    case 'denied':
      return [
        `pull access denied for ${familiarName(repository)}, repository does not exist or may require 'docker login': ${docker}`,
        `${reading}: ${podman}`,
      ];
    case 'not-found':
      return [
        `manifest for ${familiarName(name)} not found: manifest unknown: manifest unknown`,
        `${reading}: manifest unknown`,
      ];
    case 'no-credentials':
      return [error.withRequest, `${reading}: ${podman}`];
    default:
      return [docker, `${error.kind === 'status' ? reading : source}: ${podman}`];
  }
}

function* askRegistry(context: RegistryContext, reference: ImageReference): Coroutine<RemoteImage> {
  const { domain, repository } = reference;
  const registry = builtInImagesOf(context);
  const connection = yield* connectToRegistry(context, domain, credentialsFor(context, domain));
  if (connection.isLocal) return yield* resolveLocalImage(connection, reference, registry);
  const found = findPublicImage(
    { machine: context.process.machine, registry },
    repository,
    reference,
  );
  if (typeof found === 'string') throw new RegistryError(found, deniedMessage);
  if (isHubMirror(domain)) showNote(context.process, 'registryMirror', { host: domain });
  return publicImage(connection, reference, found);
}

/** Returns a stand-in as a registry would. Its download needs no connection. */
function standInFor(
  { process }: RegistryContext,
  reference: ImageReference,
): RemoteImage | undefined {
  const image = findStandIn(process.machine, reference);
  return image && knownImage(image);
}

/** Asks an image's registry for its manifest. Throws a `PullError` unless there is a stand-in. */
export function* resolveRemoteImage(
  context: RegistryContext,
  reference: ImageReference,
): Coroutine<RemoteImage> {
  try {
    return yield* askRegistry(context, reference);
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    const standIn = standInFor(context, reference);
    if (standIn !== undefined) return standIn;
    const isLacking = classifyImage(context.process.machine, reference) === 'lacking';
    throw new PullError(error, reference, isLacking);
  }
}

/**
 * Downloads the layers that the engine lacks, and returns the image without storing it. Throws a
 * `PullError`.
 *
 * @param progress called for each layer, first for those that the engine has.
 */
export function* fetchImage(
  { process, flavor, engine }: RegistryContext,
  reference: ImageReference,
  remote: RemoteImage,
  progress: (digest: string, isDownloaded: boolean) => void,
): Coroutine<Image> {
  const present = layersByDigest(engine.images.all.map(({ image }) => image));
  for (const { digest } of remote.layers) if (present.has(digest)) progress(digest, false);
  const transferred = new Set<string>();
  try {
    const image = yield* downloadImage(remote, present, (digest) => {
      transferred.add(digest);
      progress(digest, true);
    });
    const transfer = { direction: 'pull', client: flavor, image: fullNameOf(reference) } as const;
    reportTransfer(process.machine, transfer, image, transferred);
    return renameImage(image, reference.repository, reference.tag ?? 'latest');
  } catch (error) {
    throw error instanceof RegistryError ? new PullError(error, reference) : error;
  }
}

type Print = (text: string) => void;

function* pullWithDocker(
  context: RegistryContext,
  reference: ImageReference,
  print: Print,
): Coroutine<Image> {
  const { repository, path, tag = 'latest', digest } = reference;
  const { images } = context.engine;
  const name = fullNameOf(reference);
  const remote = yield* resolveRemoteImage(context, reference);
  const pinned = `${repository}@${remote.manifestDigest}`;
  const [before, known] = [images.find(name), images.find(pinned)];
  print(`${digest === undefined ? tag : name}: Pulling from ${path}\n`);
  const image = yield* fetchImage(context, reference, remote, (layer, isDownloaded) => {
    if (known === undefined)
      print(`${shortDigest(layer)}: ${isDownloaded ? 'Pull complete' : 'Already exists'}\n`);
  });
  images.add(image, [name, pinned]);
  const status = before?.id === image.digest ? 'Image is up to date' : 'Downloaded newer image';
  print(`Digest: ${remote.manifestDigest}\nStatus: ${status} for ${familiarName(name)}\n`);
  return image;
}

/** Returns Podman's line for a layer that it copies. */
export const copyingBlobLine = (digest: string, isCopied: boolean): string =>
  `Copying blob ${shortDigest(digest)} ${isCopied ? 'done   |' : 'skipped: already exists'}\n`;

/** Returns Podman's last lines for an image that it copies. */
export const copyingConfigLines = ({ digest }: Image): string =>
  `Copying config ${shortDigest(digest, 10)} done   |\nWriting manifest to image destination\n`;

function* pullWithPodman(
  context: RegistryContext,
  reference: ImageReference,
  print: Print,
): Coroutine<Image> {
  const name = fullNameOf(reference);
  print(`Trying to pull ${name}...\n`);
  const remote = yield* resolveRemoteImage(context, reference);
  print('Getting image source signatures\n');
  const image = yield* fetchImage(context, reference, remote, (layer, isDownloaded) =>
    print(copyingBlobLine(layer, isDownloaded)),
  );
  context.engine.images.add(image, [name, `${reference.repository}@${remote.manifestDigest}`]);
  print(copyingConfigLines(image));
  return image;
}

/**
 * Pulls an image into the engine's store, and prints the progress. Throws a `PullError`.
 *
 * Simplified (Docker): Podman looks for a name without a registry on Docker Hub, and never asks.
 */
export function* pullImage(context: RegistryContext, name: string, print: Print): Coroutine<Image> {
  const reference = requireReference(context, name);
  if (context.flavor === 'docker') return yield* pullWithDocker(context, reference, print);
  if (!hasRegistry(name))
    print(
      `Resolving "${name}" using unqualified-search registries (/etc/containers/registries.conf)\n`,
    );
  return yield* pullWithPodman(context, reference, print);
}

/** Pulls the image of `run` or `create`, which show the progress on standard error. */
export function* pullForContainer(context: RegistryContext, name: string): Coroutine<StoredImage> {
  const { process, engine, flags } = context;
  const print: Print = (text) => flags?.has('quiet') || process.printError(text);
  return engine.images.add(yield* pullImage(context, name, print));
}

export const pullCommand: DockerCommand = {
  names: ['pull', 'image pull'],
  usage: '[OPTIONS] NAME[:TAG|@DIGEST]',
  summary: 'Copy an image from its registry to this machine',
  only: 'docker',
  flags: {
    'q,quiet': 'Suppress verbose output',
    'platform=string': 'Which platform to use, such as linux/amd64',
  },
  notSimulated: 'a,all-tags disable-content-trust',
  argumentCount: [1, 1],
  *run(context) {
    const {
      process,
      flags,
      args: [name = ''],
    } = context;
    checkPlatform(context);
    const reference = requireReference(context, name);
    const print: Print = (text) => flags.has('quiet') || process.print(text);
    if ((reference.tag ?? reference.digest) === undefined) print('Using default tag: latest\n');
    yield* pullImage(context, name, print);
    process.print(`${fullNameOf(reference)}\n`);
  },
};

export const podmanPullCommand: DockerCommand = {
  ...pullCommand,
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  only: 'podman',
  podmanFlags: { ...podmanRegistryFlags, ...credentialsFlag },
  notSimulated: 'a,all-tags arch cert-dir decryption-key disable-content-trust os variant',
  argumentCount: [1, Infinity],
  run: (context) =>
    forEachArgument(context, function* (name) {
      const { process, flags } = context;
      checkPlatform(context);
      const print: Print = (text) => flags.has('quiet') || process.printError(text);
      const { digest } = yield* pullImage(context, name.replace(/^docker:\/\//, ''), print);
      process.print(`${digest.slice(7)}\n`);
    }),
};
