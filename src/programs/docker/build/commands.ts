/** `docker build`, `podman build` and `docker builder prune`. */
import { normalizePath, take } from '../../../host/index.ts';
import { parseReference } from '../../../host/runtime/reference.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { clientError, type CommandContext, type DockerCommand } from '../command.ts';
import { NotSimulatedError } from '../engine/errors.ts';
import { humanSize } from '../format.ts';
import { podmanRegistryFlags } from '../images/connect.ts';
import { pushWithDocker } from '../images/push.ts';
import { BuildKitOutput, type ProgressMode } from './buildkit-output.ts';
import { clearBuildCache, engineHost } from './engine-host.ts';
import { isSimulatedPlatform } from './plan.ts';
import { PodmanOutput } from './podman-output.ts';
import { type BuildOptions, BuildRun } from './run-build.ts';

/** Returns the absolute path of the build context, or undefined if there is none. */
function contextOf({ process, flavor, args: [path = '.'] }: CommandContext): string | undefined {
  if (path === '-') return undefined;
  if (/^(https?:\/\/|git@|git:\/\/|github\.com\/)/.test(path))
    throw new NotSimulatedError('building from a URL', 'Build from a directory.');
  const context = process.files.follow(normalizePath(path, process.cwd));
  if (process.files.stat(context)?.type === 'directory') return context;
  throw clientError(
    flavor,
    `ERROR: unable to prepare context: path "${path}" not found`,
    `context must be a directory: "${context}"`,
  );
}

function namesOf({ engine, flavor, flags }: CommandContext): string[] {
  return flags.values('tag').map((tag) => {
    const parsed = parseReference(tag);
    if (typeof parsed !== 'string' && parsed.digest === undefined)
      return engine.images.qualify(tag);
    const reason =
      typeof parsed === 'string' ? parsed : 'refusing to create a tag with a digest reference';
    const short = reason.replace(/^.*: (repository name) \(.*\)/, '$1');
    throw clientError(flavor, `ERROR: invalid tag "${tag}": ${short}`, `tag ${tag}: ${short}`);
  });
}

/** Parses `NAME=VALUE`. A name alone takes its value from `defaults`. */
const pairsOf = (
  words: readonly string[],
  defaults: (name: string) => string | undefined,
): (readonly [string, string])[] =>
  words.flatMap((word) => {
    const [name = '', ...parts] = word.split('=');
    const value = parts.length > 0 ? parts.join('=') : defaults(name);
    return value === undefined ? [] : [[name, value] as const];
  });

function optionsOf(command: CommandContext): BuildOptions {
  const { process, flags, flavor } = command;
  const other = flags
    .values('platform')
    .flatMap((each) => each.split(','))
    .find((each) => !isSimulatedPlatform(each));
  if (other !== undefined)
    throw new NotSimulatedError(`the platform ${other}`, 'All machines are linux/amd64.');
  const network = flags.value('network') ?? 'default';
  if (flavor === 'docker' && !/^(default|host|none)$/.test(network))
    throw clientError(flavor, `ERROR: network mode "${network}" not supported by buildkit`);
  const names = namesOf(command);
  const context = contextOf(command);
  if (context === undefined && flags.has('file')) {
    const message = 'ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles';
    throw clientError(flavor, `ERROR: ${message}`, message);
  }
  const variables = new Map(Object.entries(process.env));
  return {
    context,
    file: context === undefined ? '-' : flags.value('file'),
    names,
    target: flags.value('target'),
    buildArgs: new Map(pairsOf(flags.values('build-arg'), (name) => variables.get(name))),
    labels: Object.fromEntries(pairsOf(flags.values('label'), () => '')),
    ignoresCache: flags.has('no-cache'),
  };
}

function progressModeOf({ process, flags, flavor }: CommandContext): ProgressMode {
  const given = flags.value('progress');
  if (flags.has('quiet') && !/^(auto|quiet)$/.test(given ?? 'auto'))
    throw clientError(flavor, `ERROR: progress=${given} and quiet cannot be used together`);
  const mode = flags.has('quiet') ? 'quiet' : (given ?? process.env['BUILDKIT_PROGRESS'] ?? 'auto');
  if (mode === 'plain' || mode === 'quiet' || mode === 'tty') return mode;
  if (mode === 'rawjson') throw new NotSimulatedError('--progress=rawjson');
  if (mode !== 'auto') throw clientError(flavor, `ERROR: invalid progress mode ${mode}`);
  const { tty, stderr } = process;
  return tty !== undefined && !stderr.isPipe && stderr.file === undefined ? 'tty' : 'plain';
}

function* runBuild(command: CommandContext): Coroutine<number> {
  const { process, flavor, flags } = command;
  if (flavor === 'docker' && process.env['DOCKER_BUILDKIT'] === '0')
    throw new NotSimulatedError('the legacy builder', 'Run: unset DOCKER_BUILDKIT');
  const options = optionsOf(command);
  if (flags.has('push') && options.names.length === 0)
    throw clientError(flavor, 'ERROR: tag is needed when pushing to registry');
  const output =
    flavor === 'docker'
      ? new BuildKitOutput(process, progressModeOf(command))
      : new PodmanOutput(process, flags.has('quiet'), flags.values('tag')[0]);
  const image = yield* new BuildRun(process, engineHost(command), output, options).run();
  if (typeof image === 'number') return image;
  const idFile = flags.value('iidfile');
  if (
    idFile !== undefined &&
    process.files.write(normalizePath(idFile, process.cwd), image.digest)
  ) {
    const message = `writing image ID file: open ${idFile}: no such file or directory`;
    throw clientError(flavor, `ERROR: ${message}`, message);
  }
  for (const name of flags.has('push') ? options.names : [])
    yield* pushWithDocker({ ...command, args: [name] });
  return 0;
}

const build = (only: 'docker' | 'podman'): DockerCommand => ({
  names: ['build', 'buildx build', 'image build', ...(only === 'docker' ? ['builder build'] : [])],
  only,
  usage: only === 'docker' ? '[OPTIONS] PATH | -' : '[OPTIONS] [CONTEXT]',
  summary: "Run a Dockerfile's instructions to make an image",
  flags: {
    'build-arg=list': 'Set build-time variables',
    'f,file=string': 'The Dockerfile to read (default "PATH/Dockerfile")',
    'iidfile=string': "A file that gets the new image's ID",
    'label=list': 'A label for the image, as KEY=value',
    load: 'Store the image locally, which is the default',
    'network=string': 'The network that RUN instructions use',
    'no-cache': 'Run every step again, even if it is cached',
    'platform=list': 'Set target platform for build (only linux/amd64)',
    pull: 'Always attempt to pull all referenced images',
    'q,quiet': "Print only the new image's ID",
    rm: 'Remove intermediate containers, which is the default',
    't,tag=list': "The new image's name, as NAME or NAME:TAG",
    'target=string': 'Stop after this stage of the Dockerfile',
  },
  dockerFlags: {
    push: 'Push the image to its registry afterwards',
    'progress=string': 'How to show the steps: auto, quiet, plain or tty',
  },
  podmanFlags: podmanRegistryFlags,
  notSimulated: `add-host allow annotation attest build-context builder cache-from cache-to call
    cgroup-parent check compress c,cpu-shares cpu-period cpu-quota cpuset-cpus D,debug force-rm format
    ignorefile isolation layers manifest m,memory memory-swap metadata-file no-cache-filter o,output
    provenance sbom secret security-opt shm-size squash squash-all ssh ulimit v,volume`,
  argumentCount: [only === 'docker' ? 1 : 0, 1],
  run: runBuild,
});

const prune: DockerCommand = {
  names: ['builder prune', 'buildx prune'],
  only: 'docker',
  usage: '[OPTIONS]',
  summary: 'Remove build cache',
  flags: {
    'a,all': 'Remove all build cache, which is the default here',
    'f,force': 'Do not ask first',
  },
  notSimulated: 'builder filter keep-storage max-used-space min-free-space reserved-space verbose',
  argumentCount: [0, 0],
  *run({ process, engine, flags }) {
    if (!flags.has('force')) {
      process.print(
        'WARNING! This will remove all build cache. Are you sure you want to continue? [y/N] ',
      );
      if (!/^y(es)?$/i.test(((yield* take(process.stdin)) ?? '').trim())) return;
    }
    process.print(`Total:\t${humanSize(clearBuildCache(engine), 4)}\n`);
  },
};

export const buildCommands = (): readonly DockerCommand[] => [
  build('docker'),
  build('podman'),
  prune,
];
