/** Connects a build to the engine: its image store, its build cache and its containers. */
import { blobDigestOf } from '../../../host/runtime/layer.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { CommandContext } from '../command.ts';
import type { Engine } from '../engine/engine.ts';
import { runTemporaryContainer } from '../engine/temporary-container.ts';
import { resolveBaseImage } from './base-images.ts';
import type { BuildCache, BuildHost, RunRequest, RunResult } from './build-session.ts';

const caches = new WeakMap<Engine, BuildCache>();

function cacheOf(engine: Engine): BuildCache {
  const cache = caches.get(engine) ?? {
    steps: new Map(),
    limits: new WeakMap(),
    bases: new Map(),
    sources: new Map(),
  };
  caches.set(engine, cache);
  return cache;
}

const mountsDirectoryOf = ({ dataRoot }: Engine): string => `${dataRoot}/buildkit/mounts`;

/** Empties an engine's build cache. Returns the size of its layers and cache directories. */
export function clearBuildCache(engine: Engine): number {
  const { files } = engine.machine;
  const steps = [...cacheOf(engine).steps.values()];
  const mounted = files.writtenBytes(mountsDirectoryOf(engine));
  files.remove(mountsDirectoryOf(engine));
  caches.delete(engine);
  return steps.reduce((sum, { layer }) => sum + (layer?.sizeBytes ?? 0), mounted);
}

function* run({ engine, flags }: CommandContext, request: RunRequest): Coroutine<RunResult> {
  const { image, args: command, env, log } = request;
  const network = flags.value('network');
  const { exitCode, problem, root } = yield* runTemporaryContainer(engine, image, {
    command,
    env,
    network: network === 'default' ? undefined : network,
    hostname: engine.flavor === 'docker' ? 'buildkitsandbox' : undefined,
    mounts: request.mounts.map(({ id, target }) => ({
      type: 'bind',
      source: `${mountsDirectoryOf(engine)}/${blobDigestOf(id).slice(-25)}`,
      target,
      isReadOnly: false,
      createsSource: true,
    })),
    output: (stream, text) => log(text, stream === 'stderr'),
  });
  if (problem === undefined) return { exitCode, files: root };
  log(`runc run failed: unable to start container process: ${problem}\n`, true);
  return { exitCode: 1, files: root };
}

export const engineHost = (command: CommandContext): BuildHost => ({
  isPodman: command.flavor === 'podman',
  cache: cacheOf(command.engine),
  resolve: (name, allowsStandIn) =>
    resolveBaseImage(command, cacheOf(command.engine), name, allowsStandIn),
  run: (request) => run(command, request),
  store: (image, names) => void command.engine.images.add(image, names),
});
