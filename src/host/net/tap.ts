/** Packet capture at a device, for tcpdump. */
import type { Direction, Packet } from './packet.ts';

/** A packet seen at one device. Later hops modify `packet`, so copy it to keep it. */
export interface CapturedPacket {
  readonly packet: Packet;
  /** The network namespace that the device is in. */
  readonly namespace: string;
  readonly device: string;
  readonly direction: Direction;
  /** The outer addresses, if the packet is encapsulated in VXLAN. */
  readonly tunnel?: { readonly src: string; readonly dst: string } | undefined;
}

/** A callback for every packet except those of brief connections. */
export type Tap = (captured: CapturedPacket) => void;
