/** The part of a network namespace that packet routing needs: its links and its sockets. */
import type { Links } from './links.ts';
import type { Netem } from './netem.ts';
import type { Netfilter } from './netfilter.ts';
import type { Packet } from './packet.ts';

export interface RoutedNamespace extends Links {
  readonly name: string;
  readonly isHost: boolean;
  /** The namespace's rules and flows. A Pod has none until a command in it needs them. */
  readonly filter: Netfilter | undefined;
  /** The qdisc of a Pod's eth0, if `tc` has set one. */
  readonly netem: Netem | undefined;
  /** The kernel parameters that were set for a Pod. */
  readonly parameters: ReadonlyMap<string, string>;
  /** Delivers a packet to the namespace's sockets. */
  deliver(packet: Packet): void;
}
