/**
 * The kernel's NFS server. It serves the directories of the active export table.
 *
 * Simplified (Volumes; note nfsPseudoRoot): A client cannot mount a directory above the exports, such as `SERVER:/`,
 * unless an export has `fsid=0`.
 */
import { type Files, normalizePath } from '../files/files.ts';
import { bindMountView, isOnLaptop } from '../files/laptop-files.ts';
import type { Machine } from '../machine.ts';
import type { Process } from '../processes/process.ts';
import { sleep } from '../processes/program.ts';
import { ServedTree } from '../remote-files/shared-tree.ts';
import { diskCapacityOf, diskUsageOf } from '../runtime/disk-usage.ts';
import type { Connection, ConnectionHandler } from '../net/socket.ts';
import { TaskGroup } from '../processes/task-group.ts';
import {
  type Access,
  accessOf,
  activeExportsPath,
  choiceOf,
  inMatchOrder,
  isClientOf,
  optionValue,
  readActiveExports,
} from './exports.ts';
import {
  type ClientMessage,
  messageTypeOf,
  type MountRequest,
  mountdPort,
  nfsPort,
  type Refusal,
  type RpcAnswer,
  type ServerMessage,
} from './protocol.ts';

interface Grant {
  readonly top: string;
  readonly access: Access;
}

interface Client {
  readonly connection: Connection;
  readonly request: MountRequest;
  grant: Grant | undefined;
  /** The last batch that it was told about. */
  confirmed: number;
}

/** The last batch of each mount. It outlasts the server, so that a repeated batch is applied once. */
const appliedBatches = new WeakMap<Machine, Map<string, number>>();

const isWithin = (path: string, top: string): boolean =>
  top === '/' || `${path}/`.startsWith(`${top}/`);

/** Returns a path without symbolic links. */
export const realPath = (files: Files, path: string): string =>
  normalizePath(path)
    .split('/')
    .reduce((at, name) => files.follow(normalizePath(`${at}/${name}`)), '/');

/** Decides whether a client may mount a path. */
function grantFor(files: Files, request: MountRequest, ip: string): Grant | Refusal {
  const isV4 = request.version === 4;
  const own = inMatchOrder(readActiveExports(files)).filter((one) => isClientOf(one, ip, files));
  if (own.length === 0) return 'EACCES';
  const root = own.find(({ options }) => /^(0|root)$/.test(optionValue(options, 'fsid') ?? ''));
  const top = realPath(files, `${isV4 ? (root?.path ?? '') : ''}${normalizePath(request.path)}`);
  const [found] = own
    .filter(({ path }) => isWithin(top, path))
    .toSorted((a, b) => b.path.length - a.path.length);
  if (found === undefined)
    return !isV4 ? 'EACCES' : own.some(({ path }) => isWithin(path, top)) ? 'above' : 'beside';
  if (!request.isFromReservedPort && choiceOf(found, 'secure', 'insecure') === 'secure')
    return 'EACCES';
  const type = files.entry(top)?.type;
  if (type !== 'directory') return type === undefined ? 'ENOENT' : 'ENOTDIR';
  return { top, access: accessOf(found) };
}

export class NfsServer {
  private readonly machine: Machine;
  /** The machine's own disk. What is mounted into it is not exported. */
  private readonly files: Files;
  private readonly tasks: TaskGroup;
  private readonly applied: Map<string, number>;
  private readonly clients = new Map<Connection, Client>();
  private readonly trees = new Map<string, ServedTree>();
  private isPublishing = false;
  private hasNewExports = false;

  private constructor(process: Process) {
    const { machine } = process;
    const disk = machine.files.unshare();
    this.machine = machine;
    this.files = isOnLaptop(process) ? bindMountView(disk) : disk;
    this.tasks = new TaskGroup(process);
    this.applied = appliedBatches.get(machine) ?? new Map();
    appliedBatches.set(machine, this.applied);
    const stopWatching = disk.watch((path) => {
      if (path !== activeExportsPath) return;
      this.hasNewExports = true;
      this.publishSoon();
    });
    process.onExit(() => {
      stopWatching();
      for (const tree of this.trees.values()) tree.close();
    });
  }

  /** Serves until the process exits. Returns false if the port is in use. */
  static start(process: Process): boolean {
    const server = new NfsServer(process);
    process.net.listen(process, mountdPort, () => ({
      received(_question, connection) {
        const exports = inMatchOrder(readActiveExports(server.files));
        connection.send({ type: 'rpc-exports', exports } satisfies RpcAnswer, 'MOUNT EXPORT reply');
      },
    }));
    return process.net.listen(process, nfsPort, () => server.handler) !== undefined;
  }

  private readonly handler: ConnectionHandler = {
    received: (payload, connection) => {
      if (String(messageTypeOf(payload)).startsWith('nfs-'))
        this.receive(payload as ClientMessage, connection);
      else connection.close();
    },
    closed: (_reason, connection) => {
      this.clients.delete(connection);
      this.publishSoon();
    },
  };

  private receive(message: ClientMessage, connection: Connection): void {
    if (message.type === 'nfs-mount') {
      this.publish();
      const client = { connection, request: message, grant: undefined, confirmed: 0 };
      this.clients.set(connection, client);
      return this.admit(client, true);
    }
    const client = this.clients.get(connection);
    if (client?.grant === undefined) return;
    const { request, grant } = client;
    if (message.type === 'nfs-unmount') this.applied.delete(request.id);
    if (message.type === 'nfs-ping')
      this.send(client, { type: 'nfs-update', changes: [], applied: client.confirmed });
    if (message.type !== 'nfs-write' || message.batch.number <= this.appliedOf(client)) return;
    this.applied.set(request.id, message.batch.number);
    if (!grant.access.isReadOnly) this.trees.get(grant.top)?.apply(message.batch);
    this.publish();
  }

  /** Checks a client's access, and tells it the result if that is new. */
  private admit(client: Client, isNew: boolean): void {
    const { files, machine } = this;
    const grant = grantFor(files, client.request, client.connection.remote.ip);
    if (!isNew && JSON.stringify(grant) === JSON.stringify(client.grant)) return;
    client.grant = typeof grant === 'string' ? undefined : grant;
    if (typeof grant === 'string') return this.send(client, { type: 'nfs-refused', reason: grant });
    const { top, access } = grant;
    const tree = this.trees.get(top) ?? new ServedTree(files, top, () => this.publishSoon());
    this.trees.set(top, tree);
    const used = diskUsageOf(machine) - files.writtenBytes(top);
    client.confirmed = this.appliedOf(client);
    this.send(client, {
      type: 'nfs-mounted',
      access,
      snapshot: tree.snapshot(),
      applied: client.confirmed,
      space: { total: diskCapacityOf(machine), used },
    });
  }

  private publishSoon(): void {
    if (this.isPublishing) return;
    this.isPublishing = true;
    this.tasks.start(this.publishLater());
  }

  private *publishLater() {
    yield* sleep(0);
    this.isPublishing = false;
    this.publish();
  }

  /** Sends the clients all that has changed. */
  private publish(): void {
    for (const [top, tree] of this.trees) {
      const changes = tree.takeChanges();
      const isGone = changes.some(({ type, path }) => type === 'remove' && path === '/');
      const clients = [...this.clients.values()].filter(({ grant }) => grant?.top === top);
      for (const client of clients) {
        const applied = this.appliedOf(client);
        if (isGone) this.admit(client, true);
        else if (changes.length > 0 || applied > client.confirmed)
          this.send(client, { type: 'nfs-update', changes, applied });
        client.confirmed = applied;
      }
      if (clients.length > 0 && !isGone) continue;
      tree.close();
      this.trees.delete(top);
    }
    if (!this.hasNewExports) return;
    this.hasNewExports = false;
    for (const client of this.clients.values()) this.admit(client, false);
  }

  private appliedOf({ request }: Client): number {
    return this.applied.get(request.id) ?? 0;
  }

  private send({ connection }: Client, message: ServerMessage): void {
    connection.send(message, 'NFS reply');
  }
}
