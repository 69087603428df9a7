/** The connections to Services in one conntrack table, each run by its statechart. */
import { ChartGroup, type ChartInstance, type Site } from '../../kernel/index.ts';
import type { Packet } from './packet.ts';
import {
  serviceConnectionChart,
  type ServiceConnectionEffect,
  type serviceConnectionMachine,
} from './service-connection-chart.ts';

export interface ServiceConnectionItem {
  /** The Service, as `namespace/name`. */
  readonly service: string;
  /** Executes an effect. It is replaced once conntrack has recorded the connection. */
  perform(effect: ServiceConnectionEffect['type']): void;
  /** Returns the time at which conntrack forgets it, unless another packet comes first. */
  expiresAt(): number;
}

export type ServiceConnection = ChartInstance<
  typeof serviceConnectionMachine,
  ServiceConnectionItem
>;

/** Expiry is checked at whole seconds, and no further ahead than this. */
const horizonMs = 3_600_000;

export class ServiceConnections {
  private readonly site: Site;
  private readonly address: number;
  private readonly group: ChartGroup<typeof serviceConnectionMachine, ServiceConnectionItem>;
  private checkAt = Infinity;

  constructor(site: Site) {
    this.site = site;
    this.address = site.register(this);
    this.group = new ChartGroup(site, {
      chart: serviceConnectionChart,
      subject: 'conntrack',
      keeps: 64,
      perform: ({ type }, item) => item.perform(type),
    });
  }

  /**
   * Starts a connection whose first packet has matched one of kube-proxy's rules.
   *
   * @param comment the rule's comment, which starts with the Service's name.
   */
  start(
    { protocol, src, sport, dst, dport }: Packet,
    comment: string,
    perform: ServiceConnectionItem['perform'],
  ): ServiceConnection {
    const [service = ''] = comment.split(/[: ]/, 1);
    // If the packet is dropped before conntrack records it, the connection expires at once.
    const { now } = this.site;
    this.checkAfter(now);
    const item = { service, perform, expiresAt: () => now };
    return this.group.start(`${protocol} ${src}:${sport} → ${dst}:${dport}`, item, {});
  }

  /** Makes sure that expiry is checked soon after a time. */
  checkAfter(time: number): void {
    const at = Math.floor(time / 1_000) * 1_000 + 1_000;
    if (at >= this.checkAt || at - this.site.now > horizonMs) return;
    this.checkAt = at;
    this.site.after(at - this.site.now, this.address, { at });
  }

  /** Called by the kernel only. */
  receive({ at }: { readonly at: number }): void {
    if (at !== this.checkAt) return;
    this.checkAt = Infinity;
    let next = Infinity;
    for (const connection of this.group.running) {
      const expiresAt = connection.item.expiresAt();
      if (expiresAt < this.site.now) connection.send({ type: 'timeout' });
      else next = Math.min(next, expiresAt);
    }
    this.checkAfter(next);
  }
}
