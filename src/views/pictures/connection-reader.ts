/** Asks a machine's packet filter about a new TCP connection. It runs in the machine's thread. */
import { enforcerOf } from '../../addons/policy-enforcement.ts';
import type { Machine } from '../../host/index.ts';
import { stackOf } from '../../host/net/index.ts';
import { blankPacket, type Packet } from '../../host/net/packet.ts';

export interface ConnectionQuery {
  readonly type: 'connection';
  /** The chain of the filter table at which the packet starts. */
  readonly chain: string;
  readonly src: string;
  readonly dst: string;
  readonly dport: number;
}

export interface ConnectionReading {
  readonly isAccepted: boolean;
  /** The add-on that enforces NetworkPolicies on the machine. */
  readonly enforcer: string | undefined;
}

export function readConnection(
  machine: Machine,
  { chain, src, dst, dport }: ConnectionQuery,
): ConnectionReading {
  const { filter } = stackOf({ machine });
  const ends = { src, sport: 49_152, dst, dport };
  const packet: Packet = { ...blankPacket(0, 0), protocol: 'tcp', kind: 'SYN', ...ends };
  return { isAccepted: filter.wouldAccept(chain, packet), enforcer: enforcerOf(filter.tables) };
}
