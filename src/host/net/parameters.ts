/**
 * The kernel parameters as a process sees them. Those below `net.` belong to its network namespace.
 *
 * Simplified (Linux): Of the parameters below `net.`, only `ip_forward`, `bridge-nf-call-iptables`,
 * `icmp_echo_ignore_all`, `ping_group_range` and `ip_unprivileged_port_start` have an effect. The
 * others only keep their values.
 */
import { defaultParameter, parameterPath, setParameter } from '../kernel-facts/sysctl.ts';
import type { Machine } from '../machine.ts';
import type { NetNamespace } from './socket.ts';

/** The machine and the network namespace of a process or a container. */
export interface ParameterScope {
  readonly machine: Machine;
  readonly net: NetNamespace;
}

export function readParameter({ machine, net }: ParameterScope, name: string): string | undefined {
  const ofMachine = machine.files.read(parameterPath(name))?.trimEnd();
  if (net === machine.net) return ofMachine;
  const own = net.parameters.get(canonicalName(name));
  return own ?? (name.startsWith('net.') ? defaultParameter(name) : undefined) ?? ofMachine;
}

export function writeParameter(
  { machine, net }: ParameterScope,
  name: string,
  value: string,
): void {
  if (net !== machine.net && name.startsWith('net.'))
    net.parameters.set(canonicalName(name), value);
  else setParameter(machine.files, name, value);
}

const canonicalName = (name: string): string =>
  name === 'net.ipv4.conf.all.forwarding' ? 'net.ipv4.ip_forward' : name;

/** Returns the parameters that a Pod's namespace inherits, and those that containerd sets. */
export const podParameters = (containerdRelease: string): Record<string, string> => ({
  'net.ipv4.ip_forward': '1',
  ...(containerdRelease.startsWith('1.')
    ? {}
    : { 'net.ipv4.ip_unprivileged_port_start': '0', 'net.ipv4.ping_group_range': '0 2147483647' }),
});
