/**
 * Detects unreachable machines on the local network. ARP requests are sent only after a first
 * packet got no reply, so a healthy network shows no ARP traffic. Linux tries three times, a second
 * apart.
 */
import type { TimerHandle } from '../../kernel/index.ts';
import { type FabricMachine, nicAddress } from './fabric.ts';
import type { NetEvent } from './net-event.ts';
import { Flight } from './nic.ts';
import type { Packet } from './packet.ts';
import type { LinkLayer } from './link-layer.ts';

/** The number of ARP requests, a second apart, after the first packet got no reply for a second. */
const maxArpRequests = 2;
const arpTimeoutMs = 1_000;

interface PendingNeighbour {
  /** The packets that wait for a reply. Their senders get an error if the neighbour stays silent. */
  readonly packets: Packet[];
  requests: number;
  timer?: TimerHandle;
}

export class Neighbours {
  private readonly station: LinkLayer;
  /** The unconfirmed neighbours, by site index. */
  private readonly unconfirmed = new Map<number, PendingNeighbour>();

  constructor(station: LinkLayer) {
    this.station = station;
  }

  /** Records that a packet that expects a reply was sent to a neighbour. */
  sent(to: FabricMachine, packet: Packet): void {
    const pending = this.unconfirmed.get(to.site);
    if (pending === undefined) {
      this.unconfirmed.set(to.site, { packets: [{ ...packet }], requests: 0 });
      return;
    }
    pending.packets.push({ ...packet });
    if (pending.requests === 0) this.sendArpRequest(to, pending);
  }

  /**
   * Handles an ARP timeout by retrying or giving up.
   * @returns the packets that have failed.
   */
  handleTimeout(site: number): readonly Packet[] {
    const pending = this.unconfirmed.get(site);
    const to = this.station.machineOf(site);
    if (pending === undefined || to === undefined) return [];
    if (pending.requests < maxArpRequests) {
      this.sendArpRequest(to, pending);
      return [];
    }
    this.unconfirmed.delete(site);
    return pending.packets;
  }

  private sendArpRequest(to: FabricMachine, pending: PendingNeighbour): void {
    pending.requests += 1;
    const { nic, site, self } = this.station;
    const request: NetEvent = { type: 'arp', from: site.index, isAnswer: false };
    nic.send(to, request, this.flight(`who has ${to.ip}?`, self.ip, to.ip));
    const silence: NetEvent = { type: 'silent', neighbour: to.site };
    pending.timer = site.after(arpTimeoutMs, nicAddress, silence);
  }

  /** Marks a neighbour as reachable because a packet has arrived from it. */
  confirm(site: number): void {
    if (this.unconfirmed.size === 0) return;
    const timer = this.unconfirmed.get(site)?.timer;
    if (timer !== undefined) this.station.site.cancel(timer);
    this.unconfirmed.delete(site);
  }

  /** Handles an ARP request or reply from another machine. */
  receive({ from, isAnswer }: NetEvent & { readonly type: 'arp' }): void {
    const { nic, site, self } = this.station;
    const sender = this.station.machineOf(from);
    if (sender === undefined || !nic.accepts(sender, 0)) return;
    this.confirm(from);
    if (isAnswer) return;
    const answer: NetEvent = { type: 'arp', from: site.index, isAnswer: true };
    nic.send(sender, answer, this.flight(`${self.ip} is at ${self.mac}`, self.ip, sender.ip));
  }

  clear(): void {
    this.unconfirmed.clear();
  }

  private flight(what: string, src: string, dst: string) {
    const id = this.station.packetId();
    return { id, what: `ARP: ${what}`, flight: new Flight('arp', { src, dst }) };
  }
}
