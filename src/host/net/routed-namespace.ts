/** The part of a network namespace that packet routing needs: its links and its sockets. */
import type { Links } from './links.ts';
import type { Packet } from './packet.ts';

export interface RoutedNamespace extends Links {
  readonly name: string;
  readonly isHost: boolean;
  /** Delivers a packet to the namespace's sockets. */
  deliver(packet: Packet): void;
}
