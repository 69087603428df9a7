import { type Site, wordOf } from '../../kernel/index.ts';
import { reportDrop } from './call-tracer.ts';
import { type Fabric, type FabricMachine, nicAddress } from './fabric.ts';
import { reportChange } from '../processes/command-tracer.ts';
import type { SendingProgram } from './sending-program.ts';

/** The description of packets in transit, for the trace. A connection uses one for all its packets. */
export class Flight {
  readonly protocol: string;
  readonly src: string;
  readonly dst: string;
  readonly isEncapsulated: boolean;
  /** The program that sent the packet, if known. */
  readonly program: string;
  /** Whether the packet belongs to a connection that is not traced hop by hop. */
  readonly isBrief: boolean;
  /** The hashes of the texts. */
  readonly words: readonly [protocol: number, src: number, dst: number, program: number];

  // oxlint-disable-next-line max-params -- the fields of a trace record
  constructor(
    protocol: string,
    { src, dst }: { readonly src: string; readonly dst: string },
    isEncapsulated = false,
    program = '',
    isBrief = false,
  ) {
    this.protocol = protocol;
    this.src = src;
    this.dst = dst;
    this.isEncapsulated = isEncapsulated;
    this.program = program;
    this.isBrief = isBrief;
    this.words = [wordOf(protocol), wordOf(src), wordOf(dst), wordOf(program)];
  }
}

/** A packet in transit. */
export interface PacketInFlight {
  /** Set if a user's program sends it. */
  readonly sentBy?: SendingProgram | undefined;
  readonly id: number;
  readonly what: string;
  readonly flight: Flight;
  /** The visitor's call that it belongs to. Such a packet's flight is not traced. */
  readonly call?: number;
}

const noEnds = { src: '', dst: '' };
const [plainFlight, encapsulatedFlight] = [new Flight('', noEnds), new Flight('', noEnds, true)];

/** Returns the flight of a visitor's packet, which needs no description. */
export const untracedFlight = (isEncapsulated: boolean): Flight =>
  isEncapsulated ? encapsulatedFlight : plainFlight;

const flightWord = wordOf('flight');

/** A machine's network card and cable, with their injected faults. */
export class Nic {
  /** Whether the link is down, because the cable is unplugged or the interface was set down. */
  isCut = false;
  /**
   * Whether only the kernel keeps the link down. The BMC can still use it, and a reboot restores
   * it.
   */
  isSetDown = false;
  /** The names of machines to and from which all packets are dropped. */
  readonly blocked = new Set<string>();
  /** The fraction of outgoing packets that are lost, from 0 to 1. */
  loss = 0;
  /** Added to every outgoing packet, as `tc netem delay` does. */
  extraDelayMs = 0;
  /** The maximum random delay added to each packet. Packets stay in order. */
  jitterMs = 0;
  private readonly site: Site;
  private readonly fabric: Fabric;
  private readonly name: string;
  private readonly nameWord: number;
  private readonly lastDue = new Map<number, number>();

  constructor(site: Site, fabric: Fabric, name: string) {
    this.site = site;
    this.fabric = fabric;
    this.name = name;
    this.nameWord = wordOf(name);
  }

  /** Unplugs the cable, or plugs it back in. */
  cut(isCut: boolean): void {
    if (this.isCut !== isCut) reportChange();
    this.isCut = isCut;
    this.isSetDown = false;
    this.site.trace({ type: 'cable', machine: this.name, isCut });
  }

  /** `ip link set eth0 down`, and `up`. */
  setDown(isDown: boolean): void {
    const hasCable = !this.isCut || this.isSetDown;
    this.cut(isDown);
    this.isSetDown = isDown && hasCable;
  }

  /** Clears the kernel's settings for the link, as at power-off. */
  reset(): void {
    if (this.isSetDown) this.cut(false);
    this.loss = 0;
    this.extraDelayMs = 0;
    this.jitterMs = 0;
  }

  /** Sends plain data to another machine's card. Returns false if it is dropped on the way out. */
  send(to: FabricMachine, event: unknown, packet: PacketInFlight, isCut = this.isCut): boolean {
    const { site } = this;
    if (isCut || this.blocked.has(to.name)) {
      return this.drop(packet.id, isCut ? 'link down' : `blocked ${to.name}`, packet.call);
    }
    if (this.isLost()) return this.drop(packet.id, 'lost', packet.call);
    const jitter =
      this.jitterMs > 0 ? site.randomFor('packet delay').fraction() * this.jitterMs : 0;
    const due = Math.max(
      site.now + this.fabric.latencyMs + this.extraDelayMs + jitter,
      this.lastDue.get(to.site) ?? 0,
    );
    this.lastDue.set(to.site, due);
    site.send(to.site, due - site.now, nicAddress, event);
    this.traceFlight(packet, to.name, due);
    return true;
  }

  /** Decides whether the next outgoing packet is lost. */
  isLost(): boolean {
    return this.loss > 0 && this.site.randomFor('packet loss').fraction() < this.loss;
  }

  /** Whether a packet from a machine is accepted. Traces the drop if it is not. */
  accepts(from: FabricMachine | undefined, id: number, isCut = this.isCut, call = 0): boolean {
    if (isCut) return this.drop(id, 'link down', call);
    if (from !== undefined && this.blocked.has(from.name)) {
      return this.drop(id, `blocked ${from.name}`, call);
    }
    return true;
  }

  /** Traces a packet in transit. */
  traceFlight({ id, what, flight, call, sentBy }: PacketInFlight, to: string, dueAt: number): void {
    if (call) return;
    const { site, name, nameWord } = this;
    const { protocol, src, dst, isEncapsulated, program, isBrief, words } = flight;
    const hash = site.beginRecord();
    hash.mix(flightWord);
    hash.number(id);
    hash.mix(nameWord);
    hash.mix(to === name ? nameWord : wordOf(to));
    hash.number(dueAt);
    hash.text(what);
    hash.mix(words[0]);
    hash.mix(words[1]);
    hash.mix(words[2]);
    hash.boolean(isEncapsulated);
    hash.mix(words[3]);
    hash.boolean(isBrief);
    site.report({
      type: 'flight',
      id,
      from: name,
      to,
      dueAt,
      what,
      protocol,
      src,
      dst,
      encapsulated: isEncapsulated,
      program,
      isBrief,
      sentBy,
    });
  }

  /** Traces a dropped packet. Always returns false. */
  drop(id: number, reason: string, call = 0): false {
    if (call !== 0) reportDrop(this.site, call, { reason });
    else this.site.trace({ type: 'drop', id, machine: this.name, reason });
    return false;
  }
}
