/** The `network` commands. */
import { gatewayOf, macFor } from '../../host/net/bridge.ts';
import { nanoTime } from '../../host/runtime/logs.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type CommandContext, type DockerCommand, forEachArgument } from './command.ts';
import type { EngineContainer } from './engine/container.ts';
import type { Engine } from './engine/engine.ts';
import { EngineError, NotSimulatedError } from './engine/errors.ts';
import { shortId } from './engine/ids.ts';
import type { Network } from './engine/networks.ts';
import { networkOf } from './engine/start.ts';
import {
  confirm,
  deletedText,
  filterOf,
  labelsOf,
  labelsText,
  matchesName,
  pruneFlags,
} from './filters.ts';
import { formatList, tableOf, listFormatFlag } from './format.ts';

/** Returns the containers that keep a network from being removed. For Podman, stopped ones do too. */
const membersOf = (engine: Engine, network: Network): EngineContainer[] =>
  [...engine.containers.values()].filter(
    (one) => (one.isActive || engine.flavor === 'podman') && networkOf(engine, one) === network,
  );

export function describeNetwork(engine: Engine, network: Network): JsonObject {
  const { name, id, driver, subnet, isInternal, labels, bridge } = network;
  const created = nanoTime(network.createdAt);
  if (engine.flavor === 'podman') {
    const subnets = subnet === '' ? [] : [{ subnet, gateway: gatewayOf(subnet) }];
    const flags = { ipv6_enabled: false, internal: isInternal, dns_enabled: !network.isPredefined };
    return { name, id, driver, network_interface: bridge, created, subnets, ...flags, labels };
  }
  const members = membersOf(engine, network).map(
    ({ id: key, name: own, ip }): [string, JsonObject] => [
      key,
      {
        Name: own,
        MacAddress: ip === undefined ? '' : macFor(ip),
        IPv4Address: ip === undefined ? '' : subnet.replace(/^[^/]+/, ip),
        IPv6Address: '',
      },
    ],
  );
  return {
    Name: name,
    Id: id,
    Created: created,
    Scope: 'local',
    Driver: driver,
    EnableIPv4: true,
    EnableIPv6: false,
    IPAM: {
      Driver: 'default',
      Config: subnet === '' ? null : [{ Subnet: subnet, Gateway: gatewayOf(subnet) }],
    },
    Internal: isInternal,
    Containers: Object.fromEntries(members),
    Options:
      network === engine.networks.standard ? { 'com.docker.network.bridge.name': bridge } : {},
    Labels: labels,
  };
}

const create: DockerCommand = {
  names: ['network create'],
  usage: '[OPTIONS] NETWORK',
  summary: 'Create a network',
  flags: {
    'd,driver=string': 'The type of network (only "bridge")',
    internal: 'Allow no traffic into or out of the network',
    'label=list': 'A label for the network, as KEY=value',
    'subnet=strings': "The network's addresses, such as 172.20.0.0/16",
  },
  notSimulated: `attachable aux-address config-from config-only gateway ingress ip-range ipam-driver
    ipam-opt ipv4 ipv6 o,opt scope disable-dns dns ignore interface-name route`,
  argumentCount: [1, 1],
  run(context) {
    const {
      engine,
      flags,
      flavor,
      process,
      args: [name = ''],
    } = context;
    const driver = flags.value('driver') ?? 'bridge';
    if (driver !== 'bridge') throw new NotSimulatedError(`the network driver ${driver}`);
    const [subnet, second] = flags.values('subnet');
    if (second !== undefined) throw new NotSimulatedError('a network with several subnets');
    if (name.trim() === '' || name === 'default') throw new EngineError(`invalid name: ${name}`);
    const { id } = engine.networks.create(name, {
      subnet,
      isInternal: flags.has('internal'),
      labels: labelsOf(context),
    });
    process.print(`${flavor === 'docker' ? id : name}\n`);
  },
};

const list: DockerCommand = {
  names: ['network ls', 'network list'],
  usage: '[OPTIONS]',
  summary: 'List networks',
  flags: {
    'f,filter=filter': 'Show only what matches, such as driver=bridge',
    ...listFormatFlag,
    'no-trunc': 'Print values in full',
    'q,quiet': 'Print only IDs',
  },
  notSimulated: 'n,noheading',
  argumentCount: [0, 0],
  run(context) {
    const { engine, flags, flavor, process } = context;
    const isDocker = flavor === 'docker';
    const passes = filterOf<Network>(
      context,
      {
        name: ({ name }, value) => matchesName(value, name),
        id: ({ id }, value) => id.startsWith(value),
        driver: ({ driver }, value) => driver === value,
        type: ({ isPredefined }, value) => value === (isPredefined ? 'builtin' : 'custom'),
      },
      'dangling scope until',
    );
    const rows = [...engine.networks.byName.values()]
      .filter((one) => (isDocker || one.driver === 'bridge') && passes(one))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ id, name, driver, labels }) => {
        const shown = flags.has('no-trunc') ? id : shortId(id);
        return {
          ID: shown,
          Name: name,
          Driver: driver,
          Scope: 'local',
          Labels: labelsText(labels),
        };
      });
    const headings = {
      ID: 'NETWORK ID',
      Name: 'NAME',
      Driver: 'DRIVER',
      Scope: 'SCOPE',
      Labels: 'LABELS',
    };
    const table =
      flags.value('format') ?? tableOf(isDocker ? 'ID Name Driver Scope' : 'ID Name Driver');
    const format = flags.has('quiet') ? `{{.${isDocker ? 'ID' : 'Name'}}}` : table;
    process.print(formatList(flavor, format, headings, rows));
  },
};

const remove: DockerCommand = {
  names: ['network rm', 'network remove'],
  usage: '[OPTIONS] NETWORK [NETWORK...]',
  summary: 'Delete networks',
  dockerFlags: { 'f,force': 'Succeed even if it is missing' },
  podmanFlags: { 'f,force': 'Remove any containers using the network' },
  argumentCount: [1, Infinity],
  completes: 'networks',
  run: (context) =>
    forEachArgument(context, (typed) => {
      const { engine, flags, flavor, process } = context;
      if (flags.has('force') && engine.networks.find(typed) === undefined) return;
      const network = engine.networks.get(typed);
      const { name, id, isPredefined } = network;
      if (isPredefined)
        throw new EngineError(
          `${name} is a pre-defined network and cannot be removed`,
          `default network ${name} cannot be removed`,
        );
      if (flavor === 'podman' && flags.has('force'))
        for (const container of membersOf(engine, network)) engine.remove(container, false);
      if (membersOf(engine, network).length > 0) {
        throw new EngineError(
          `error while removing network: network ${name} id ${id} has active endpoints`,
          `"${name}" has associated containers with it. Use -f to forcibly delete containers and pods: network is being used`,
        );
      }
      engine.networks.remove(network);
      process.print(`${typed}\n`);
    }),
};

/** Removes the unused networks that pass the filters. Returns their names. */
export function pruneNetworks(context: CommandContext): string[] {
  const { engine } = context;
  const unused = [...engine.networks.byName.values()]
    .filter(filterOf<Network>(context, {}, 'until label!'))
    .filter((one) => !one.isPredefined && membersOf(engine, one).length === 0);
  for (const network of unused) engine.networks.remove(network);
  return unused.map(({ name }) => name);
}

const prune: DockerCommand = {
  names: ['network prune'],
  usage: '[OPTIONS]',
  summary: 'Delete the networks that no container uses',
  flags: pruneFlags,
  argumentCount: [0, 0],
  *run(context) {
    if (
      yield* confirm(
        context,
        'This will remove all custom networks not used by at least one container.',
      )
    )
      context.process.print(deletedText(context, 'Networks', pruneNetworks(context)));
  },
};

export const networkCommands: readonly DockerCommand[] = [create, list, remove, prune];
