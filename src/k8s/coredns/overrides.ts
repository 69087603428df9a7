/** The plugins that run before `kubernetes`: `rewrite` of names, and `hosts`. */
import type { Files } from '../../host/index.ts';
import type { DnsQuery, DnsRecord, ResponseCode } from '../../host/net/dns.ts';
import { type Directive, zoneName } from './corefile.ts';
import { readHosts } from '../../host/net/hosts-file.ts';

/**
 * Returns the name to look up instead. Upstream: plugin/rewrite.
 *
 * Simplified (DNS): The `rewrite` plugin of CoreDNS rewrites only names, and without regular
 * expressions.
 */
export function rewriteName(plugins: readonly Directive[], name: string): string {
  for (const { name: plugin, args } of plugins) {
    if (plugin !== 'rewrite') continue;
    const words = args.filter((word) => word !== 'stop' && word !== 'continue');
    if (words[0] !== 'name') continue;
    const [how, from, to] = words.length === 3 ? ['exact', ...words.slice(1)] : words.slice(1);
    const [old, fresh] = [from, to].map((word = '') => word.replace(/\.$/, '').toLowerCase());
    if (old === undefined || fresh === undefined) continue;
    if (how === 'exact' && name === old) return fresh;
    if (how === 'suffix' && name.endsWith(old)) return name.slice(0, -old.length) + fresh;
    if (how === 'prefix' && name.startsWith(old)) return fresh + name.slice(old.length);
  }
  return name;
}

/** Answers from a hosts file and from the plugin's inline entries. Upstream: plugin/hosts. */
export function fromHosts(
  plugin: Directive | undefined,
  files: Files,
  { name, recordType }: DnsQuery,
): { readonly code: ResponseCode; readonly records: readonly DnsRecord[] } | undefined {
  if (plugin === undefined) return undefined;
  const path = plugin.args[0]?.startsWith('/') ? plugin.args[0] : '/etc/hosts';
  const lines = [
    ...readHosts(files, path),
    ...plugin.block.map((entry) => ({ ip: entry.name, names: entry.args })),
  ];
  const found = lines.filter(({ names }) => names.some((one) => zoneName(one) === zoneName(name)));
  const ttl = Number(plugin.block.find((option) => option.name === 'ttl')?.args[0] ?? 3_600);
  const records =
    recordType !== 'A' ? [] : found.map(({ ip }) => ({ name, type: 'A', data: ip, ttl }) as const);
  if (found.length > 0) return { code: 'NOERROR', records };
  const fallsThrough = plugin.block.some((option) => option.name === 'fallthrough');
  return fallsThrough ? undefined : { code: 'SERVFAIL', records: [] };
}
