/** The state that invariants check: etcd's objects according to the trace, and the machines. */
import type { Node, VolumeAttachment } from '../../api/types.gen.ts';
import type { ApiObject } from '../../api/object.ts';
import { type Machine, type Process } from '../../host/index.ts';
import { stackOf } from '../../host/net/stack.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import { type WriteRecord, recordOf } from '../../trace/records.ts';
import { DiskLedger } from './disk-ledger.ts';
import type { Change } from './invariant.ts';
import { RaftLedger } from './raft-ledger.ts';

/** The parts of a world that the view needs. */
export interface WatchedWorld {
  readonly machines: ReadonlyMap<string, Machine>;
  readonly plan: { readonly epoch: number };
}

const nodeDaemons = ['containerd', 'kubelet'];
const controlPlaneDaemons = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** The daemons that each role of machine needs to work. */
const daemons = {
  workstation: [],
  'load-balancer': ['haproxy'],
  'hollow-host': ['hollow-nodes'],
  worker: nodeDaemons,
  'control-plane': [...nodeDaemons, ...controlPlaneDaemons],
};

const standaloneDaemons = controlPlaneDaemons.filter((name) => name !== 'kube-scheduler');

/** The verb and user of a request. */
interface RequestOrigin {
  readonly verb: string;
  readonly user: string;
}

const unknownOrigin: RequestOrigin = { verb: '', user: '' };

export class InvariantView extends ClusterState {
  /** When each Node's spec, which the scheduler depends on, last changed. */
  readonly nodeChangedAt = new Map<string, Ms>();
  /** The uids of StatefulSets that lost a Pod through a label change. */
  readonly relabelled = new Set<string>();
  readonly raft = new RaftLedger();
  readonly disks = new DiskLedger();
  /** The last time at which a fault was active. */
  brokenAt: Ms = 0;
  /** The requests in progress, by their server's site and their id. */
  private readonly requests = new Map<unknown, RequestOrigin>();
  private readonly watched: WatchedWorld;

  constructor(watched: WatchedWorld) {
    super();
    this.watched = watched;
  }

  get machines(): ReadonlyMap<string, Machine> {
    return this.watched.machines;
  }

  /** The simulated time, in ms since 1970. */
  get clock(): number {
    return this.watched.plan.epoch + this.now;
  }

  /** Applies a trace entry. Returns the change for the safety checks, if it is one. */
  handleEntry(entry: TraceEntry): Change | undefined {
    const before = this.apply(entry);
    const { at, site, record } = entry;
    if (record.type === 'sandbox') return { type: 'sandbox' };
    if (record.type === 'disk-write') {
      const [id, machine] = [String(record['id']), String(record['machine'])];
      this.disks.noteWrite(id, this.machines.get(machine), String(record['path']));
      return { type: 'disk-write', id, machine };
    }
    // Health is checked once a second, but even a faster restart of the server ends all watches.
    const isServer = record.type === 'daemon' && record['name'] === 'kube-apiserver';
    if (record.type === 'cable' || isServer) this.brokenAt = at;
    if (record.type === 'request') {
      const [verb, user] = [String(record['verb']), String(record['user'])];
      this.requests.set(`${site} ${String(record['id'])}`, { verb, user });
    }
    // A request that failed with a server error may still be committed.
    if (record.type === 'response' && Number(record['status']) < 500) {
      this.requests.delete(`${site} ${String(record['id'])}`);
    }
    const written = recordOf(entry);
    if (written?.type === 'raft') {
      return { type: 'raft', record: written, before: this.raft.add(written) };
    }
    if (written?.type === 'disk') {
      this.disks.records.set(written.id, written);
      return { type: 'disk', record: written };
    }
    if (written?.type === 'container' && written.state === 'running' && this.disks.records.size > 0)
      return { type: 'container-start', record: written };
    return written?.type === 'write' ? this.changeOf(site, written, before) : undefined;
  }

  private changeOf(
    site: number,
    { object, verb, request }: WriteRecord,
    before: ApiObject | undefined,
  ): Change {
    const origin = this.requests.get(`${site} ${String(request)}`) ?? unknownOrigin;
    const isGone = verb === 'delete';
    if (object.kind === 'Node' && (isGone || specOf(before) !== specOf(object))) {
      this.nodeChangedAt.set(object.metadata.name, this.now);
    }
    return { type: 'write', request: origin.verb, user: origin.user, object, isGone, before };
  }

  /** Records the time if a fault is active. Liveness is not required for a while after that. */
  noteHealth(): void {
    if (!this.isHealthy) this.brokenAt = this.now;
  }

  /** Whether all machines, cables, disks and daemons work, and no node is under pressure. */
  get isHealthy(): boolean {
    if ([...this.hardware.values()].some(({ isCableCut }) => isCableCut)) return false;
    // A disk stays six more minutes with a Node that was deleted before it had unmounted the disk.
    for (const { spec } of this.of<VolumeAttachment>('VolumeAttachment').values())
      if (this.find('Node', spec.nodeName) === undefined) return false;
    for (const machine of this.machines.values()) {
      const { role, isStandalone, zone } = machine.description;
      if (!machine.exists) continue;
      if (!machine.isOn || machine.fsyncMs > 1) return false;
      if (machine.hollowPower?.isAnyOff) return false;
      if (stackOf({ machine }).nic.blocked.size > 0) return false;
      const running = new Set([...machine.processes.values()].map(programOf));
      if (!(isStandalone ? standaloneDaemons : daemons[role]).every((name) => running.has(name)))
        return false;
      if (zone !== undefined && !running.has('csi-disk-node')) return false;
      const { conditions = [] } = this.find<Node>('Node', machine.name)?.status ?? {};
      if (conditions.some(({ type, status }) => type.endsWith('Pressure') && status === 'True'))
        return false;
    }
    return true;
  }
}

const programOf = ({ program }: Process): string => program.name;
const specOf = (object: ApiObject | undefined): unknown =>
  (object as { spec?: unknown } | undefined)?.spec;
