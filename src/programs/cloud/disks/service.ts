/**
 * The provider's disk service. It holds each disk, and attaches it to one machine of its zone at a
 * time. Like the calls of CSI, every operation may be repeated: one that has nothing to do succeeds.
 */
import {
  type DiskCommand,
  type DiskEvent,
  diskLatencyMs,
  type DiskReply,
  type FileSystem,
} from '../../../host/block-devices/messages.ts';
import { Inbox, type Machine, take } from '../../../host/index.ts';
import { nicAddress } from '../../../host/net/fabric.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { snapshotOf } from '../../../host/remote-files/changes.ts';
import { Replica } from '../../../host/remote-files/replica.ts';
import { blocked, type Coroutine, CoroutineRunner } from '../../../kernel/coroutine.ts';
import type { DiskRecord } from '../../../trace/records.ts';

/** A disk as the provider's API describes it. */
export interface DiskInfo {
  readonly id: string;
  readonly name: string;
  readonly zone: string;
  readonly bytes: number;
  readonly state: DiskRecord['state'];
  /** The machine that has it, unless it is detached. */
  readonly machine: string | undefined;
}

/** The disk after an operation, or an error as a CSI driver returns it: `rpc error: code = …`. */
export type DiskResult = DiskInfo | string;

type Writable<T> = { -readonly [K in keyof T]: T[K] };

interface Disk {
  readonly info: Writable<DiskInfo>;
  readonly content: Replica;
  fileSystem?: FileSystem;
  /** The operations that have not ended. The first one is running. */
  readonly operations: CoroutineRunner[];
}

type Operation = 'create' | 'delete' | 'attach' | 'detach' | 'resize';

/** The range of each operation's duration, in ms. */
const durations: Readonly<Record<Operation, readonly [number, number]>> = {
  create: [2_000, 3_500],
  delete: [1_000, 2_000],
  attach: [2_500, 4_500],
  detach: [4_000, 7_000],
  resize: [3_000, 5_000],
};

const gib = 2 ** 30;
const maxBytes = 16_384 * gib;

/** A disk's size is a whole number of GiB. */
const roundUp = (bytes: number): number => Math.max(1, Math.ceil(bytes / gib)) * gib;

const rpcError = (code: string, text: string): string => `rpc error: code = ${code} desc = ${text}`;
const notFound = (id: string): string => rpcError('NotFound', `disk ${id} does not exist`);
const inUse = ({ id, machine }: DiskInfo): string =>
  rpcError('FailedPrecondition', `disk ${id} is attached to machine ${machine}`);
const tooLarge = rpcError('OutOfRange', `a disk can have at most ${maxBytes / gib} GiB`);

export class DiskService {
  private readonly machine: Machine;
  private readonly address: number;
  private readonly disks = new Map<string, Disk>();

  constructor(machine: Machine) {
    this.machine = machine;
    this.address = machine.site.register(this);
  }

  /** Returns a disk's present state, or undefined if it does not exist. */
  describe(id: string): DiskInfo | undefined {
    const disk = this.disks.get(id);
    return disk && { ...disk.info };
  }

  /** Creates an empty disk, or returns the one that has this name. Its size is rounded up to GiB. */
  *create({ name, zone, bytes }: Pick<DiskInfo, 'name' | 'zone' | 'bytes'>): Coroutine<DiskResult> {
    if (bytes > maxBytes) return tooLarge;
    const known = [...this.disks.values()].find(({ info }) => info.name === name);
    if (known !== undefined) return yield* this.run(known.info.id, function* () {});
    const uuid = this.machine.site.randomFor('disk id', name).uuid();
    const id = `disk-${uuid.replaceAll('-', '').slice(0, 12)}`;
    this.disks.set(id, {
      info: { id, name, zone, bytes: roundUp(bytes), state: 'detached', machine: undefined },
      content: new Replica(() => this.machine.site.clock),
      operations: [],
    });
    return yield* this.run(id, (disk) => this.finishCreation(disk));
  }

  /** Deletes a disk with its data. Returns an error, or undefined if the disk is gone. */
  *delete(id: string): Coroutine<string | undefined> {
    const result = yield* this.run(id, (disk) => this.deleteDisk(disk));
    return typeof result === 'string' && this.disks.has(id) ? result : undefined;
  }

  /** Attaches a disk to a machine of its zone, even to one that is off. */
  *attach(id: string, machine: string): Coroutine<DiskResult> {
    return yield* this.run(id, (disk) => this.attachDisk(disk, machine));
  }

  /** Takes a disk from a machine, even while it is in use. Returns an error or undefined. */
  *detach(id: string, machine: string): Coroutine<string | undefined> {
    const result = yield* this.run(id, (disk) => this.detachDisk(disk, machine));
    return typeof result === 'string' && this.disks.has(id) ? result : undefined;
  }

  /** Enlarges a disk. Its file system keeps its size until the machine grows it. */
  *resize(id: string, bytes: number): Coroutine<DiskResult> {
    if (bytes > maxBytes) return tooLarge;
    return yield* this.run(id, (disk) => this.resizeDisk(disk, roundUp(bytes)));
  }

  /** Called by the kernel with a machine's message, or when an operation's time has passed. */
  receive(message: DiskReply): void {
    const disk = this.disks.get(message.id);
    if (disk === undefined) return;
    if (message.type === 'done') disk.operations[0]?.resume(message.refusal);
    else if (message.type === 'write') disk.content.apply(message.change);
    else if (message.type === 'format') disk.fileSystem = message.fileSystem;
    else if (disk.info.state === 'attached')
      this.update(disk, { state: 'detached', machine: undefined });
  }

  /** Runs an operation after the disk's earlier ones. It goes on if the caller stops waiting. */
  private *run(
    id: string,
    operate: (disk: Disk) => Coroutine<string | void>,
  ): Coroutine<DiskResult> {
    const disk = this.disks.get(id);
    if (disk === undefined) return notFound(id);
    const { info, operations } = disk;
    const result = new Inbox<DiskResult>();
    const operation = function* (): Coroutine<string | void> {
      return info.state === 'deleted' ? notFound(id) : yield* operate(disk);
    };
    const finish = (error: unknown): void => {
      const outcome = typeof error === 'string' ? error : { ...info };
      operations.shift();
      operations[0]?.start();
      result.push(outcome);
    };
    operations.push(new CoroutineRunner(operation(), () => blocked, finish));
    if (operations.length === 1) operations[0]?.start();
    return (yield* take(result)) as DiskResult;
  }

  private *finishCreation(disk: Disk): Coroutine {
    yield* this.spend(disk, 'create');
    this.update(disk, {});
  }

  private *deleteDisk(disk: Disk): Coroutine<string | void> {
    if (disk.info.machine !== undefined) return inUse(disk.info);
    yield* this.spend(disk, 'delete');
    this.disks.delete(disk.info.id);
    this.update(disk, { state: 'deleted' });
  }

  private *attachDisk(disk: Disk, machine: string): Coroutine<string | void> {
    const { info } = disk;
    if (info.machine === machine) return;
    if (info.machine !== undefined) return inUse(info);
    const missing = rpcError('NotFound', `machine ${machine} does not exist`);
    if (this.siteOf(machine) === undefined) return missing;
    this.update(disk, { state: 'attaching', machine });
    yield* this.spend(disk, 'attach');
    const { id, zone, bytes } = info;
    const data = { fileSystem: disk.fileSystem, content: snapshotOf(disk.content) };
    const refusal = yield* this.command(disk, { verb: 'attach', id, zone, bytes, ...data });
    if (refusal === undefined) return this.update(disk, { state: 'attached' });
    this.update(disk, { state: 'detached', machine: undefined });
    return refusal === 'no machine'
      ? missing
      : rpcError('InvalidArgument', `disk ${id} is in ${zone}, and machine ${machine} is not`);
  }

  private *detachDisk(disk: Disk, machine: string): Coroutine {
    if (disk.info.machine !== machine) return;
    this.update(disk, { state: 'detaching' });
    yield* this.spend(disk, 'detach');
    yield* this.command(disk, { verb: 'detach', id: disk.info.id });
    this.update(disk, { state: 'detached', machine: undefined });
  }

  private *resizeDisk(disk: Disk, bytes: number): Coroutine {
    if (bytes <= disk.info.bytes) return;
    yield* this.spend(disk, 'resize');
    yield* this.command(disk, { verb: 'resize', id: disk.info.id, bytes });
    this.update(disk, { bytes });
  }

  /** Waits for the duration of an operation. */
  private *spend({ info: { id } }: Disk, operation: Operation): Coroutine {
    const { site } = this.machine;
    const ms = site.randomFor('disk operation', id).between(...durations[operation]);
    site.after(ms, this.address, { type: 'done', id } satisfies DiskReply);
    yield { op: 'done' };
  }

  /** Sends a command to the machine that has the disk, if any, and returns its refusal. */
  private *command({ info }: Disk, command: DiskCommand): Coroutine<string | undefined> {
    const { site } = this.machine;
    const to = this.siteOf(info.machine);
    if (to === undefined) return undefined;
    const event: DiskEvent = { type: 'disk', from: site.index, replyTo: this.address, command };
    site.send(to, diskLatencyMs, nicAddress, event);
    return (yield { op: 'done' }) as string | undefined;
  }

  private siteOf(machine: string | undefined): number | undefined {
    return stackOf({ machine: this.machine }).fabric.machines.find(({ name }) => name === machine)
      ?.site;
  }

  private update({ info }: Disk, change: Partial<DiskInfo>): void {
    const { id, zone, bytes, machine, state } = Object.assign(info, change);
    const record: DiskRecord = {
      type: 'disk',
      id,
      zone,
      bytes,
      state,
      ...(machine && { machine }),
    };
    this.machine.site.trace({ ...record });
  }
}

const services = new WeakMap<Machine, DiskService>();

/** Returns the disk service on the provider's machine. Its coroutines need a process to run them. */
export function diskServiceOf(machine: Machine): DiskService {
  const service = services.get(machine) ?? new DiskService(machine);
  services.set(machine, service);
  return service;
}
