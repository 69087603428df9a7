/**
 * Who on the local network is there. ARP is asked only when a first packet has had no answer: while
 * all is well, nothing is to be seen of it. Linux asks three times, a second apart.
 */
import type { TimerHandle } from '../../kernel/index.ts';
import { type FabricMachine, nicAddress } from './fabric.ts';
import type { NetEvent } from './net-event.ts';
import type { Packet } from './packet.ts';
import type { Station } from './station.ts';

/** After the first packet has had no answer for a second, so many questions, a second apart. */
const questions = 2;
const patienceMs = 1_000;

interface Doubt {
  /** What waits for an answer, and will be told when there is none. */
  readonly packets: Packet[];
  asked: number;
  ticket?: TimerHandle;
}

export class Neighbours {
  private readonly station: Station;
  /** By site. */
  private readonly doubts = new Map<number, Doubt>();

  constructor(station: Station) {
    this.station = station;
  }

  /** A packet that expects an answer goes to a neighbour. */
  sent(to: FabricMachine, packet: Packet): void {
    const doubt = this.doubts.get(to.site);
    if (doubt === undefined) {
      this.doubts.set(to.site, { packets: [{ ...packet }], asked: 0 });
      return;
    }
    doubt.packets.push({ ...packet });
    if (doubt.asked === 0) this.ask(to, doubt);
  }

  /** It is silent: asked once more, or given up. @returns the packets that nobody will answer. */
  silent(site: number): readonly Packet[] {
    const doubt = this.doubts.get(site);
    const to = this.station.machineOf(site);
    if (doubt === undefined || to === undefined) return [];
    if (doubt.asked < questions) {
      this.ask(to, doubt);
      return [];
    }
    this.doubts.delete(site);
    return doubt.packets;
  }

  private ask(to: FabricMachine, doubt: Doubt): void {
    doubt.asked += 1;
    const { nic, site, self } = this.station;
    const question: NetEvent = { type: 'arp', from: site.index, isAnswer: false };
    nic.send(to, question, this.flight(`who has ${to.ip}?`, self.ip, to.ip));
    const silence: NetEvent = { type: 'silent', neighbour: to.site };
    doubt.ticket = site.after(patienceMs, nicAddress, silence);
  }

  /** Something has come from a neighbour: it is there. */
  heard(site: number): void {
    const ticket = this.doubts.get(site)?.ticket;
    if (ticket !== undefined) this.station.site.cancel(ticket);
    this.doubts.delete(site);
  }

  /** Another machine asks for this one, or answers. */
  receive({ from, isAnswer }: NetEvent & { readonly type: 'arp' }): void {
    const { nic, site, self } = this.station;
    const asking = this.station.machineOf(from);
    if (asking === undefined || !nic.accepts(asking, 0)) return;
    this.heard(from);
    if (isAnswer) return;
    const answer: NetEvent = { type: 'arp', from: site.index, isAnswer: true };
    nic.send(asking, answer, this.flight(`${self.ip} is at ${self.mac}`, self.ip, asking.ip));
  }

  clear(): void {
    this.doubts.clear();
  }

  private flight(what: string, src: string, dst: string) {
    const id = this.station.packetId();
    return { id, what: `ARP: ${what}`, protocol: 'arp', src, dst, isEncapsulated: false };
  }
}
