/** The `log` plugin: one line per response, in its common format. Upstream: plugin/log/log.go. */
import type { Endpoint } from '../../host/index.ts';
import type { DnsAnswer, DnsQuery, DnsRecord } from '../../host/net/dns.ts';
import { type Directive, appliesTo } from './corefile.ts';

const headBytes = 12;
/** The minimum duration of a query: an in-memory lookup. */
const leastMs = 0.1;
/** A response without records includes the zone's SOA record. */
const soaBytes = 93;

/** Returns a name's size on the wire: length-prefixed labels and the root label. */
const nameBytes = (name: string): number => name.replace(/\.$/, '').length + 2;
const questionBytes = ({ name }: DnsQuery): number => headBytes + nameBytes(name) + 4;

function recordBytes({ name, type, data }: DnsRecord): number {
  const content =
    type === 'A'
      ? 4
      : type === 'AAAA'
        ? 16
        : type === 'SRV'
          ? 6 + nameBytes(data.split(' ').at(-1) ?? '')
          : nameBytes(data);
  return nameBytes(name) + 10 + content;
}

/** Whether a `log` directive selects a response, by its names and its `class` options. */
export function isLogged({ args, block }: Directive, { name, code, records }: DnsAnswer): boolean {
  const classes = block.flatMap((option) => option.args);
  const isDenial = code === 'NXDOMAIN' || (code === 'NOERROR' && records.length === 0);
  const own = isDenial ? 'denial' : code === 'NOERROR' ? 'success' : 'error';
  const names = args.filter((word) => !/[{ ]/.test(word));
  const isSelected = classes.length === 0 || classes.includes('all') || classes.includes(own);
  return isSelected && appliesTo(names, name.toLowerCase());
}

/** `[INFO] 10.244.1.4:40321 - 7 "A IN web.default.svc.cluster.local. udp 50 false 512" NOERROR …`. */
export function formatQueryLog(
  { ip, port }: Endpoint,
  query: DnsQuery,
  { code, records, isAuthoritative }: DnsAnswer,
  ms: number,
): string {
  const { id, name, recordType } = query;
  const size = questionBytes(query);
  const answered = records.reduce((sum, record) => sum + recordBytes(record), 0);
  const all = size + (answered || (isAuthoritative ? soaBytes : 0));
  const seconds = Math.max(ms, leastMs) / 1000;
  return (
    `[INFO] ${ip}:${port} - ${id} "${recordType} IN ${name.replace(/\.$/, '')}. udp ${size} false 512" ` +
    `${code} qr,${isAuthoritative ? 'aa,' : ''}rd ${all} ${Number(seconds.toFixed(9))}s\n`
  );
}
