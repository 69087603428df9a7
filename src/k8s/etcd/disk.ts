/**
 * etcd's data directory, which survives a restart of the process or machine. The real one holds a
 * write-ahead log and a B+tree file (server/storage). Here the directory holds a file whose first
 * line names its content, and the content lives in an `EtcdDisk` that the world owns. Removing the
 * directory makes the database unreachable, as it should.
 *
 * Simplified (etcd; note etcdCopy): A data directory works only on the machine that created it. Use a snapshot to
 * move the data to another machine. A copy of the directory, such as kubeadm's backup, also gets the
 * later writes, so only a snapshot restores an earlier state.
 */
import type { FileTable, Process } from '../../host/index.ts';
import { Database, type DatabaseImage } from './database.ts';
import { clusterId, initialMembers } from './membership.ts';
import type { Member } from './protocol.ts';
import { RaftLog } from './raft/log.ts';
import type { Position } from './raft/messages.ts';
import type { DurableState } from './raft/state.ts';
import { readSnapshot } from './snapshot-file.ts';
import { formatVersions } from './value-bytes.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

/** One data directory's content. */
export interface MemberData extends DurableState {
  readonly id: string;
  database: Database;
  /** Whether it comes from a snapshot or replaces other data, and has had no leader since. */
  isRestored?: boolean;
}

/** Creates the data of a member whose database reflects the log up to `at`. */
export const memberData = (id: string, database: Database, at: Position): MemberData => ({
  id,
  database,
  term: at.term,
  vote: '',
  log: new RaftLog(at),
  applied: at.index,
});

/** Creates the data of an initial member. Each initial member counts as one entry of term 1. */
export function initialMemberData(
  id: string,
  members: readonly Member[],
  image?: DatabaseImage,
  cluster = clusterId(members),
): MemberData {
  const database = new Database(cluster, { members, removed: [] }, image);
  return memberData(id, database, { index: members.length, term: 1 });
}

const databasePath = (directory: string): string => `${directory}/member/snap/db`;

/** Returns the data directory of a member that joined its cluster before the simulation starts. */
export const joinedMemberFiles = (
  directory: string,
  name: string,
  initialCluster: string,
): FileTable => ({ [databasePath(directory)]: `etcd member ${name} of ${initialCluster}\n` });

/** Parses what `joinedMemberFiles` wrote. The first member listed created the cluster alone. */
function joinedData(text: string): MemberData | undefined {
  const [, name, all = '', first = ''] = /^etcd member (\S+) of (([^,]+).*)\n$/.exec(text) ?? [];
  const members = initialMembers(all);
  const own = members.find((member) => member.name === name);
  return own && initialMemberData(own.id, members, undefined, clusterId(initialMembers(first)));
}

/** Returns an independent copy of the data, up to the applied index. */
function copyOf({ id, database, applied, log }: MemberData): MemberData {
  const copied = new Database(database.clusterId, database.membership, database.image);
  return memberData(id, copied, { index: applied, term: log.termAt(applied) as number });
}

const firstLineOf = (text: string): string => text.slice(0, text.indexOf('\n') + 1);

/** Writes the database file. The keys and values after its name are encoded when it is read. */
function writeDatabaseFile(
  { files }: Process,
  directory: string,
  name: string,
  data: MemberData,
): void {
  const path = databasePath(directory);
  if (files.write(path, name, 0o600) === undefined)
    files.generate(path, () => name + formatVersions(data.database.store.image.versions));
}

interface StoredDatabase {
  readonly data: MemberData;
  /** The process that last wrote the data. */
  writer: Process;
}

/** Whether a database file is from another machine, or was copied before the latest write. */
const isOutdatedCopy = (text: string, stored: StoredDatabase | undefined): boolean =>
  stored === undefined
    ? /^etcd database \d+ of /.test(text)
    : text !== firstLineOf(text) + formatVersions(stored.data.database.store.image.versions);

export class EtcdDisk {
  private readonly databases = new Map<string, StoredDatabase>();
  private readonly counts = new Map<string, number>();
  /** The data that etcd last started with, by machine. */
  private readonly served = new Map<string, StoredDatabase>();

  /**
   * Records that etcd starts with `data`. If a single member gets other data than before, such as
   * an empty directory, the cluster's objects change as in a restore.
   */
  markServed(process: Process, data: MemberData): void {
    const before = this.served.get(process.machine.name);
    this.served.set(process.machine.name, { data, writer: process });
    if (before === undefined || before.data === data || before.writer.isRunning) return;
    const { kvs } = before.data.database.store.range({ key: '/registry/', end: '/registry0' });
    if (kvs.length > 0 && data.database.membership.members.length === 1) data.isRestored = true;
  }

  /** Returns the data that etcd last started with on a machine. */
  servedOn(machine: string): StoredDatabase | undefined {
    return this.served.get(machine);
  }

  /** Opens a data directory. Returns undefined if it holds no database. */
  open(process: Process, directory: string): MemberData | undefined {
    const text = process.files.read(databasePath(directory));
    if (text === undefined) return undefined;
    const stored = this.lookUp(process, text);
    if (isOutdatedCopy(text, stored)) showNote(process, 'etcdCopy');
    if (stored !== undefined && !stored.writer.isRunning) {
      stored.writer = process;
      writeDatabaseFile(process, directory, firstLineOf(text), stored.data);
      return stored.data;
    }
    // A copied file must not share its data with the original.
    const data = stored === undefined ? joinedData(text) : copyOf(stored.data);
    if (data !== undefined) this.create(process, directory, data);
    return data;
  }

  /** Creates a data directory. */
  create(process: Process, directory: string, data: MemberData): void {
    const { files } = process;
    files.makeDirectory(`${directory}/member/snap`);
    files.makeDirectory(`${directory}/member/wal`);
    writeDatabaseFile(process, directory, this.store(process, { data, writer: process }), data);
    files.write(`${directory}/member/wal/0000000000000000-0000000000000000.wal`, '', 0o600);
  }

  /** Returns the content of a database file or a snapshot file. */
  find(process: Process, text: string): DatabaseImage | undefined {
    const stored = this.lookUp(process, text);
    if (isOutdatedCopy(text, stored)) showNote(process, 'etcdCopy');
    return stored?.data.database.image ?? readSnapshot(text);
  }

  /** Finds data on this machine only: another machine's data may be in another thread. */
  private lookUp({ machine }: Process, text: string): StoredDatabase | undefined {
    const stored = this.databases.get(firstLineOf(text));
    return stored?.writer.machine === machine ? stored : undefined;
  }

  /** Counts per machine, so that a name does not depend on which machines share a thread. */
  private store({ machine }: Process, stored: StoredDatabase): string {
    const count = (this.counts.get(machine.name) ?? 0) + 1;
    const name = `etcd database ${count} of ${machine.name}\n`;
    this.counts.set(machine.name, count);
    this.databases.set(name, stored);
    return name;
  }
}
