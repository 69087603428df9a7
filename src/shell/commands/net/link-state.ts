/** The state of a device, which for a machine's eth0 is kept in its network card. */
import type { Process } from '../../../host/index.ts';
import type { Device } from '../../../host/net/device.ts';
import type { NetemSettings } from '../../../host/net/netem.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { notSimulatedError } from '../../command.ts';
import type { ShownDevice } from './ip/format.ts';
import { netNamespaceOf } from './net-command.ts';

/** Returns a device as commands show it. An unplugged eth0 is down. */
export function withLinkState(process: Process, device: Device): ShownDevice {
  const { nic, host, namespaces } = stackOf(process);
  const { kind, peer } = device;
  if (peer === undefined)
    return kind === 'ether' && nic.isCut ? { ...device, isUp: false } : device;
  const other = peer.namespace === host.name ? host : namespaces.get(peer.namespace);
  return { ...device, hasNoCarrier: other?.devices.get(peer.device)?.isUp === false };
}

/** Sets a device up or down. A machine's eth0 that is down behaves as if it were unplugged. */
export function setLinkUp(process: Process, device: Device, isUp: boolean): void {
  if (device.kind === 'loopback' && !isUp) throw notSimulatedError('setting lo down');
  if (device.kind === 'ether') stackOf(process).nic.setDown(!isUp);
  else netNamespaceOf(process).setDeviceUp(device, isUp);
}

/** Returns the netem settings of the eth0 that a process sees. */
export function netemOf(process: Process): NetemSettings | undefined {
  const net = netNamespaceOf(process);
  return net.isHost ? stackOf(process).nic : net.netem;
}

/** Returns the name of a device's root qdisc. */
export function qdiscOf(process: Process, { name, kind }: Device): string {
  const { loss = 0, extraDelayMs = 0, jitterMs = 0 } = netemOf(process) ?? {};
  if (name === 'eth0' && loss + extraDelayMs + jitterMs > 0) return 'netem';
  return kind === 'ether' ? 'fq_codel' : 'noqueue';
}
