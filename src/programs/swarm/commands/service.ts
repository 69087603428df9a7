/** `service create`, `update`, `scale`, `rollback`, `rm`, `ls` and `ps`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import {
  type CommandContext,
  type DockerCommand,
  forEachArgument,
  toCommandError,
} from '../../docker/command.ts';
import { shortId } from '../../docker/engine/ids.ts';
import { splitPair } from '../../docker/filters.ts';
import {
  createService,
  findService,
  getService,
  managerOf,
  removeService,
  updateService,
} from '../control-api.ts';
import { tasksOf } from '../store.ts';
import { desiredCount, waitForService } from './progress.ts';
import {
  changedServiceSpec,
  createFlags,
  detachFlag,
  newServiceSpec,
  otherCreateFlags,
  otherUpdateFlags,
  quietFlag,
  updateFlags,
} from './service-options.ts';
import {
  applyFilters,
  listFlags,
  printList,
  printTasks,
  sortNaturally,
  taskListFlags,
} from './tables.ts';

const create: DockerCommand = {
  names: ['service create'],
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  summary: 'Keep containers of an image running in the swarm',
  flags: createFlags,
  notSimulated: otherCreateFlags,
  argumentCount: [1, Infinity],
  endsFlagsAtArgument: true,
  completes: 'images',
  *run(context) {
    const { engine, process } = context;
    managerOf(engine);
    const { id } = createService(engine, yield* newServiceSpec(context));
    process.print(`${id}\n`);
    yield* waitForService(context, id);
  },
};

function* changeService(context: CommandContext, isRollback: boolean): Coroutine {
  const { engine, process } = context;
  const [name = ''] = context.args;
  const { id, spec } = getService(managerOf(engine).store, name);
  updateService(engine, id, isRollback ? 'previous' : yield* changedServiceSpec(context, spec));
  process.print(`${name}\n`);
  yield* waitForService(context, id);
}

const update = (): DockerCommand => ({
  names: ['service update'],
  usage: '[OPTIONS] SERVICE',
  summary: 'Update a service',
  flags: updateFlags,
  notSimulated: otherUpdateFlags(),
  argumentCount: [1, 1],
  run(context) {
    const { flags } = context;
    const given = Object.keys(updateFlags)
      .map((key) => key.replaceAll(/^\w,|=.*/g, ''))
      .filter((name) => flags.has(name) && name !== 'detach' && name !== 'quiet');
    if (flags.has('rollback') && given.length > 1)
      throw new CommandError('other flags may not be combined with --rollback');
    return changeService(context, flags.has('rollback'));
  },
});

const rollback: DockerCommand = {
  names: ['service rollback'],
  usage: '[OPTIONS] SERVICE',
  summary: "Undo a service's last update",
  flags: { ...detachFlag, ...quietFlag },
  argumentCount: [1, 1],
  run: (context) => changeService(context, true),
};

/** Scales one service. Returns its id. */
function scaleService({ engine, process }: CommandContext, name: string, count: string): string {
  if (!/^\d{1,19}$/.test(count))
    throw new CommandError(
      `invalid replicas value ${count}: strconv.ParseUint: parsing "${count}": invalid syntax`,
    );
  const { id, spec } = getService(managerOf(engine).store, name);
  if (spec.mode === 'global')
    throw new CommandError('scale can only be used with replicated or replicated-job mode');
  updateService(engine, id, { ...spec, replicas: Number(count) });
  process.print(`${name} scaled to ${Number(count)}\n`);
  return id;
}

const scale: DockerCommand = {
  names: ['service scale'],
  usage: 'SERVICE=REPLICAS [SERVICE=REPLICAS...]',
  summary: 'Set how many tasks services run',
  flags: detachFlag,
  argumentCount: [1, Infinity],
  *run(context) {
    const { args, path } = context;
    const invalid = args.find((text) => !/^[^=]+=./.test(text));
    if (invalid !== undefined)
      throw new CommandError(
        `invalid scale specifier '${invalid}'.\nSee '${path} --help'.\n\nUsage:  ${path} ${this.usage}\n\n${this.summary}`,
      );
    const ids: string[] = [];
    const code = yield* forEachArgument(context, (text) => {
      const [name, count = ''] = splitPair(text);
      try {
        ids.push(scaleService(context, name, count));
      } catch (error) {
        throw new CommandError(`${name}: ${toCommandError('docker', error).message}`);
      }
    });
    for (const id of ids) yield* waitForService(context, id);
    return code;
  },
};

const remove: DockerCommand = {
  names: ['service rm', 'service remove'],
  usage: 'SERVICE [SERVICE...]',
  summary: 'Delete services and their tasks',
  argumentCount: [1, Infinity],
  run: (context) =>
    forEachArgument(context, (name) => {
      const manager = managerOf(context.engine);
      removeService(manager, getService(manager.store, name));
      context.process.print(`${name}\n`);
    }),
};

const list: DockerCommand = {
  names: ['service ls', 'service list'],
  usage: '[OPTIONS]',
  summary: 'List services',
  flags: listFlags,
  argumentCount: [0, 0],
  run(context) {
    const { store } = managerOf(context.engine);
    const chosen = applyFilters(
      context,
      store.services,
      {
        id: ({ id }, value) => id.startsWith(value),
        name: ({ spec }, value) => spec.name.startsWith(value),
        mode: ({ spec }, value) => spec.mode === value,
      },
      ['label'],
    );
    const rows = sortNaturally(chosen, ({ spec }) => spec.name).map((service) => {
      const { name, mode, template } = service.spec;
      // As in the real list, a task on a node that is down counts until that node reports again.
      const running = tasksOf(store, service).filter(({ state }) => state === 'running');
      const ports = template.ports.toSorted((a, b) => a.published - b.published);
      return {
        ID: shortId(service.id),
        Name: name,
        Mode: mode,
        Replicas: `${running.length}/${desiredCount(store, service)}`,
        Image: template.image,
        Ports: ports.map(({ published, target }) => `*:${published}->${target}/tcp`).join(', '),
      };
    });
    const headings = {
      ID: 'ID',
      Name: 'NAME',
      Mode: 'MODE',
      Replicas: 'REPLICAS',
      Image: 'IMAGE',
      Ports: 'PORTS',
    };
    printList(context, headings, rows);
  },
};

const ps: DockerCommand = {
  names: ['service ps'],
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  summary: 'Show where the tasks of services run',
  flags: taskListFlags,
  notSimulated: 'no-resolve',
  argumentCount: [1, Infinity],
  run(context) {
    const { store } = managerOf(context.engine);
    const tasks = context.args.flatMap((name) => {
      const service = findService(store, name);
      if (service === undefined) throw new CommandError(`no such service: ${name}`);
      return tasksOf(store, service);
    });
    printTasks(context, store, [...new Set(tasks)]);
  },
};

export const serviceCommands = (): DockerCommand[] => [
  create,
  update(),
  rollback,
  scale,
  remove,
  list,
  ps,
];
