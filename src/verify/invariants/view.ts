/** What invariants look at: etcd's objects, as the trace tells of them, and the machines. */
import type { ApiObject } from '../../api/object.ts';
import { type Machine, type Process } from '../../host/index.ts';
import { stackOf } from '../../host/net/stack.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import { type WriteRecord, recordOf } from '../../trace/records.ts';
import type { Change } from './invariant.ts';
import { RaftLedger } from './raft-ledger.ts';

/** What a world must be for its view. */
export interface Watched {
  readonly machines: ReadonlyMap<string, Machine>;
  readonly plan: { readonly epoch: number };
}

const nodeDaemons = ['containerd', 'kubelet'];
const controlPlaneDaemons = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** Without these a machine does not do its job. */
const daemons = {
  workstation: [],
  'load-balancer': ['haproxy'],
  worker: nodeDaemons,
  'control-plane': [...nodeDaemons, ...controlPlaneDaemons],
};

/** Who asked for what. */
interface Asked {
  readonly verb: string;
  readonly user: string;
}

const nobody: Asked = { verb: '', user: '' };

export class ClusterView extends ClusterState {
  /** When each Node was last changed in what the scheduler goes by. */
  readonly nodeChangedAt = new Map<string, Ms>();
  /** StatefulSets, by uid, of which a Pod was taken away by a label. */
  readonly relabelled = new Set<string>();
  readonly raft = new RaftLedger();
  /** The last moment at which something was broken. */
  brokenAt: Ms = 0;
  /** The requests that are being worked on, by their server's site and their number there. */
  private readonly requests = new Map<unknown, Asked>();
  private readonly watched: Watched;

  constructor(watched: Watched) {
    super();
    this.watched = watched;
  }

  get machines(): ReadonlyMap<string, Machine> {
    return this.watched.machines;
  }

  /** Simulated ms since 1970. */
  get clock(): number {
    return this.watched.plan.epoch + this.now;
  }

  /** Takes one entry of the trace. Returns the change that safety depends on, if it is one. */
  take(entry: TraceEntry): Change | undefined {
    const before = this.apply(entry);
    const { at, site, record } = entry;
    if (record.type === 'sandbox') return { type: 'sandbox' };
    // Health is looked at once a second: a server that is back sooner has ended all watches all the same.
    const isServer = record.type === 'daemon' && record['name'] === 'kube-apiserver';
    if (record.type === 'cable' || isServer) this.brokenAt = at;
    if (record.type === 'request') {
      const [verb, user] = [String(record['verb']), String(record['user'])];
      this.requests.set(`${site} ${String(record['id'])}`, { verb, user });
    }
    // What has failed at the server may still be committed.
    if (record.type === 'response' && Number(record['status']) < 500) {
      this.requests.delete(`${site} ${String(record['id'])}`);
    }
    const written = recordOf(entry);
    if (written?.type === 'raft') {
      return { type: 'raft', record: written, before: this.raft.take(written) };
    }
    return written?.type === 'write' ? this.changeOf(site, written, before) : undefined;
  }

  private changeOf(
    site: number,
    { object, verb, request }: WriteRecord,
    before: ApiObject | undefined,
  ): Change {
    const asked = this.requests.get(`${site} ${String(request)}`) ?? nobody;
    const isGone = verb === 'delete';
    if (object.kind === 'Node' && (isGone || specOf(before) !== specOf(object))) {
      this.nodeChangedAt.set(object.metadata.name, this.now);
    }
    return { type: 'write', request: asked.verb, user: asked.user, object, isGone, before };
  }

  /** Remembers the moment if something is broken: then nothing is promised for a while. */
  noteHealth(): void {
    if (!this.isSound) this.brokenAt = this.now;
  }

  /** All machines, cables, disks and daemons work. */
  get isSound(): boolean {
    if ([...this.hardware.values()].some(({ isCableCut }) => isCableCut)) return false;
    for (const machine of this.machines.values()) {
      const { role } = machine.description;
      if (!machine.isOn || machine.fsyncMs > 1) return false;
      if (stackOf({ machine }).nic.blocked.size > 0) return false;
      const running = new Set([...machine.processes.values()].map(programOf));
      if (!daemons[role].every((name) => running.has(name))) return false;
    }
    return true;
  }
}

const programOf = ({ program }: Process): string => program.name;
const specOf = (object: ApiObject | undefined): unknown =>
  (object as { spec?: unknown } | undefined)?.spec;
