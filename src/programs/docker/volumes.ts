/** The `volume` commands. */
import { formatTime } from '../../kernel/calendar.ts';
import type { JsonObject } from '../../lib/json.ts';
import {
  clientError,
  type CommandContext,
  type DockerCommand,
  forEachArgument,
} from './command.ts';
import { EngineError, NotSimulatedError } from './engine/errors.ts';
import type { Volume } from './engine/volumes.ts';
import {
  confirm,
  deletedText,
  filterOf,
  labelsOf,
  labelsText,
  matchesName,
  pruneFlags,
} from './filters.ts';
import { formatList, humanSize, tableOf, listFormatFlag } from './format.ts';

export const describeVolume = ({
  name,
  path,
  labels,
  createdAt,
  isAnonymous,
}: Volume): JsonObject => ({
  CreatedAt: formatTime(createdAt),
  Driver: 'local',
  Labels: isAnonymous
    ? { 'com.docker.volume.anonymous': '', ...labels }
    : labelsText(labels) === ''
      ? null
      : labels,
  Mountpoint: path,
  Name: name,
  Options: null,
  Scope: 'local',
});

const create: DockerCommand = {
  names: ['volume create'],
  usage: '[OPTIONS] [VOLUME]',
  summary: 'Create a volume',
  flags: {
    'd,driver=string': 'The type of storage (only "local")',
    'label=list': 'A label for the volume, as KEY=value',
  },
  dockerFlags: { 'name=string': 'Specify volume name' },
  notSimulated: `availability group limit-bytes o,opt required-bytes scope secret sharing
    topology-preferred topology-required type ignore`,
  argumentCount: [0, 1],
  run(context) {
    const { engine, flags, flavor, process, args } = context;
    const [name = flags.value('name') ?? ''] = args;
    const driver = flags.value('driver') ?? 'local';
    if (driver !== 'local') throw new NotSimulatedError(`the volume driver ${driver}`);
    if (flavor === 'podman' && engine.volumes.byName.has(name))
      throw clientError(flavor, `volume with name ${name} already exists: volume already exists`);
    process.print(`${engine.volumes.ensure(name, labelsOf(context)).name}\n`);
  },
};

const list: DockerCommand = {
  names: ['volume ls', 'volume list'],
  usage: '[OPTIONS]',
  summary: 'List volumes',
  flags: {
    'f,filter=filter': 'Show only what matches, such as dangling=true',
    ...listFormatFlag,
    'q,quiet': 'Print only names',
  },
  notSimulated: 'cluster n,noheading',
  argumentCount: [0, 0],
  run(context) {
    const { engine, flags, flavor, process } = context;
    const passes = filterOf<Volume>(
      context,
      {
        name: ({ name }, value) => matchesName(value, name),
        driver: (_, value) => value === 'local',
        dangling: ({ name }, value) =>
          (engine.usersOf(name).length === 0) === /^(true|1)$/.test(value),
      },
      'opt scope until',
    );
    const rows = [...engine.volumes.byName.values()]
      .filter(passes)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, path, labels }) => {
        return {
          Driver: 'local',
          Name: name,
          Mountpoint: path,
          Labels: labelsText(labels),
          Scope: 'local',
        };
      });
    const headings = {
      Driver: 'DRIVER',
      Name: 'VOLUME NAME',
      Mountpoint: 'MOUNTPOINT',
      Labels: 'LABELS',
      Scope: 'SCOPE',
    };
    const format = flags.has('quiet')
      ? '{{.Name}}'
      : (flags.value('format') ?? tableOf('Driver Name'));
    process.print(formatList(flavor, format, headings, rows));
  },
};

const remove: DockerCommand = {
  names: ['volume rm', 'volume remove'],
  usage: '[OPTIONS] VOLUME [VOLUME...]',
  summary: 'Delete volumes and their data',
  flags: { 'f,force': 'Succeed even if it is missing' },
  podmanFlags: { 'a,all': 'Remove all volumes' },
  argumentCount: [1, Infinity],
  completes: 'volumes',
  run(context) {
    const { engine, flags, flavor, process } = context;
    const args = flags.has('all') ? [...engine.volumes.byName.keys()] : context.args;
    return forEachArgument({ ...context, args }, (name) => {
      // Podman's --force removes the containers too. Docker's only ignores a missing volume.
      if (flavor === 'podman' && flags.has('force'))
        for (const container of engine.usersOf(name)) engine.remove(container, false);
      const users = engine
        .usersOf(name)
        .map(({ id }) => id)
        .join(', ');
      if (users !== '') {
        throw new EngineError(
          `remove ${name}: volume is in use - [${users}]`,
          `volume ${name} is being used by the following container(s): ${users}: volume is being used`,
        );
      }
      if (!flags.has('force') || engine.volumes.byName.has(name))
        engine.volumes.remove(engine.volumes.get(name));
      process.print(`${name}\n`);
    });
  },
};

/** Removes the unused volumes that pass the filters. Returns their names and their size. */
export function pruneVolumes(
  context: CommandContext,
  includesNamed: boolean,
): { names: string[]; bytes: number } {
  const { engine } = context;
  const unused = [...engine.volumes.byName.values()]
    .filter(filterOf<Volume>(context, {}, 'until label! all'))
    .filter(
      ({ name, isAnonymous }) =>
        (isAnonymous || includesNamed) && engine.usersOf(name).length === 0,
    );
  const bytes = unused.reduce((sum, volume) => sum + engine.volumes.remove(volume), 0);
  return { names: unused.map(({ name }) => name), bytes };
}

const prune: DockerCommand = {
  names: ['volume prune'],
  usage: '[OPTIONS]',
  summary: 'Delete the volumes that no container uses',
  flags: pruneFlags,
  dockerFlags: { 'a,all': 'Include volumes that have a name' },
  argumentCount: [0, 0],
  *run(context) {
    const { flags, flavor, process } = context;
    const isAll = flavor === 'podman' || flags.has('all');
    const warning = `This will remove ${isAll ? 'all' : 'anonymous'} local volumes not used by at least one container.`;
    if (!(yield* confirm(context, warning))) return;
    const { names, bytes } = pruneVolumes(context, isAll);
    const total = flavor === 'docker' ? `Total reclaimed space: ${humanSize(bytes, 4)}\n` : '';
    process.print(deletedText(context, 'Volumes', names) + total);
  },
};

export const volumeCommands: readonly DockerCommand[] = [create, list, remove, prune];
