/**
 * Cassandra's ring membership: a node contacts its seeds, joins, and then gossips with one other
 * node every second. It stores its identity and its peers in its data directory. Upstream:
 * org.apache.cassandra gms/Gossiper.java, service/StorageService.java, tools/nodetool/Status.java.
 *
 * Simplified (Container images): Cassandra forms a ring, but has no tables and no CQL.
 */
import {
  type Connection,
  type Process,
  type Program,
  sleep,
  defaultPath,
} from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import {
  catchStartError,
  creationError,
  isEntryPoint,
  otherCommand,
  requireOwner,
  StartError,
  switchUser,
} from '../entry-point.ts';
import { noEffectNote } from '../../lib/settings.ts';
import { startJvm } from '../jvm.ts';
import { useServerMemory } from '../server-memory.ts';
import { cassandraFiles, cassandraVariables } from '../settings.ts';
import { listenOrExit } from '../http-server.ts';
import { withAccount } from '../user-lands.ts';
import { defineImage } from '../define-image.ts';
import { cpuCosts } from '../cpu-costs.ts';
import { compute } from '../../host/cpu/compute.ts';
import { reportEnvironment } from '../environment.ts';

const MB = 1_000_000;
const gossipPort = 7000;
const jmxPort = 7199;
const cqlPort = 9042;
/** The JVM's start-up time, and how long a new node observes the ring before it joins. */
const configurationFile = '/etc/cassandra/cassandra.yaml';
const bootMs = 15_000;
const joinMs = 30_000;
/** A member is down after this long without a heartbeat. */
const silentMs = 12_000;

interface Member {
  readonly id: string;
  readonly ip: string;
  readonly state: 'joining' | 'normal' | 'shutdown';
  /** The start time of the member's process, and the number of heartbeats since then. */
  readonly generation: number;
  readonly beats: number;
  readonly loadKiB: number;
  readonly tokens: readonly number[];
  readonly cluster: string;
  readonly datacenter: string;
  readonly rack: string;
}
interface KnownMember extends Member {
  readonly heardAt: number;
}
interface Gossip {
  readonly type: 'cassandra-gossip';
  readonly members: readonly Member[];
  readonly isAnswer?: boolean;
}
interface Jmx {
  readonly type: 'jmx';
  readonly text: string;
}

const clusterName = ({ env }: Process): string => env['CASSANDRA_CLUSTER_NAME'] ?? 'Test Cluster';

const isNewer = (a: Member, b: Member): boolean =>
  a.generation > b.generation || (a.generation === b.generation && a.beats > b.beats);

class CassandraNode {
  readonly process: Process;
  private readonly directory: string;
  private readonly known = new Map<string, KnownMember>();
  private readonly connections = new Map<string, Connection>();
  private turn = 0;
  self: Member;

  constructor(process: Process, directory: string) {
    this.process = process;
    this.directory = `${directory}/data/system`;
    const { env, site } = process;
    const saved = process.files.read(`${this.directory}/local`);
    const own =
      saved === undefined
        ? {
            id: process.random.uuid(),
            tokens: Array.from({ length: Number(env['CASSANDRA_NUM_TOKENS'] ?? 32) }, () =>
              process.random.fraction(),
            ),
            // The size of the system tables, which are the only tables.
            loadKiB: 65 + process.random.fraction() * 40,
          }
        : (JSON.parse(saved) as Pick<Member, 'id' | 'tokens' | 'loadKiB'>);
    process.files.makeDirectory(this.directory);
    process.files.write(`${this.directory}/local`, JSON.stringify(own));
    this.self = {
      ...own,
      ip: process.net.ip ?? '',
      state: saved === undefined ? 'joining' : 'normal',
      generation: Math.floor(site.clock / 1000),
      beats: 0,
      cluster: clusterName(process),
      datacenter: env['CASSANDRA_DC'] ?? 'datacenter1',
      rack: env['CASSANDRA_RACK'] ?? 'rack1',
    };
  }

  log(place: string, text: string): void {
    const time = formatTime(this.process.site.clock).slice(11, 19);
    this.process.print(`INFO  ${time} ${place === '' ? '' : `${place} - `}${text}\n`);
  }

  get members(): readonly KnownMember[] {
    const { now } = this.process.site;
    return [{ ...this.self, heardAt: now }, ...this.known.values()];
  }

  isUp({ heardAt, state }: KnownMember): boolean {
    return state !== 'shutdown' && this.process.site.now - heardAt < silentMs;
  }

  get savedPeers(): readonly string[] {
    return (this.process.files.read(`${this.directory}/peers`) ?? '').split('\n').filter(Boolean);
  }

  listen(): void {
    const { process } = this;
    process.net.listen(process, gossipPort, () => ({
      received: (payload, connection) => {
        this.mergeGossip((payload as Gossip).members);
        connection.send(
          { type: 'cassandra-gossip', members: this.members, isAnswer: true } satisfies Gossip,
          'gossip',
        );
      },
    }));
    process.net.listen(process, jmxPort, () => ({
      received: (payload, connection) => {
        const { text } = payload as Jmx;
        if (text === 'drain') this.leave('DRAINED');
        connection.send(
          { type: 'jmx', text: text === 'status' ? statusText(this) : '' } satisfies Jmx,
          text,
        );
      },
    }));
  }

  /** Sends one heartbeat, to each known member in turn. */
  heartbeat(): void {
    if (this.self.state === 'shutdown') return;
    this.self = { ...this.self, beats: this.self.beats + 1 };
    const others = [...this.known.values()];
    if (others.length > 0) this.gossipTo((others[this.turn++ % others.length] as KnownMember).ip);
  }

  gossipTo(ip: string): void {
    const { process, connections } = this;
    const message: Gossip = { type: 'cassandra-gossip', members: this.members };
    const connection = connections.get(ip);
    if (connection !== undefined) return connection.send(message, 'gossip');
    connections.set(
      ip,
      process.net.connect(
        process,
        { ip, port: gossipPort },
        {
          opened: (open) => open.send(message, 'gossip'),
          received: (payload) => this.mergeGossip((payload as Gossip).members),
          closed: () => connections.delete(ip),
        },
        { timeoutMs: 2_000 },
      ),
    );
  }

  private mergeGossip(members: readonly Member[]): void {
    const { now } = this.process.site;
    for (const member of members) {
      if (member.cluster !== this.self.cluster) continue;
      if (member.id === this.self.id) continue;
      const old = this.known.get(member.id);
      if (old !== undefined && !isNewer(member, old)) continue;
      if (member.state === 'normal' && (old?.state !== 'normal' || old.ip !== member.ip)) {
        this.log('', `Node /${member.ip} state jump to NORMAL`);
      }
      this.known.set(member.id, { ...member, heardAt: now });
      if (old?.ip !== member.ip) this.savePeers();
    }
  }

  private savePeers(): void {
    const peers = [...this.known.values()].map(({ ip }) => ip).join('\n');
    this.process.files.write(`${this.directory}/peers`, peers);
  }

  /** Announces the shutdown, so that the other members need not detect it. */
  leave(word: string): void {
    if (this.self.state === 'shutdown') return;
    this.self = { ...this.self, state: 'shutdown', beats: this.self.beats + 1 };
    this.log('', 'Announcing shutdown');
    for (const other of this.known.values()) this.gossipTo(other.ip);
    this.log('', word);
  }
}

/**
 * Cassandra writes to its whole heap at the start. Returns whether it has survived that.
 *
 * Simplified (CPU and memory): Without `MAX_HEAP_SIZE`, Cassandra's heap has 512 MiB. The real one takes a share of the
 * machine's memory.
 */
function allocateHeap(process: Process): boolean {
  const { MAX_HEAP_SIZE, JVM_OPTS = '', JVM_EXTRA_OPTS } = process.env;
  const size = MAX_HEAP_SIZE || '512M';
  const heap = JVM_OPTS.includes('-Xm') ? '' : `-Xms${size} -Xmx${size}`;
  const options = ['-XX:+AlwaysPreTouch', heap, JVM_OPTS, JVM_EXTRA_OPTS];
  const memory = startJvm(process, { nativeBytes: 103 * MB, heapBytes: 100 * MB, options });
  return useServerMemory(process, memory);
}

function* run(process: Process, directory: string): Coroutine<number> {
  if (isEntryPoint(process) && process.identity.uid === 0) {
    requireOwner(process, 'cassandra', [directory]);
    switchUser(process, 'cassandra');
  }
  reportEnvironment(process, cassandraVariables, cassandraFiles);
  if (!/^(cluster_name: .*\n)?$/.test(process.files.read(configurationFile) ?? ''))
    process.printError(`${noEffectNote('file', configurationFile, cassandraFiles.program)}\n`);
  // Both images write their settings into cassandra.yaml at every start.
  const error = process.files.write(configurationFile, `cluster_name: '${clusterName(process)}'\n`);
  if (error !== undefined)
    throw new StartError(`${process.args[0]}: ${configurationFile}: ${errnoMessage(error)}`);
  if ((process.files.makeDirectory(directory) ?? creationError(process, directory)) !== undefined)
    throw new StartError(`ERROR Doesn't have write permissions for ${directory} directory`, 3);
  if (!allocateHeap(process)) return 137;
  const ring = new CassandraNode(process, directory);
  process.daemon = {
    signal: (signal) => {
      if (signal === 'SIGTERM' || signal === 'SIGINT') ring.leave('Stop listening for CQL clients');
      return false;
    },
  };
  yield* compute(process, bootMs);
  ring.log('', `Cassandra version: ${process.env['CASSANDRA_VERSION'] ?? ''}`);
  ring.listen();
  const seeds: string[] = [];
  for (const name of (process.env['CASSANDRA_SEEDS'] ?? '').split(',').filter(Boolean)) {
    const ip = yield* resolve(process, name.trim());
    if (ip !== undefined) seeds.push(ip);
  }
  const isSeed =
    seeds.length === 0
      ? process.env['CASSANDRA_SEEDS'] === undefined
      : seeds.includes(ring.self.ip);
  for (const ip of new Set([...seeds, ...ring.savedPeers]))
    if (ip !== ring.self.ip) ring.gossipTo(ip);
  yield* sleep(2_000);
  if (!isSeed && ring.members.length === 1) {
    yield* sleep(joinMs);
    process.print(
      'ERROR Exception encountered during startup\njava.lang.RuntimeException: Unable to gossip with any peers\n',
    );
    return 3;
  }
  if (!isSeed && ring.self.state === 'joining') {
    ring.log('', 'JOINING: waiting for ring information');
    for (let waited = 0; waited < joinMs; waited += 1_000) {
      ring.heartbeat();
      yield* sleep(1_000);
    }
    ring.log('', 'JOINING: Finish joining ring');
  }
  ring.self = { ...ring.self, state: 'normal' };
  ring.log('', `Node /${ring.self.ip} state jump to NORMAL`);
  const host = process.env['CASSANDRA_RPC_ADDRESS'] ?? '0.0.0.0';
  if (!listenOrExit(process, `${host}:${cqlPort}`, () => ({ received: () => undefined }))) return 1;
  ring.log('', `Starting listening for CQL clients on /${host}:${cqlPort} (unencrypted)...`);
  for (;;) {
    ring.heartbeat();
    yield* sleep(1_000);
  }
}

/** `nodetool status`. */
function statusText(ring: CassandraNode): string {
  const members = ring.members;
  const owned = ownership(members.filter(({ state }) => state !== 'joining'));
  const datacenters = [...new Set(members.map(({ datacenter }) => datacenter))].toSorted();
  const width = Math.max(7, ...members.map(({ ip }) => ip.length)) + 2;
  const row = (cells: readonly string[]) =>
    cells.map((cell, i) => cell.padEnd([4, width, 11, 13, 18, 38, 0][i] ?? 0)).join('');
  return (
    datacenters
      .map((datacenter) => {
        const rows = members
          .filter((one) => one.datacenter === datacenter)
          .toSorted((a, b) => (a.ip < b.ip ? -1 : 1))
          .map((one) =>
            row([
              `${ring.isUp(one) ? 'U' : 'D'}${one.state === 'joining' ? 'J' : 'N'}`,
              one.ip,
              `${one.loadKiB.toFixed(2)} KiB`,
              String(one.tokens.length),
              one.state === 'joining' ? '?' : `${((owned.get(one.id) ?? 0) * 100).toFixed(1)}%`,
              one.id,
              one.rack,
            ]),
          );
        const title = `Datacenter: ${datacenter}`;
        return [
          title,
          '='.repeat(title.length),
          'Status=Up/Down',
          '|/ State=Normal/Leaving/Joining/Moving',
          row(['--', 'Address', 'Load', 'Tokens', 'Owns (effective)', 'Host ID', 'Rack']),
          ...rows,
          '',
        ].join('\n');
      })
      .join('\n') + '\n'
  );
}

/** Returns each member's share of the ring, with a replication factor of two. */
function ownership(members: readonly Member[]): Map<string, number> {
  const marks = members
    .flatMap(({ id, tokens }) => tokens.map((at) => ({ at, id })))
    .toSorted((a, b) => a.at - b.at);
  const shares = new Map<string, number>();
  for (const [i, { at }] of marks.entries()) {
    const before = marks[i - 1]?.at ?? (marks.at(-1)?.at ?? 0) - 1;
    const after = [...marks.slice(i), ...marks.slice(0, i)].map(({ id }) => id);
    for (const id of [...new Set(after)].slice(0, 2))
      shares.set(id, (shares.get(id) ?? 0) + at - before);
  }
  return shares;
}

/** Connects to the node in the same container. */
const nodetool: Program = {
  name: 'nodetool',
  start: (process) => {
    const [, verb = 'help'] = process.args;
    if (verb !== 'status' && verb !== 'drain') {
      process.printError(`kubarium: nodetool ${verb} is not simulated, only status and drain\n`);
      process.end(1);
      return {};
    }
    process.net.connect(
      process,
      { ip: '127.0.0.1', port: jmxPort },
      {
        opened: (connection) => connection.send({ type: 'jmx', text: verb } satisfies Jmx, verb),
        received: (payload) => {
          process.print((payload as Jmx).text);
          process.end(0);
        },
        closed: () => {
          process.printError(
            "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.\n",
          );
          process.end(1);
        },
      },
    );
    return {};
  },
};

/** The node is ready when it reports itself as up and normal. */
const readyProbe = `#!/bin/bash
if nodetool status | grep -w "$POD_IP" | grep -q ^UN; then
  exit 0
fi
exit 1
`;

const cassandraAt = (directory: string): Program => ({
  name: 'java',
  onSigterm: 'jvm',
  becomes: otherCommand('cassandra'),
  main: (process) => catchStartError(process, run(process, directory)),
});

/** The image of the tutorial "Deploying Cassandra with a StatefulSet". */
export const cassandraSample = defineImage({
  repository: 'gcr.io/google-samples/cassandra',
  command: ['/run.sh'],
  sizeBytes: 130 * MB,
  layers: 10,
  ports: [gossipPort, 7001, jmxPort, cqlPort],
  userLand: 'debian-slim',
  env: { CASSANDRA_VERSION: '3.11.2' },
  files: { '/ready-probe.sh': readyProbe, [configurationFile]: '', '/cassandra_data/': '' },
  volumes: ['/cassandra_data'],
  programs: { '/run.sh': cassandraAt('/cassandra_data'), '/usr/local/bin/nodetool': nodetool },
  startMs: 100,
  cpu: { ...cpuCosts.java, idleMillis: 20 },
  tags: { v12: {}, v13: {}, v14: {} },
});

const official = (version: string) => ({
  env: {
    PATH: `/opt/cassandra/bin:${defaultPath}`,
    CASSANDRA_VERSION: version,
  },
});

export const cassandra = defineImage({
  repository: 'cassandra',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['cassandra', '-f'],
  sizeBytes: 150 * MB,
  layers: 10,
  ports: [gossipPort, 7001, jmxPort, cqlPort],
  userLand: 'debian-slim',
  files: { ...withAccount('cassandra', 999), [configurationFile]: '', '/var/lib/cassandra/': '' },
  owners: { '/var/lib/cassandra': 999, [configurationFile]: 999 },
  modes: { '/var/lib/cassandra': 0o1777, [configurationFile]: 0o777 },
  volumes: ['/var/lib/cassandra'],
  programs: {
    '/usr/local/bin/docker-entrypoint.sh': cassandraAt('/var/lib/cassandra'),
    '/opt/cassandra/bin/nodetool': nodetool,
  },
  startMs: 100,
  cpu: { ...cpuCosts.java, idleMillis: 20 },
  tags: {
    '3.11': official('3.11.19'),
    '4.0': official('4.0.17'),
    '4.1': official('4.1.8'),
    '5.0': official('5.0.4'),
    '5': official('5.0.4'),
    latest: official('5.0.4'),
  },
});
