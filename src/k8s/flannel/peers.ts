/** Keeps the routes to the other nodes in step with their Node objects. */
import type { Node } from '../../api/types.gen.ts';
import { ChartGroup, type ChartInstance, type Site } from '../../kernel/index.ts';
import { type Backend, type SubnetLease, leaseOf } from './backend.ts';
import { peerChart, type peerMachine } from './peer-chart.ts';

export class Peers {
  private readonly backend: Backend;
  private readonly group: ChartGroup<typeof peerMachine>;
  private readonly byName = new Map<string, ChartInstance<typeof peerMachine, unknown>>();

  constructor(site: Site, subject: string, backend: Backend) {
    this.backend = backend;
    this.group = new ChartGroup(site, {
      chart: peerChart,
      subject,
      keeps: 8,
      perform: ({ type, lease }) => {
        if (lease === undefined) return;
        if (type === 'addRoutes') backend.add(lease);
        else backend.remove(lease);
      },
    });
  }

  /** The leases for which routes are installed. */
  get leases(): SubnetLease[] {
    return [...this.byName.values()].flatMap(({ context }) => context.lease ?? []);
  }

  update(node: Node): void {
    const { name } = node.metadata;
    let peer = this.byName.get(name);
    if (peer === undefined) this.byName.set(name, (peer = this.group.start(name, name, {})));
    const lease = leaseOf(node, this.backend);
    peer.send({ type: 'nodeSeen', lease, detail: lease && `${lease.subnet} → ${lease.publicIP}` });
  }

  delete({ metadata: { name } }: Node): void {
    this.byName.get(name)?.send({ type: 'nodeDeleted' });
    this.byName.delete(name);
  }

  /** Forgets the peers. Their routes stay, as they do when the real flanneld exits. */
  stop(): void {
    this.group.stop();
  }
}
