/** `start`, `attach`, `stop`, `restart`, `kill`, `rm`, `rename`, `wait` and `container prune`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import {
  clientError,
  type CommandContext,
  type DockerCommand,
  forEachArgument,
  toCommandError,
} from '../command.ts';
import type { EngineContainer } from '../engine/container.ts';
import { EngineError } from '../engine/errors.ts';
import { confirm, deletedText, filterOf, pruneFlags } from '../filters.ts';
import { humanSize } from '../format.ts';
import { attachTo, checkTerminal } from './attach.ts';
import { signalOf, timeoutOf } from './options.ts';

/** The fields of a command that takes containers. Podman also takes `--all` in their place. */
const onContainers = (name: string, summary: string) =>
  ({
    names: [`container ${name}`, name],
    usage: '[OPTIONS] CONTAINER [CONTAINER...]',
    summary,
    podmanFlags: { 'a,all': 'Use all containers' },
    argumentCount: [1, Infinity],
    completes: 'containers',
  }) as const;

/** Runs an action on each named container, and prints the name afterwards. */
function forEachContainer(
  context: CommandContext,
  action: (container: EngineContainer, name: string) => Coroutine,
  isAmongAll = (_: EngineContainer) => true,
): Coroutine<number> {
  const { engine, process, flags } = context;
  const all = [...engine.containers.values()].filter(isAmongAll).map(({ id }) => id);
  return forEachArgument(
    { ...context, args: flags.has('all') ? all : context.args },
    function* (name) {
      yield* action(engine.get(name), name);
      process.print(`${name}\n`);
    },
  );
}

/** Stops a container. Podman says when it has to kill it. */
function* stopContainer(context: CommandContext, container: EngineContainer): Coroutine {
  const { engine, flags, flavor, process } = context;
  const seconds = flags.value('timeout') ?? flags.value('time');
  const [wasRunning, startedAt] = [container.run !== undefined, process.site.now];
  yield* engine.stop(container, seconds === undefined ? undefined : timeoutOf(seconds));
  const waited = Math.round((process.site.now - startedAt) / 1000);
  if (flavor === 'docker' || !wasRunning || container.exitCode !== 137 || waited === 0) return;
  const signal = container.spec.stopSignal ?? container.image.stopSignal;
  process.printError(
    `WARN[${String(waited).padStart(4, '0')}] StopSignal ${signal} failed to stop container ${container.name} in ${waited} seconds, resorting to SIGKILL\n`,
  );
}

const timeoutHelp = 'How many seconds the container gets to stop before SIGKILL';
const stopping = {
  dockerFlags: { 't,timeout=int': timeoutHelp, 'time=int': 'The former name of --timeout' },
  podmanFlags: { 'a,all': 'Use all containers', 't,time=int': timeoutHelp },
  notSimulated: 's,signal l,latest f,filter i,ignore cidfile running',
};

const start: DockerCommand = {
  ...onContainers('start', 'Start containers that are not running'),
  flags: {
    'a,attach': "Show the container's output, and pass Ctrl+C to it",
    'i,interactive': "Attach container's STDIN",
  },
  podmanFlags: { all: 'Use all containers' },
  notSimulated: 'checkpoint checkpoint-dir detach-keys l,latest f,filter sig-proxy',
  *run(context) {
    const { flags, engine, args, flavor, process } = context;
    if (flags.has('attach') || flags.has('interactive')) {
      if (args.length !== 1)
        throw clientError(flavor, 'you cannot start and attach multiple containers at once');
      const container = engine.get(args[0] ?? '');
      checkTerminal(context, flags.has('interactive') && container.spec.hasTty === true);
      return yield* attachTo(context, container, flags.has('interactive'));
    }
    const code = yield* forEachContainer(context, (container) => engine.start(container));
    const failed = args.filter(
      (name) => engine.find(name)?.error !== undefined || !engine.find(name),
    );
    if (code !== 0 && flavor === 'docker')
      process.printError(`Error: failed to start containers: ${failed.join(', ')}\n`);
    return code;
  },
};

const attach: DockerCommand = {
  names: ['container attach', 'attach'],
  usage: '[OPTIONS] CONTAINER',
  summary: "Connect your terminal to a container's main process",
  flags: { 'no-stdin': 'Send no input to the container' },
  notSimulated: 'detach-keys sig-proxy l,latest',
  argumentCount: [1, 1],
  completes: 'containers',
  *run(context) {
    const { engine, args, flags, flavor } = context;
    const container = engine.get(args[0] ?? '');
    if (container.status !== 'running') {
      const state =
        container.status === 'restarting'
          ? 'restarting container, wait until it is running'
          : 'stopped container, start it first';
      throw clientError(
        flavor,
        `You cannot attach to a ${state}`,
        'you can only attach to running containers',
      );
    }
    checkTerminal(context, !flags.has('no-stdin') && container.spec.hasTty === true);
    // A shell that is waiting shows its prompt again.
    if (container.tty.isAtPrompt && !flags.has('no-stdin')) container.run?.stdin.push('\n');
    return yield* attachTo(context, container, !flags.has('no-stdin'));
  },
};

const stop: DockerCommand = {
  ...onContainers('stop', 'Ask containers to stop, and kill them if they do not'),
  ...stopping,
  run(context) {
    const { engine, args, flags } = context;
    const seconds = flags.value('timeout') ?? flags.value('time');
    // With --rm, a container is gone as soon as it stops.
    const known = new Map(args.map((name) => [name, engine.find(name)]));
    // Docker stops all the containers at the same time.
    for (const container of context.flavor === 'docker'
      ? args.flatMap((name) => engine.find(name) ?? [])
      : [])
      engine.requestStop(container, seconds === undefined ? undefined : timeoutOf(seconds));
    if (context.flavor === 'podman')
      return forEachContainer(context, (one) => stopContainer(context, one));
    return forEachArgument(context, function* (name) {
      const container = known.get(name) ?? engine.get(name);
      yield* container.until(() => !container.isActive || !container.isStoppedByUser);
      context.process.print(`${name}\n`);
    });
  },
};

const restart: DockerCommand = {
  ...onContainers('restart', 'Stop containers and start them again'),
  ...stopping,
  run: (context) =>
    forEachContainer(context, function* (container, name) {
      container.isKept = true;
      try {
        yield* stopContainer(context, container);
      } finally {
        container.isKept = false;
      }
      try {
        yield* context.engine.start(container);
      } catch (error) {
        if (!(error instanceof EngineError)) throw error;
        throw new EngineError(
          `Cannot restart container ${name}: ${error.message}`,
          error.podmanMessage,
        );
      }
    }),
};

const kill: DockerCommand = {
  ...onContainers('kill', 'End containers at once, or send them a signal'),
  flags: { 's,signal=string': 'Which signal to send' },
  notSimulated: 'l,latest cidfile',
  run(context) {
    const signal = signalOf(context.flags.value('signal') ?? 'KILL');
    return forEachContainer(
      context,
      function* (container, name) {
        const { id, status } = container;
        if (!container.isActive) {
          throw new EngineError(
            `cannot kill container: ${name}: container ${id} is not running`,
            `can only kill running containers. ${id} is in state ${status}: container state improper`,
          );
        }
        context.engine.kill(container, signal);
        if (signal === 'SIGKILL') yield* container.until(() => !container.isActive);
      },
      ({ isActive }) => isActive,
    );
  },
};

const rm: DockerCommand = {
  ...onContainers('rm', 'Delete containers'),
  names: ['container rm', 'container remove', 'rm'],
  flags: {
    'f,force': 'Kill the container first if it is running',
    'v,volumes': 'Also delete its volumes that have no name',
  },
  podmanFlags: stopping.podmanFlags,
  notSimulated: 'l,link latest depend filter i,ignore cidfile',
  *run(context) {
    const { engine, flags, flavor, process } = context;
    const isForced = flags.has('force');
    const args = context.args.filter((name) => engine.find(name) !== undefined);
    let code = yield* forEachContainer({ ...context, args }, function* (container, name) {
      const { isActive, id, status } = container;
      if (isActive && !isForced) {
        throw flavor === 'docker'
          ? new EngineError(
              `cannot remove container "${name}": container is ${status}: stop the container before removing or force remove`,
            )
          : new CommandError(
              `Error: cannot remove container ${id} as it is running - running or paused containers cannot be removed without force: container state improper`,
              2,
            );
      }
      if (flavor === 'podman') yield* stopContainer(context, container);
      engine.remove(container, flags.has('volumes'));
    });
    for (const name of context.args.filter((one) => !args.includes(one))) {
      const error = new EngineError(
        `No such container: ${name}`,
        `no container with ID or name "${name}" found: no such container`,
      );
      if (!isForced || flavor === 'docker')
        process.printError(`${toCommandError(flavor, error).message}\n`);
      if (!isForced) code ||= 1;
    }
    return code;
  },
};

const rename: DockerCommand = {
  names: ['container rename', 'rename'],
  usage: 'CONTAINER NEW_NAME',
  summary: 'Rename a container',
  argumentCount: [2, 2],
  completes: 'containers',
  run: ({ engine, args: [old = '', name = ''] }) => engine.rename(engine.get(old), name),
};

const wait: DockerCommand = {
  ...onContainers('wait', 'Wait for containers to end, and show each exit code'),
  usage: 'CONTAINER [CONTAINER...]',
  podmanFlags: {},
  notSimulated: 'condition ignore i,interval l,latest',
  run: (context) =>
    forEachArgument(context, function* (name) {
      const container = context.engine.get(name);
      const { endedRuns } = container;
      yield* container.until(() => !container.isActive || container.endedRuns > endedRuns);
      context.process.print(`${container.exitCode}\n`);
    }),
};

/** Removes the stopped containers that pass the filters. Returns their ids and their size. */
export function pruneContainers(context: CommandContext): { ids: string[]; bytes: number } {
  const { engine } = context;
  const passes = filterOf<EngineContainer>(context, {}, 'until label!');
  const stopped = [...engine.containers.values()].filter((one) => !one.isActive && passes(one));
  for (const container of stopped) engine.remove(container, false);
  const bytes = stopped.reduce((sum, { root }) => sum + root.writtenBytes(), 0);
  return { ids: stopped.map(({ id }) => id).toReversed(), bytes };
}

const prune: DockerCommand = {
  names: ['container prune'],
  usage: '[OPTIONS]',
  summary: 'Delete every container that is not running',
  flags: pruneFlags,
  argumentCount: [0, 0],
  *run(context) {
    if (!(yield* confirm(context, 'This will remove all stopped containers.'))) return;
    const { ids, bytes } = pruneContainers(context);
    const total =
      context.flavor === 'docker' ? `Total reclaimed space: ${humanSize(bytes, 4)}\n` : '';
    context.process.print(deletedText(context, 'Containers', ids) + total);
  },
};

export const lifecycleCommands: readonly DockerCommand[] = [
  start,
  attach,
  stop,
  restart,
  kill,
  rm,
  rename,
  wait,
  prune,
];
