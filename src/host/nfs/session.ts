/**
 * A client's connection to one directory of an NFS server. It connects again until it is closed.
 *
 * Simplified (Volumes; note nfsNotResponding): While an NFS server does not answer, `ls` and the commands that read a
 * file hang, and a program that has written hangs at its next wait. Servers such as nginx and the
 * shell at a prompt go on with the client's copy, whose changes are sent later.
 */
import type { Coroutine } from '../../kernel/index.ts';
import { type Identity, rootIdentity } from '../permissions/identity.ts';
import { Inbox } from '../processes/inbox.ts';
import { showNote } from '../notes/not-simulated.ts';
import type { Process } from '../processes/process.ts';
import { sleep } from '../processes/program.ts';
import { Replica } from '../remote-files/replica.ts';
import { TreeClient } from '../remote-files/shared-tree.ts';
import type { CloseReason, Connection, Endpoint } from '../net/socket.ts';
import type { TaskGroup } from '../processes/task-group.ts';
import type { Access } from './exports.ts';
import {
  type ClientMessage,
  messageTypeOf,
  type MountRequest,
  type Refusal,
  type ServerMessage,
  type Space,
} from './protocol.ts';

/** The process that owns a machine's NFS connections, as the kernel does. */
export interface ClientKernel {
  readonly process: Process;
  readonly tasks: TaskGroup;
}

export interface SessionTarget {
  /** The server as the user has named it. */
  readonly host: string;
  readonly server: Endpoint;
  readonly request: MountRequest;
  /** The wait after which a soft mount fails. A hard mount waits for ever. */
  readonly softTimeoutMs: number | undefined;
}

export type MountOutcome = 'mounted' | Refusal | CloseReason;

/** How long a client trusts its copy without asking: the default of `acregmin`. */
const trustMs = 3_000;
const reconnectMs = 3_000;
/** The wait after which the console explains a hanging command. */
const noteAfterMs = 5_000;
const kernelNotice = 5;

export class NfsSession {
  readonly replica: Replica;
  readonly target: SessionTarget;
  /** Yields the result of the first connection. */
  readonly outcome = new Inbox<MountOutcome>();
  space: Space = { total: 0, used: 0 };
  /** `gone`: the directory was deleted on the server, so the mount stays stale. */
  state: 'mounting' | 'mounted' | 'gone' | 'closed' = 'mounting';
  private readonly kernel: ClientKernel;
  private readonly tree: TreeClient;
  private connection: Connection | undefined;
  private access: Access | undefined;
  /** Whether the server has accepted the mount on the present connection. */
  private isReady = false;
  private heardAt = 0;
  /** The callbacks that wait until the server has answered and has all changes. */
  private waiting: (() => void)[] = [];
  private isLate = false;
  private readonly blocked = new Set<Process>();

  constructor(kernel: ClientKernel, target: SessionTarget) {
    const { site } = kernel.process;
    this.kernel = kernel;
    this.target = target;
    const replica = (this.replica = new Replica(() => site.clock));
    this.tree = new TreeClient(replica, () => this.after(0, () => this.sendChanges()));
    const record = replica.onChange;
    replica.onChange = (change) => {
      record?.(change);
      this.blockWriter();
    };
    replica.mapUser = (user) => this.mapUser(user);
    replica.revalidate = () => this.revalidate();
    this.connect();
  }

  /** Calls back once the server has all changes, or access has failed. */
  whenSettled(done: () => void): void {
    if (this.tree.isSettled || this.replica.failure !== undefined) done();
    else this.wait(done);
  }

  /** Closes the session once the server has all changes. */
  unmount(): void {
    this.whenSettled(() => this.close());
  }

  close(): void {
    this.send({ type: 'nfs-unmount' }, 'NFS DESTROY_SESSION');
    this.state = 'closed';
    this.connection?.close();
    this.fail('ESTALE');
  }

  private connect(): void {
    const { process } = this.kernel;
    const { server, request } = this.target;
    this.connection = process.net.connect(
      process,
      server,
      {
        opened: (connection) => connection.send(request, `NFS mount ${request.path}`),
        received: (payload) => this.receive(payload),
        closed: (reason) => this.disconnected(reason),
      },
      this.state === 'mounting' ? { detail: 'brief' } : { detail: 'brief', timeoutMs: 10_000 },
    );
  }

  private disconnected(reason: CloseReason): void {
    this.isReady = false;
    if (this.state === 'mounting') this.outcome.push(reason);
    else this.after(reconnectMs, () => this.state === 'mounted' && this.connect());
  }

  private receive(payload: unknown): void {
    if (!String(messageTypeOf(payload)).startsWith('nfs-')) {
      this.connection?.close();
      return this.disconnected('reset');
    }
    const message = payload as ServerMessage;
    this.heardAt = this.kernel.process.site.now;
    if (this.isLate) this.log('OK');
    this.isLate = false;
    if (message.type === 'nfs-refused') return this.refused(message.reason);
    if (message.type === 'nfs-update') this.tree.update(message.changes, message.applied);
    else this.accepted(message);
    this.replica.fail(undefined);
    if (this.tree.isSettled) this.release();
  }

  private accepted(message: ServerMessage & { readonly type: 'nfs-mounted' }): void {
    this.access = message.access;
    this.space = message.space;
    this.replica.isReadOnly = message.access.isReadOnly;
    this.tree.reset(message.snapshot, message.applied);
    this.isReady = true;
    for (const batch of this.tree.unconfirmed) this.send({ type: 'nfs-write', batch }, 'NFS WRITE');
    this.sendChanges();
    if (this.state === 'mounting') this.outcome.push('mounted');
    this.state = 'mounted';
  }

  private refused(reason: Refusal): void {
    this.isReady = false;
    if (this.state === 'mounting') return this.outcome.push(reason);
    if (reason === 'ENOENT') this.state = 'gone';
    if (this.state === 'gone') this.connection?.close();
    this.fail('ESTALE');
  }

  private sendChanges(): void {
    const batch = this.isReady ? this.tree.takeBatch() : undefined;
    if (batch !== undefined) this.send({ type: 'nfs-write', batch }, 'NFS WRITE');
  }

  private send(message: ClientMessage, note: string): void {
    if (this.isReady && this.kernel.process.isRunning) this.connection?.send(message, note);
  }

  /** Lets a reader wait for the server, unless that has answered lately. */
  private revalidate(): Inbox<true> | undefined {
    const isTrusted = this.isReady && this.kernel.process.site.now - this.heardAt < trustMs;
    if (isTrusted || this.replica.failure !== undefined) return undefined;
    const answered = new Inbox<true>();
    this.send({ type: 'nfs-ping' }, 'NFS GETATTR');
    this.wait(() => answered.push(true));
    return answered;
  }

  /** Stops the writing program at its next wait until the server has its changes, as close(2) does. */
  private blockWriter(): void {
    const writer = this.executing;
    if (writer === undefined || writer.hasJobControl || this.blocked.has(writer)) return;
    this.blocked.add(writer);
    const unblock = writer.block();
    this.wait(() => {
      this.blocked.delete(writer);
      unblock();
    });
  }

  private get executing(): Process | undefined {
    for (const process of this.kernel.process.machine.processes.values())
      if (process.isExecuting) return process;
    return undefined;
  }

  private wait(done: () => void): void {
    const { waiting, target } = this;
    if (waiting.push(done) > 1) return;
    this.after(noteAfterMs, () => {
      if (this.waiting !== waiting) return;
      if (!this.isLate) this.log('not responding, still trying');
      this.isLate = true;
      const { process } = this.kernel;
      showNote(process, 'nfsNotResponding', { server: target.host, machine: process.machine.name });
      if (target.softTimeoutMs === undefined) return;
      this.after(target.softTimeoutMs - noteAfterMs, () => {
        if (this.waiting !== waiting) return;
        this.log('not responding, timed out');
        this.fail('EIO');
      });
    });
  }

  private fail(error: 'EIO' | 'ESTALE'): void {
    this.replica.fail(error);
    this.release();
  }

  private release(): void {
    const { waiting } = this;
    this.waiting = [];
    for (const done of waiting) done();
  }

  private mapUser(given: Identity): Identity {
    const { squash = 'none', anonymous } = this.access ?? {};
    // On a machine without strict permissions, an ordinary user's view of the files names no user.
    const own = given === rootIdentity ? this.executing?.identity : undefined;
    const user = own !== undefined && own.uid !== 0 ? own : given;
    const isSquashed = squash === 'all' || (squash === 'root' && user.uid === 0);
    return isSquashed && anonymous !== undefined ? { ...anonymous, groups: [] } : user;
  }

  private log(state: string): void {
    this.kernel.process.machine.kernelLog.write(
      kernelNotice,
      `nfs: server ${this.target.host} ${state}`,
    );
  }

  private after(ms: number, act: () => unknown): void {
    function* later(): Coroutine {
      yield* sleep(ms);
      act();
    }
    if (this.kernel.process.isRunning) this.kernel.tasks.start(later());
  }
}
