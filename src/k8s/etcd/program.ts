/**
 * The `etcd` program: reads its flags and data directory, and starts a server. Upstream:
 * server/embed.
 */
import { type Daemon, type Process, type Program, endOnSignal } from '../../host/index.ts';
import { bootstrap, memberNameOf } from './bootstrap.ts';
import type { EtcdDisk, MemberData } from './disk.ts';
import { Logger } from './logger.ts';
import { EtcdServer } from './server.ts';
import { type EtcdFlags, exitFatally, exitWith, startEtcd } from './start-up.ts';
import { etcdVersionOf } from './version.ts';

/** @param disk holds the data that survives the process. */
export const etcdProgram = (disk: EtcdDisk): Program => ({
  name: 'etcd',
  start: (process) => {
    const flags = startEtcd(process);
    if (!(flags instanceof Map)) return flags as Daemon;
    if (flags.get('version') !== 'true') return start(process, flags, disk);
    process.print(`etcd Version: ${etcdVersionOf(process)}\nGo OS/Arch: linux/amd64\n`);
    return exitWith(process, 0);
  },
});

function start(process: Process, flags: EtcdFlags, disk: EtcdDisk): Daemon {
  const log = new Logger(process);
  const directory = flags.get('data-dir') ?? '/var/lib/etcd';
  const found = disk.open(process, directory);
  log.info('etcdmain/etcd.go:73', 'Running: ', { args: process.args });
  log.info('embed/etcd.go:323', 'starting an etcd server', {
    'etcd-version': etcdVersionOf(process),
    'member-initialized': found !== undefined,
    name: memberNameOf(flags),
    'data-dir': directory,
  });
  if (found !== undefined) {
    disk.markServed(process, found);
    return restart(process, flags, found);
  }
  // Until the peers respond there is no server, only a process that signals can end.
  process.daemon = { signal: endOnSignal(process) };
  bootstrap(process, flags, (data) => {
    if (typeof data === 'string') process.daemon = exitFatally(process, data);
    else {
      disk.create(process, directory, data);
      disk.markServed(process, data);
      log.info('etcdserver/raft.go:506', 'starting local member', {
        'local-member-id': data.id,
        'cluster-id': data.database.clusterId,
      });
      process.daemon = new EtcdServer(process, flags, data);
    }
  });
  return process.daemon;
}

function restart(process: Process, flags: EtcdFlags, data: MemberData): Daemon {
  if (flags.get('force-new-cluster') === 'true') forceNewCluster(data);
  new Logger(process).info('etcdserver/raft.go:541', 'restarting local member', {
    'cluster-id': data.database.clusterId,
    'local-member-id': data.id,
    'commit-index': data.applied,
  });
  return new EtcdServer(process, flags, data);
}

/** `--force-new-cluster`: removes all other members, to recover from a permanent loss of quorum. */
function forceNewCluster({ id, database, log, applied }: MemberData): void {
  const { members, removed } = database.membership;
  const own = members.find((member) => member.id === id);
  if (own === undefined) return;
  log.truncate(applied);
  database.membership = {
    members: [{ ...own, isLearner: false }],
    removed: [...removed, ...members.filter((member) => member !== own).map((other) => other.id)],
  };
}
