/** Finds the interface that flannel uses between nodes. Upstream: main.go, pkg/ipmatch/match.go. */
import type { Process } from '../../host/index.ts';
import { isIp } from '../../host/net/address.ts';
import type { Device } from '../../host/net/device.ts';
import type { Links } from '../../host/net/links.ts';
import { stackOf } from '../../host/net/stack.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { klog } from '../client/klog.ts';
import type { FlannelFlags } from './command-line.ts';

/** Returns an error message unless the flags select eth0, or select nothing. */
export function interfaceProblem(process: Process, flags: FlannelFlags): string | undefined {
  const { host } = stackOf(process);
  const searches = [
    ['iface', findByName],
    ['iface-regex', findByPattern],
    ['iface-can-reach', findByRoute],
  ] as const;
  if (!searches.some(([flag]) => flags.has(flag))) {
    if (host.routes.some(({ destination }) => destination === '0.0.0.0/0')) return undefined;
    return 'Failed to find any valid interface to use: failed to get default interface: Unable to find default route';
  }
  for (const [flag, find] of searches) {
    for (const value of flags.get(flag) ?? []) {
      const found = find(host, value);
      if (typeof found === 'string') {
        klog(
          process,
          'I',
          'main.go:336',
          `Could not find valid interface matching ${value}: ${found}`,
        );
        continue;
      }
      if (found.kind !== 'ether')
        return `Kubarium does not simulate flannel on ${found.name}, only on eth0.`;
      const address = found.addresses[0]?.ip ?? '';
      klog(process, 'I', 'match.go:269', `Using interface with name eth0 and address ${address}`);
      return undefined;
    }
  }
  return 'Failed to find interface to use that matches the interfaces and/or regexes provided';
}

function findByName({ devices }: Links, name: string): Device | string {
  const found = [...devices.values()].find(
    (device) => device.name === name || device.addresses.some(({ ip }) => ip === name),
  );
  const reason = isIp(name)
    ? 'No interface with given IP found'
    : 'route ip+net: no such network interface';
  return found ?? `error looking up interface ${name}: ${reason}`;
}

function findByPattern({ devices }: Links, source: string): Device | string {
  let pattern: RegExp;
  try {
    pattern = linearRegExp(source);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return `could not compile the IP address regex '${source}': error parsing regexp`;
  }
  const all = [...devices.values()];
  const found =
    all.find(({ addresses }) => addresses.some(({ ip }) => pattern.test(ip))) ??
    all.find(({ name }) => pattern.test(name));
  const available = all.map(
    ({ name, addresses }) => `${name}:[${addresses.map(({ ip }) => ip).join(' ')}]`,
  );
  return (
    found ??
    `could not match pattern ${source} to any of the available network interfaces (${available.join(', ')})`
  );
}

const findByRoute = (host: Links, ip: string): Device | string =>
  host.devices.get(host.deviceFor(ip) ?? '') ??
  `failed to get ifcanreach based interface: couldn't lookup route to ${ip}`;
