/** `run` and `create`. */
import { fullNameOf, parseReference } from '../../../host/runtime/reference.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import {
  clientError,
  type CommandContext,
  type DockerCommand,
  toCommandError,
} from '../command.ts';
import type { EngineContainer } from '../engine/container.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import { familiarName, type StoredImage } from '../engine/image-store.ts';
import { pullForContainer } from '../images/pull.ts';
import { attachTo, checkTerminal } from './attach.ts';
import { containerFlags, otherContainerFlags, specOf } from './options.ts';
import { mountSourceNote } from '../../../host/notes/unsimulated-files.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { configOf } from '../../../host/runtime/built-image.ts';

/** Returns the image from the engine's store, after pulling it if `--pull` asks for that. */
function* obtainImage(context: CommandContext, name: string): Coroutine<StoredImage> {
  const { engine, flags, flavor, process } = context;
  const policy = flags.value('pull') || 'missing';
  if (!/^(always|missing|never)$/.test(policy) && !(policy === 'newer' && flavor === 'podman')) {
    throw clientError(
      flavor,
      `invalid pull option: '${policy}': must be one of "always", "missing" or "never"`,
      `unsupported pull policy "${policy}"`,
    );
  }
  const local = engine.images.find(name);
  if (local !== undefined && (policy === 'missing' || policy === 'never')) return local;
  const reference = parseReference(name);
  if (typeof reference === 'string')
    throw clientError(flavor, reference, `parsing reference "${name}": ${reference}`);
  if (policy === 'never') return engine.images.get(name);
  if (flavor === 'docker' && policy === 'missing' && !flags.has('quiet'))
    process.printError(`Unable to find image '${familiarName(fullNameOf(reference))}' locally\n`);
  return yield* pullForContainer(context, name);
}

function* createContainer(context: CommandContext): Coroutine<EngineContainer> {
  const { engine, args, flags, flavor } = context;
  const [name = ''] = args;
  const spec = specOf(context);
  const { image, names } = yield* obtainImage(context, name);
  const fullName = engine.images.resolveName(name) ?? [...names][0] ?? name;
  if (flags.has('replace')) {
    if (spec.name === undefined)
      throw clientError(flavor, 'cannot replace container without --name being set');
    const old = [...engine.containers.values()].find((other) => other.name === spec.name);
    if (old !== undefined) engine.remove(old, false);
  }
  for (const { type, source } of spec.mounts ?? []) {
    const note = type === 'bind' ? mountSourceNote(engine.machine.files, source) : undefined;
    if (note !== undefined) context.process.printError(`${note}\n`);
  }
  const check = configOf(image).other?.['Healthcheck'] as { Test?: string[] } | undefined;
  if (check?.Test?.[0]?.startsWith('CMD')) showNote(context.process, 'healthCheck');
  const imageName = flavor === 'docker' ? name : fullName;
  return engine.create(engine.images.named(name) ?? image, { ...spec, imageName });
}

/** Returns an error as `docker run` prints it. Exit codes up to 124 belong to the container. */
function runError(error: unknown): CommandError {
  const { message } = toCommandError('docker', error);
  if (error instanceof NotSimulatedError) return new CommandError(message, 125);
  const code = (error instanceof EngineError ? error.exitCode : undefined) ?? 125;
  return new CommandError(
    `docker: ${message}\n\nRun 'docker run --help' for more information`,
    code,
  );
}

const shared = {
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  podmanFlags: {
    replace: 'If a container with the same name exists, replace it',
    'tls-verify': 'Require HTTPS and verify certificates when contacting registries',
  },
  notSimulated: otherContainerFlags,
  argumentCount: [1, Infinity],
  endsFlagsAtArgument: true,
  completes: 'images',
} as const;

const run: DockerCommand = {
  ...shared,
  names: ['container run', 'run'],
  summary: 'Start an image as a new container',
  flags: { ...containerFlags, 'd,detach': "Print the container's ID, and leave it running" },
  withoutEngine(_, error) {
    throw runError(error);
  },
  *run(context) {
    const { flags, flavor, process, engine } = context;
    const isAttached = !flags.has('detach');
    checkTerminal(context, isAttached && flags.has('interactive') && flags.has('tty'));
    try {
      const container = yield* createContainer(context);
      if (isAttached) return yield* attachTo(context, container, flags.has('interactive'));
      // Docker prints the id even if the start then fails.
      if (flavor === 'docker') process.print(`${container.id}\n`);
      yield* engine.start(container);
      if (flavor === 'podman') process.print(`${container.id}\n`);
      return 0;
    } catch (error) {
      if (flavor === 'docker') throw runError(error);
      if (!(error instanceof EngineError)) throw error;
      const isPort = error.podmanMessage.startsWith('rootlessport');
      throw new CommandError(
        `Error: ${error.podmanMessage}`,
        error.exitCode ?? (isPort ? 126 : 125),
      );
    }
  },
};

const create: DockerCommand = {
  ...shared,
  names: ['container create', 'create'],
  summary: 'Prepare a container without starting it',
  flags: containerFlags,
  *run(context) {
    const { id } = yield* createContainer(context);
    context.process.print(`${id}\n`);
  },
};

export const runCommands: readonly DockerCommand[] = [run, create];
