/**
 * The events that a network stack receives: from the wire, from its own machine and from timers.
 */
import type { DiskEvent } from '../block-devices/messages.ts';
import type { Packet } from './packet.ts';

/**
 * IPMI chassis control commands. Only `soft` lets the operating system shut down first. `erase` is
 * not IPMI's: it powers a disposable machine off and discards its disk. Nor are a hypervisor's
 * `create` and `delete`.
 */
export type PowerVerb =
  | 'status'
  | 'on'
  | 'off'
  | 'cycle'
  | 'reset'
  | 'soft'
  | 'erase'
  | 'create'
  | 'delete';

export interface PowerResponse {
  /** False if the command does not apply: to a machine that does not exist, or a reset while the power is off. */
  readonly isDone: boolean;
  readonly isOn: boolean;
}

/** The fields of a packet that a TCP connection reads. */
export type Segment = Pick<
  Packet,
  'kind' | 'seq' | 'ack' | 'payload' | 'from' | 'site' | 'call' | 'command'
>;

/** A segment of a brief connection. It goes directly to the peer connection, without hops. */
export interface BriefSegment extends Segment {
  readonly type: 'segment';
  readonly to: number;
}

/**
 * An ARP request or reply for a floating address, or the timeout of a request. `enable` is no
 * packet: it tells a machine that the network now has such addresses.
 */
export interface FloatingEvent {
  readonly type: 'floating';
  readonly step: 'enable' | 'request' | 'reply' | 'timeout';
  readonly ip: string;
  readonly from: number;
}

export type NetEvent =
  | BriefSegment
  | FloatingEvent
  | DiskEvent
  /** A frame from the wire. `vxlan` is true if it is encapsulated in a datagram for port 8472. */
  | {
      readonly type: 'frame';
      readonly hop: number;
      readonly vxlan?: boolean;
      readonly packet: Packet;
    }
  /** A packet that stays on this machine. */
  | { readonly type: 'local'; readonly namespace: string; readonly packet: Packet }
  | { readonly type: 'dequeue'; readonly namespace: string }
  | { readonly type: 'timer'; readonly connection: number; readonly id: string }
  | { readonly type: 'neighbourFailed'; readonly packet: Packet }
  /** An ARP request or reply from the site `from`. */
  | { readonly type: 'arp'; readonly from: number; readonly isAnswer: boolean }
  | { readonly type: 'silent'; readonly neighbour: number }
  /** A command for the BMC, and its response. */
  | {
      readonly type: 'power';
      readonly from: number;
      readonly id: number;
      readonly verb: PowerVerb;
      /** The typed command that has sent it, or 0. */
      readonly command: number;
      /** Whether it is a step of a program such as minikube, and so not a fault. */
      readonly isRoutine?: true;
      /** Whether it goes through the hypervisor, so that no fault of the network affects it. */
      readonly isDirect?: true;
      /** The hollow node or the zone to switch instead of the machine that hosts it. */
      readonly target?: string;
      /** The hardware that a virtual machine has from its next boot. */
      readonly size?: MachineSize | undefined;
    }
  | { readonly type: 'power-answer'; readonly id: number; readonly answer: PowerResponse };

export interface MachineSize {
  readonly cpus: number;
  readonly memoryBytes: number;
}
