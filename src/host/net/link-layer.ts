/** The part of the network stack that ARP and the BMC use to reach other machines directly. */
import type { Site } from '../../kernel/index.ts';
import type { FabricMachine } from './fabric.ts';
import type { Nic } from './nic.ts';

export interface LinkLayer {
  readonly site: Site;
  readonly self: FabricMachine;
  readonly nic: Nic;
  /** Returns a packet id that is unique in the whole world. */
  packetId(): number;
  machineOf(site: number): FabricMachine | undefined;
}
