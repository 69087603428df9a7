/** A machine's NFS mounts. Mounts of the same directory share one session, and so their locks. */
import type { Files } from '../files/files.ts';
import { Inbox } from '../processes/inbox.ts';
import type { Machine } from '../machine.ts';
import { type Program, take } from '../processes/program.ts';
import { reportChange } from '../processes/command-tracer.ts';
import { TaskGroup } from '../processes/task-group.ts';
import type { MountRequest } from './protocol.ts';
import { type ClientKernel, NfsSession, type SessionTarget } from './session.ts';

export interface NfsMount {
  /** `SERVER:PATH`. */
  readonly device: string;
  readonly at: string;
  readonly type: 'nfs' | 'nfs4';
  /** The options as `mount` lists them, without `ro` or `rw`. */
  readonly options: string;
  readonly isReadOnly: boolean;
  readonly session: NfsSession;
}

const kernelThread: Program = {
  name: 'nfsiod',
  *main(process) {
    process.trap = () => true;
    yield* take(new Inbox());
    return 0;
  },
};

const tables = new WeakMap<Machine, NfsMountTable>();

const sharingKeyOf = ({ target: { request, ...rest } }: NfsSession): string =>
  JSON.stringify([rest, { ...request, id: '' }]);

export class NfsMountTable {
  mounts: readonly NfsMount[] = [];
  private readonly kernel: ClientKernel;
  private readonly files: Files;
  private sessionCount = 0;

  private constructor(machine: Machine) {
    const process = machine.spawn({ program: kernelThread, args: ['[nfsiod]'], call: 0 });
    this.kernel = { process, tasks: new TaskGroup(process) };
    this.files = machine.files;
    process.onExit(() => {
      tables.delete(machine);
      for (const { at, session } of this.mounts) {
        this.files.unmount(at);
        session.close();
      }
    });
  }

  /** Returns a machine's table, which lasts until the machine halts. */
  static of(machine: Machine): NfsMountTable {
    const table = tables.get(machine) ?? new NfsMountTable(machine);
    tables.set(machine, table);
    return table;
  }

  /** Connects to a server. The caller passes the session to `add`, or closes it. */
  open(target: Omit<SessionTarget, 'request'>, request: Omit<MountRequest, 'id'>): NfsSession {
    const { machine, startedAt } = this.kernel.process;
    const id = `${machine.name} ${startedAt} ${(this.sessionCount += 1)}`;
    return new NfsSession(this.kernel, { ...target, request: { ...request, id } });
  }

  add(mount: NfsMount): void {
    const key = sharingKeyOf(mount.session);
    const { session } =
      this.mounts.find(
        (one) => one.session.state === 'mounted' && sharingKeyOf(one.session) === key,
      ) ?? mount;
    if (session !== mount.session) mount.session.close();
    this.mounts = [...this.mounts, { ...mount, session }];
    this.files.mount(mount.at, session.replica, '/', mount.isReadOnly);
    reportChange();
  }

  remove(mount: NfsMount): void {
    this.mounts = this.mounts.filter((one) => one !== mount);
    this.files.unmount(mount.at);
    if (!this.mounts.some(({ session }) => session === mount.session)) mount.session.unmount();
    reportChange();
  }
}

export const nfsMountsOf = (machine: Machine): readonly NfsMount[] =>
  tables.get(machine)?.mounts ?? [];

/** Unmounts all below a directory. Do this before deleting it, or the server's files go too. */
export function unmountNfsBelow(machine: Machine, directory: string): void {
  for (const mount of nfsMountsOf(machine))
    if (mount.at.startsWith(`${directory}/`)) tables.get(machine)?.remove(mount);
}
