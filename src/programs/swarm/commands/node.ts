/** `node ls`, `ps`, `inspect`, `update` and `rm`. */
import { CommandError } from '../../../lib/command-error.ts';
import { type DockerCommand, forEachArgument } from '../../docker/command.ts';
import { EngineError } from '../../docker/engine/errors.ts';
import { splitPair } from '../../docker/filters.ts';
import { dockerVersion } from '../../docker/versions.ts';
import { getNode, managerOf, removeNode } from '../control-api.ts';
import { managerPort } from '../protocol.ts';
import type { Store, SwarmNode } from '../store.ts';
import {
  applyFilters,
  capitalize,
  inspectFlags,
  listFlags,
  printInspected,
  printList,
  printTasks,
  sortNaturally,
  taskListFlags,
  timeText,
} from './tables.ts';

/** Looks up a node. `self` is the manager, since no other node answers these commands. */
const nodeOrSelf = (store: Store, name: string): SwarmNode =>
  getNode(store, name === 'self' ? (store.nodes[0]?.id ?? name) : name);

const list: DockerCommand = {
  names: ['node ls', 'node list'],
  usage: '[OPTIONS]',
  summary: "Show the swarm's nodes",
  flags: listFlags,
  argumentCount: [0, 0],
  run(context) {
    const { nodes } = managerOf(context.engine).store;
    const chosen = applyFilters(
      context,
      nodes,
      {
        id: ({ id }, value) => id.startsWith(value),
        name: ({ hostname }, value) => hostname.startsWith(value),
        role: ({ role }, value) => role === value,
      },
      ['label', 'node.label', 'membership'],
    );
    const rows = sortNaturally(chosen, ({ hostname }) => hostname).map((node) => ({
      ID: node.id,
      Self: node.role === 'manager',
      Hostname: node.hostname,
      Status: capitalize(node.state),
      Availability: capitalize(node.availability),
      ManagerStatus: node.role === 'manager' ? 'Leader' : '',
      EngineVersion: dockerVersion,
    }));
    const headings = {
      ID: 'ID',
      Self: '',
      Hostname: 'HOSTNAME',
      Status: 'STATUS',
      Availability: 'AVAILABILITY',
      ManagerStatus: 'MANAGER STATUS',
      EngineVersion: 'ENGINE VERSION',
    };
    const table =
      'table {{.ID}} {{if .Self}}*{{else}} {{end}}\t{{.Hostname}}\t{{.Status}}\t{{.Availability}}\t{{.ManagerStatus}}\t{{.EngineVersion}}';
    printList(context, headings, rows, table);
  },
};

const ps: DockerCommand = {
  names: ['node ps'],
  usage: '[OPTIONS] [NODE...]',
  summary: 'Show the tasks of this node, or of the named ones',
  flags: taskListFlags,
  notSimulated: 'no-resolve',
  argumentCount: [0, Infinity],
  run(context) {
    const { store } = managerOf(context.engine);
    const names = context.args.length > 0 ? context.args : ['self'];
    const ids = new Set(names.map((name) => nodeOrSelf(store, name).id));
    const tasks = store.tasks.filter(({ nodeId }) => ids.has(nodeId));
    printTasks(context, store, tasks);
  },
};

const nodeJson = (node: SwarmNode) => ({
  ID: node.id,
  CreatedAt: timeText(node.createdAt),
  Spec: { Labels: node.labels, Role: node.role, Availability: node.availability },
  Description: {
    Hostname: node.hostname,
    Platform: { Architecture: 'x86_64', OS: 'linux' },
    Engine: { EngineVersion: dockerVersion },
  },
  Status: {
    State: node.state,
    ...(node.state === 'down' && { Message: 'heartbeat failure' }),
    Addr: node.ip,
  },
  ...(node.role === 'manager' && {
    ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: `${node.ip}:${managerPort}` },
  }),
});

function nodeText(node: SwarmNode): string {
  const labels = Object.entries(node.labels).map(([key, value]) => ` - ${key}=${value}\n`);
  const managerStatus = `Manager Status:
 Address:\t\t${node.ip}:${managerPort}
 Raft Status:\t\tReachable
 Leader:\t\tYes
`;
  return `ID:\t\t\t${node.id}
${labels.length > 0 ? `Labels:\n${labels.join('')}` : ''}Hostname:              \t${node.hostname}
Joined at:             \t${timeText(node.createdAt).replace('T', ' ').replace('Z', ' +0000 utc')}
Status:
 State:\t\t\t${capitalize(node.state)}
 Availability:         \t${capitalize(node.availability)}
 Address:\t\t${node.ip}
${node.role === 'manager' ? managerStatus : ''}Platform:
 Operating System:\tlinux
 Architecture:\t\tx86_64
Engine Version:\t\t${dockerVersion}
`;
}

const inspect: DockerCommand = {
  names: ['node inspect'],
  usage: '[OPTIONS] self|NODE [NODE...]',
  summary: 'Print all details of nodes',
  flags: inspectFlags,
  argumentCount: [1, Infinity],
  run(context) {
    const { store } = managerOf(context.engine);
    const nodes = context.args.map((name) => nodeOrSelf(store, name));
    if (context.flags.has('pretty')) context.process.print(nodes.map(nodeText).join(''));
    else printInspected(context, nodes.map(nodeJson));
  },
};

const update: DockerCommand = {
  names: ['node update'],
  usage: '[OPTIONS] NODE',
  summary: 'Update a node',
  flags: {
    'availability=string': 'active takes tasks, pause takes no new ones, and drain moves them away',
    'label-add=list': 'Set a label, as KEY=value',
    'label-rm=list': 'Delete the label with this key',
  },
  notSimulated: 'role',
  argumentCount: [1, 1],
  run({ engine, process, flags, args: [name = ''] }) {
    const manager = managerOf(engine);
    const node = getNode(manager.store, name);
    const given = flags.value('availability') ?? node.availability;
    const availability = given.toLowerCase();
    if (availability !== 'active' && availability !== 'pause' && availability !== 'drain')
      throw new EngineError(`invalid Availability: "${given}"`);
    const labels = new Map(Object.entries(node.labels));
    for (const [key, value = ''] of flags.values('label-add').map(splitPair))
      labels.set(key, value);
    for (const key of flags.values('label-rm'))
      if (!labels.delete(key)) throw new CommandError(`key ${key} doesn't exist in node's labels`);
    node.availability = availability;
    node.labels = Object.fromEntries(labels);
    manager.commit();
    process.print(`${name}\n`);
  },
};

const remove: DockerCommand = {
  names: ['node rm', 'node remove'],
  usage: '[OPTIONS] NODE [NODE...]',
  summary: "Delete nodes from the swarm's list",
  flags: { 'f,force': 'Delete the node even if it is not down' },
  argumentCount: [1, Infinity],
  run: (context) =>
    forEachArgument(context, (name) => {
      const manager = managerOf(context.engine);
      removeNode(manager, getNode(manager.store, name), context.flags.has('force'));
      context.process.print(`${name}\n`);
    }),
};

export const nodeCommands: DockerCommand[] = [list, ps, inspect, update, remove];
