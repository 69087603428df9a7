/** Tracks what a cloud's provider runs: its disks, its node pool, and the number of nodes over time. */
import { type NodePool, nodePools, poolZones } from '../../api/node-pool.ts';
import type { ApiObject } from '../../api/object.ts';
import type { PersistentVolume } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { DiskRecord } from '../../trace/records.ts';
import type { DiskView, NodeCount, PoolMembership, ProviderView } from '../provider-views.ts';

export interface DiskChange {
  readonly at: Ms;
  readonly change: `disk-${'created' | 'attached' | 'detached' | 'resized' | 'deleted'}`;
  readonly record: DiskRecord;
  readonly before: DiskRecord | undefined;
}

const maxDiskChanges = 200;

/** Returns what has happened to a disk. A step that has only begun is not narrated. */
export function diskChangeOf(
  before: DiskRecord | undefined,
  { state, bytes }: DiskRecord,
): DiskChange['change'] | undefined {
  if (state === 'deleted') return 'disk-deleted';
  if (before === undefined) return 'disk-created';
  if (bytes !== before.bytes) return 'disk-resized';
  if (state === 'attached') return before.state === 'attaching' ? 'disk-attached' : undefined;
  return state === 'detached' && /^(attached|detaching)$/.test(before.state)
    ? 'disk-detached'
    : undefined;
}

export class ProviderObserver {
  /** The name of the provider's machine. */
  readonly machine: string;
  pool: NodePool | undefined;
  nodeCounts: readonly NodeCount[];
  private readonly records = new Map<string, DiskRecord>();
  private diskChanges: readonly DiskChange[] = [];
  /** By `volumeHandle`. */
  private readonly volumes = new Map<string, PersistentVolume>();
  private readonly machines: ReadonlyMap<string, unknown>;

  /** @param machines the existing ones. Their owner keeps the map up to date. */
  constructor(machine: string, machines: ReadonlyMap<string, unknown>, first: NodeCount) {
    this.machines = machines;
    this.machine = machine;
    this.nodeCounts = [first];
  }

  /** The existing disks, oldest first. */
  get disks(): DiskView[] {
    return [...this.records.values()].map(({ id, zone, bytes, machine, state }) => {
      const volume = this.volumes.get(id);
      const claim = volume?.spec?.claimRef?.name;
      return {
        ...{ id, zone, bytes, state },
        ...(machine !== undefined && { machine }),
        ...(volume && { volume: volume.metadata.uid }),
        ...(claim !== undefined && { claim }),
      };
    });
  }

  get view(): ProviderView {
    const coming = (this.pool?.status?.machines ?? [])
      .filter(({ name, phase }) => phase === 'Creating' && !this.machines.has(name))
      .map(({ name, zone }) => ({ name, zone }));
    return { zones: poolZones, coming, disks: this.disks, nodeCounts: this.nodeCounts };
  }

  membershipOf(name: string): PoolMembership | undefined {
    const member = this.pool?.status?.machines?.find((each) => each.name === name);
    if (member === undefined) return undefined;
    const { phase, revision } = member;
    return { phase, revision, isOutdated: revision < (this.pool?.spec.revision ?? 0) };
  }

  diskChangesSince(start: Ms): DiskChange[] {
    return this.diskChanges.filter(({ at }) => at >= start);
  }

  takeDisk(at: Ms, record: DiskRecord): void {
    const before = this.records.get(record.id);
    const change = diskChangeOf(before, record);
    if (change !== undefined)
      this.diskChanges = [
        ...this.diskChanges.slice(-maxDiskChanges),
        { at, change, record, before },
      ];
    if (record.state === 'deleted') this.records.delete(record.id);
    else this.records.set(record.id, record);
  }

  countNodes(at: Ms, count: number): void {
    this.nodeCounts = [...this.nodeCounts, { at, count }];
  }

  /** Returns whether the object is the pool or a disk's volume. */
  takeWrite(object: ApiObject, isGone: boolean): boolean {
    if (object.kind === nodePools.kind && object.apiVersion.startsWith(nodePools.group)) {
      this.pool = isGone ? undefined : (object as NodePool);
      return true;
    }
    const volume = object as PersistentVolume;
    const handle = object.kind === 'PersistentVolume' ? volume.spec?.csi?.volumeHandle : undefined;
    if (handle === undefined) return false;
    if (isGone) this.volumes.delete(handle);
    else this.volumes.set(handle, volume);
    return true;
  }
}
