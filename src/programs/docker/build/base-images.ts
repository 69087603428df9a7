/** Finds the images that `FROM` and `COPY --from` name: in the engine's store, or in a registry. */
import { classifyImage } from '../../../host/runtime/classify-image.ts';
import type { RemoteImage } from '../../../host/runtime/distribution/download.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { lackingImageNote } from '../../../host/runtime/pull.ts';
import { fullNameOf, type ImageReference } from '../../../host/runtime/reference.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { CommandContext } from '../command.ts';
import { builtInImagesOf, requireReference } from '../images/connect.ts';
import { fetchImage, PullError, pullImage, resolveRemoteImage } from '../images/pull.ts';
import { BuildError } from './build-error.ts';
import type { BaseImage, BuildCache } from './build-session.ts';
import { formatTransferSize } from './buildkit-output.ts';
import type { BuildOutput } from './output.ts';

const storedBase = (image: Image, name: string): BaseImage => ({
  name,
  *fetch() {
    return image;
  },
});

/** Words a failed pull as BuildKit does. */
function toBuildError(problem: PullError, typed: string, reference: ImageReference): BuildError {
  const { kind, message, withRequest } = problem.failure;
  const name = fullNameOf(reference);
  const denied = 'pull access denied, repository does not exist or may require authorization';
  const reasons: Partial<Record<typeof kind, string>> = {
    denied: `${denied}: server message: insufficient_scope: authorization failed`,
    'no-credentials': `${denied}: authorization failed: ${message}`,
    'not-found': `${name}: not found`,
    lacking: `${name}: not found`,
    request: `failed to do request: ${withRequest}`,
  };
  const ofTask = reasons[kind] ?? message;
  return new BuildError(
    `${typed}: failed to resolve source metadata for ${name}: ${ofTask}`,
    undefined,
    {
      ofTask,
      podman: `creating build container: ${problem.podmanMessage}`,
    },
  );
}

export function* resolveBaseImage(
  command: CommandContext,
  cache: BuildCache,
  typed: string,
  allowsStandIn: boolean,
): Coroutine<BaseImage> {
  const reference = requireReference(command, typed);
  try {
    return yield* findBaseImage(command, cache, typed, reference);
  } catch (problem) {
    if (!(problem instanceof PullError)) throw problem;
    const found = classifyImage(command.process.machine, reference);
    if (found !== 'lacking' && found !== 'addon') throw toBuildError(problem, typed, reference);
    const name = fullNameOf(reference);
    const standIn = allowsStandIn ? builtInImagesOf(command).makeStandIn?.(reference) : undefined;
    if (standIn !== undefined) return storedBase(standIn, name);
    const text = `${lackingImageNote}, but the real registry may have it: "${name}"`;
    throw new BuildError(text, undefined, { isNotSimulated: true });
  }
}

function* findBaseImage(
  command: CommandContext,
  cache: BuildCache,
  typed: string,
  reference: ImageReference,
): Coroutine<BaseImage> {
  const { engine, flags, flavor, process } = command;
  const name = fullNameOf(reference);
  const stored = flags.has('pull') ? undefined : engine.images.named(typed);
  if (stored !== undefined) return storedBase(stored, name);
  if (flavor === 'podman') {
    const print = (text: string): void => void (flags.has('quiet') || process.printError(text));
    return storedBase(yield* pullImage(command, typed, print), name);
  }
  const remote = yield* resolveRemoteImage(command, reference);
  const pinned = reference.digest === undefined ? `${name}@${remote.manifestDigest}` : name;
  return {
    name: pinned,
    *fetch(output) {
      try {
        const image =
          cache.bases.get(pinned) ?? (yield* download(command, reference, remote, output));
        cache.bases.set(pinned, image);
        return image;
      } catch (problem) {
        throw problem instanceof PullError ? toBuildError(problem, typed, reference) : problem;
      }
    },
  };
}

const download = (
  command: CommandContext,
  reference: ImageReference,
  remote: RemoteImage,
  output: BuildOutput,
): Coroutine<Image> =>
  fetchImage(command, reference, remote, (digest, isDownloaded) => {
    const size = formatTransferSize(
      remote.layers.find((layer) => layer.digest === digest)?.bytes ?? 0,
    );
    if (isDownloaded) output.addStatus?.(digest, `${size} / ${size}`);
  });
