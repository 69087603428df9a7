/**
 * etcdctl and etcdutl: the key, member and snapshot commands that a cluster administrator needs.
 * Upstream: etcdctl/ctlv3/command, etcdutl/etcdutl.
 *
 * Simplified (etcd): `etcdctl` has no `watch`, `txn`, `lease` or `user` commands.
 */
import type { Program } from '../../../host/index.ts';
import type { EtcdDisk } from '../disk.ts';
import { etcdVersion } from '../server.ts';
import { EtcdctlCall, type EtcdctlCommand, EtcdctlUsageError, EtcdctlError } from './call.ts';
import { endpointHealth, endpointStatus, moveLeader } from './endpoints.ts';
import { get, write } from './keys.ts';
import { alarm, compaction, defrag } from './maintenance.ts';
import { memberAdd, memberChange, memberList } from './members.ts';
import { restore, save, snapshotStatus } from './snapshots.ts';

type Commands = Readonly<Record<string, EtcdctlCommand>>;

// oxlint-disable-next-line require-yield -- a command like the others
const version = (name: string): EtcdctlCommand =>
  function* ({ process }) {
    process.print(`${name} version: ${etcdVersion}\nAPI version: 3.5\n`);
  };

const offline = (): Commands => ({
  'snapshot status': snapshotStatus,
  'snapshot restore': restore,
});
const all = (): Commands => ({
  ...offline(),
  get,
  put: write('put', () => 'OK'),
  del: write('delete', String),
  'alarm disarm': alarm('alarm-disarm'),
  'alarm list': alarm('alarm-list'),
  compact: compaction,
  compaction,
  defrag,
  'endpoint health': endpointHealth,
  'endpoint status': endpointStatus,
  'member add': memberAdd,
  'member list': memberList,
  'member promote': memberChange('member-promote', 'promoted in'),
  'member remove': memberChange('member-remove', 'removed from'),
  'member update': memberChange('member-update', 'updated in'),
  'move-leader': moveLeader,
  'snapshot save': save,
});

function tool(name: string, disk: EtcdDisk, commands: () => Commands): Program {
  return {
    name,
    *main(process) {
      const known: Commands = { ...commands(), version: version(name) };
      const call = new EtcdctlCall(process);
      const verb = [call.args.slice(0, 2).join(' '), call.args[0] ?? ''].find((one) =>
        Object.hasOwn(known, one),
      );
      if (verb === undefined) {
        if (call.args.length === 0 && call.flagError !== undefined) {
          process.printError(`Error: ${call.flagError}\n`);
          return 1;
        }
        const names = Object.keys(known)
          .toSorted()
          .map((one) => `\t${one}\n`)
          .join('');
        process.printError(`NAME:\n\t${name}\n\nCOMMANDS:\n${names}`);
        return call.args.length === 0 ? 0 : 1;
      }
      if (name === 'etcdctl' && verb in offline()) {
        process.printError(`Deprecated: Use \`etcdutl ${verb}\` instead.\n\n`);
      }
      try {
        call.checkFlags();
        yield* (known[verb] as EtcdctlCommand)(call, disk);
        return 0;
      } catch (problem) {
        if (!(problem instanceof EtcdctlError)) throw problem;
        if (problem.message !== '') process.printError(`Error: ${problem.message}\n`);
        return problem instanceof EtcdctlUsageError ? 128 : 1;
      }
    },
  };
}

/** Returns both tools, for the machine whose disk holds etcd's data. */
export const etcdTools = (disk: EtcdDisk): readonly Program[] => [
  tool('etcdctl', disk, all),
  tool('etcdutl', disk, offline),
];
