/** `push`. The output follows moby 28 and Podman 4.9. */
import { isAvailableAccount, ownerOf } from '../../../host/runtime/distribution/hub.ts';
import { RegistryError } from '../../../host/runtime/distribution/registry-error.ts';
import {
  type LayerUpload,
  type UploadTarget,
  hubTarget,
  localTarget,
} from '../../../host/runtime/distribution/upload.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { layersOf } from '../../../host/runtime/image-history.ts';
import type { EncodedImage } from '../../../host/runtime/image-manifest.ts';
import { reportTransfer } from '../../../host/runtime/image-transfer.ts';
import { type ImageReference, familiarName, fullNameOf } from '../../../host/runtime/reference.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type CommandContext, type DockerCommand, clientError } from '../command.ts';
import { NotSimulatedError } from '../engine/errors.ts';
import {
  connectToRegistry,
  credentialsFlag,
  credentialsFor,
  deniedMessage,
  describeFailure,
  podmanRegistryFlags,
  requireReference,
  shortDigest,
} from './connect.ts';
import { copyingBlobLine, copyingConfigLines } from './pull.ts';
import { storeNamedStandIn } from './named-stand-in.ts';

/** Returns the path of another repository in the same registry that is known to have a layer. */
function otherPathWith(
  { engine }: CommandContext,
  { domain, repository }: ImageReference,
  digest: string,
): string | undefined {
  return engine.images.all
    .filter(({ image }) => layersOf(image).some((layer) => layer.digest === digest))
    .flatMap(({ repoDigests }) => [...repoDigests].map((name) => name.replace(/@.*/, '')))
    .find((other) => other !== repository && other.startsWith(`${domain}/`))
    ?.slice(domain.length + 1);
}

/** Refuses a registry on the internet other than Docker Hub. */
export function requireHub(domain: string, action: string): void {
  if (domain !== 'docker.io')
    throw new NotSimulatedError(
      `${action} ${domain}`,
      'Use Docker Hub, or run the image registry:2.',
    );
}

function* openTarget(
  context: CommandContext,
  reference: ImageReference,
  image: Image,
): Coroutine<UploadTarget> {
  const { domain, repository } = reference;
  const connection = yield* connectToRegistry(context, domain, credentialsFor(context, domain));
  if (connection.isLocal)
    return localTarget(connection, reference, image, (digest) =>
      otherPathWith(context, reference, digest),
    );
  requireHub(domain, 'a push to');
  const user = connection.credentials?.username.toLowerCase() ?? '';
  if (user !== ownerOf(repository) || !isAvailableAccount(context.process.machine, user))
    throw new RegistryError('denied', deniedMessage);
  return hubTarget(connection, reference, image);
}

/** Uploads the layers, Docker from the top and Podman from the bottom, and then the manifest. */
function* pushImage(
  context: CommandContext,
  reference: ImageReference,
  image: Image,
  progress: (digest: string, upload: LayerUpload) => void,
): Coroutine<EncodedImage> {
  const { process, flavor, engine } = context;
  const layers = [...new Map(layersOf(image).map((layer) => [layer.digest, layer])).values()];
  const transferred = new Set<string>();
  try {
    const target = yield* openTarget(context, reference, image);
    for (const layer of flavor === 'docker' ? layers.toReversed() : layers) {
      const upload = yield* target.uploadLayer(layer);
      if (upload.type === 'pushed') transferred.add(layer.digest);
      progress(layer.digest, upload);
    }
    const encoded = yield* target.commit();
    engine.images.byId
      .get(image.digest)
      ?.repoDigests.add(`${reference.repository}@${encoded.manifestDigest}`);
    const transfer = { direction: 'push', client: flavor, image: fullNameOf(reference) } as const;
    reportTransfer(process.machine, transfer, image, transferred);
    return encoded;
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    const [docker, podman] = describeFailure(error);
    const step =
      error.kind === 'denied'
        ? `writing blob: initiating layer upload to /v2/${reference.path}/blobs/uploads/ in registry-1.docker.io`
        : `trying to reuse blob ${layers[0]?.digest} at destination`;
    throw clientError(flavor, docker, `${step}: ${podman}`);
  }
}

const describeUpload = (upload: LayerUpload): string =>
  upload.type === 'mounted'
    ? `Mounted from ${upload.from}`
    : upload.type === 'exists'
      ? 'Layer already exists'
      : 'Pushed';

export function* pushWithDocker(context: CommandContext): Coroutine {
  const { process, engine, flags, args } = context;
  const reference = requireReference(context, args[0] ?? '');
  const { repository, tag, digest } = reference;
  const print = (text: string) => flags.has('quiet') || process.print(text);
  if (digest !== undefined) throw clientError('docker', 'cannot push a digest reference');
  if (flags.has('all-tags') && tag !== undefined)
    throw clientError('docker', "tag can't be used with --all-tags/-a");
  if (!flags.has('all-tags') && tag === undefined) print('Using default tag: latest\n');
  if (!flags.has('all-tags')) storeNamedStandIn(context, args[0] ?? '');
  print(`The push refers to repository [${repository}]\n`);
  const known = engine.images.all
    .flatMap(({ names }) => [...names])
    .filter((name) => name.replace(/:[^:/]*$/, '') === repository);
  if (known.length === 0)
    throw clientError(
      'docker',
      `An image does not exist locally with the tag: ${familiarName(repository)}`,
    );
  for (const name of flags.has('all-tags') ? known.sort() : [fullNameOf(reference)]) {
    const image = engine.images.find(name)?.image;
    if (image === undefined)
      throw clientError('docker', `tag does not exist: ${familiarName(name)}`);
    const tagged = requireReference(context, name);
    const { manifest, manifestDigest } = yield* pushImage(context, tagged, image, (layer, upload) =>
      print(`${shortDigest(layer)}: ${describeUpload(upload)}\n`),
    );
    print(`${tagged.tag}: digest: ${manifestDigest} size: ${byteLength(manifest)}\n`);
  }
  if (flags.has('quiet'))
    process.print(`${flags.has('all-tags') ? repository : fullNameOf(reference)}\n`);
}

function* pushWithPodman(context: CommandContext): Coroutine {
  const { process, engine, flags, args } = context;
  storeNamedStandIn(context, args[0] ?? '');
  const [source = '', destination = engine.images.resolveName(source) ?? source] = args;
  const { image } = engine.images.get(source);
  const transport = /^(containers-storage|dir|docker-archive|docker-daemon|oci|oci-archive):/.exec(
    destination,
  )?.[1];
  if (transport !== undefined)
    throw new NotSimulatedError(`the transport ${transport}`, 'Use podman save.');
  const reference = requireReference(context, destination.replace(/^docker:\/\//, ''));
  if (reference.digest !== undefined)
    throw new NotSimulatedError('a push to a digest', 'Use a tag.');
  const print = (text: string) => flags.has('quiet') || process.printError(text);
  print('Getting image source signatures\n');
  yield* pushImage(context, reference, image, (layer, { type }) =>
    print(copyingBlobLine(layer, type === 'pushed')),
  );
  print(copyingConfigLines(image));
}

export const pushCommand: DockerCommand = {
  names: ['push', 'image push'],
  usage: '[OPTIONS] NAME[:TAG]',
  summary: 'Send an image to the registry in its name',
  only: 'docker',
  flags: { 'q,quiet': 'Suppress verbose output' },
  dockerFlags: { 'a,all-tags': 'Send every tag that this name has' },
  notSimulated: 'disable-content-trust platform',
  argumentCount: [1, 1],
  run: pushWithDocker,
};

export const podmanPushCommand: DockerCommand = {
  ...pushCommand,
  usage: '[OPTIONS] IMAGE [DESTINATION]',
  only: 'podman',
  podmanFlags: { ...podmanRegistryFlags, ...credentialsFlag },
  notSimulated: `cert-dir compress compression-format compression-level digestfile disable-content-trust
    encrypt-layer encryption-key force-compression f,format remove-signatures sign-by`,
  argumentCount: [1, 2],
  run: pushWithPodman,
};
