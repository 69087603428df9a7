/** The `hosts` plugin: answers from a hosts file and from its own entries. Upstream: plugin/hosts. */
import type { Files } from '../../host/index.ts';
import { isIp } from '../../host/net/address.ts';
import { type DnsAnswer, type DnsQuery, reverseName } from '../../host/net/dns.ts';
import { readHosts } from '../../host/net/hosts-file.ts';
import { type Directive, appliesTo, fallsThrough, optionOf, zoneName } from './corefile.ts';

/** A plugin's answer. Undefined passes the query on to the next plugin. */
export type PluginAnswer = Pick<DnsAnswer, 'code' | 'records'> | undefined;

/** Whether a line in the plugin's block is an entry rather than an option. */
export const isHostsEntry = ({ name, args }: Directive): boolean =>
  args.length > 0 && name !== 'fallthrough' && name !== 'ttl' && name !== 'reload';

export function fromHosts(plugin: Directive, files: Files, query: DnsQuery): PluginAnswer {
  const { name, recordType: type } = query;
  const [path = '/etc/hosts', ...zones] = plugin.args;
  const lines = [
    ...readHosts(files, path.startsWith('/') ? path : `/${path}`),
    ...plugin.block.filter(isHostsEntry).map((entry) => ({ ip: entry.name, names: entry.args })),
  ].filter(({ ip }) => isIp(ip) || ip.includes(':'));
  const ttl = Number(optionOf(plugin, 'ttl')?.args[0] ?? 3_600);
  const answer = (values: readonly string[]): PluginAnswer => ({
    code: 'NOERROR',
    records: values.map((data) => ({ name, type, data, ttl })),
  });
  if (type === 'PTR') {
    const found = lines.filter(({ ip }) => reverseName(ip) === name).flatMap(({ names }) => names);
    const isOff = optionOf(plugin, 'no_reverse') !== undefined;
    return found.length === 0 || isOff ? undefined : answer(found.map(zoneName));
  }
  if (!appliesTo(zones, zoneName(name))) return undefined;
  const ips = lines
    .filter(({ names }) => names.some((one) => zoneName(one) === zoneName(name)))
    .map(({ ip }) => ip);
  if (ips.length > 0) return answer(ips.filter((ip) => type === (isIp(ip) ? 'A' : 'AAAA')));
  return fallsThrough(plugin, zoneName(name)) ? undefined : { code: 'SERVFAIL', records: [] };
}
