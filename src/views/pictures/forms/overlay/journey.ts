/** Turns a packet's hops into the stops that it made on each machine. */
import type { Hop } from '../../../diagrams/request-path/tracker.ts';

export interface Stop {
  readonly type: 'socket' | 'veth' | 'bridge' | 'wraps' | 'unwraps' | 'card';
  readonly device: string;
  /** The packet's ttl on its way to this stop. */
  readonly ttl: number | undefined;
  /** Whether the machine lowered the ttl since the previous stop. */
  readonly isRouted: boolean;
}

/** The part of a journey on one machine. */
export interface Leg {
  readonly machine: string;
  readonly stops: Stop[];
  /** The last hop on this machine, whose addresses are those after any NAT. */
  last: Hop;
  /** The machine that it was sent on to. */
  next?: string;
  /** The outer packet's destination, as `IP:PORT`. */
  tunnel?: string;
}

const stopTypes: Readonly<Record<string, Stop['type']>> = {
  socket: 'socket',
  veth: 'veth',
  bridge: 'bridge',
  encapsulate: 'wraps',
  decapsulate: 'unwraps',
  wire: 'card',
};

/** A bridge stands for its veths, and a tunnel's device for the network card below it. */
const includedTypes: Partial<Record<Stop['type'], Stop['type']>> = {
  bridge: 'veth',
  wraps: 'card',
  unwraps: 'card',
};

/** Returns false if the previous stop stands for this one too. */
function addStop(stops: Stop[], stop: Stop): boolean {
  const previous = stops.at(-1);
  if (previous !== undefined) {
    const isSameBridge = stop.type === 'bridge' && previous.device === stop.device;
    if (isSameBridge || includedTypes[previous.type] === stop.type) return false;
    if (!stop.isRouted && includedTypes[stop.type] === previous.type) stops.pop();
  }
  stops.push(stop);
  return true;
}

export function legsOf(hops: readonly Hop[]): Leg[] {
  const legs: Leg[] = [];
  let ttl: number | undefined;
  let isRouted = false;
  for (const hop of hops) {
    const { machine, where, device, note, detail } = hop;
    let leg = legs.at(-1);
    if (leg?.machine !== machine) {
      leg = { machine, stops: [], last: hop };
      legs.push(leg);
    }
    leg.last = hop;
    if (detail?.ttl !== undefined) {
      isRouted ||= ttl !== undefined && detail.ttl < ttl;
      ({ ttl } = detail);
    }
    if (where === 'wire') leg.next = note;
    if (where === 'encapsulate') leg.tunnel = note.slice(note.lastIndexOf(' ') + 1);
    const type = stopTypes[where] ?? (leg.stops.length === 0 ? 'card' : undefined);
    if (type === undefined) continue;
    if (addStop(leg.stops, { type, device, ttl, isRouted })) isRouted = false;
  }
  return legs;
}
