/** DNS messages as plain data, which resolvers and name servers exchange over UDP port 53. */
export type RecordType = 'A' | 'AAAA' | 'PTR' | 'SRV' | 'CNAME' | 'TXT' | 'SOA' | 'NS' | 'HINFO';

export type ResponseCode = 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'NOTIMP';

export interface DnsRecord {
  /** The name without a trailing dot, like all names here. */
  readonly name: string;
  readonly type: RecordType;
  readonly ttl: number;
  /** An address or a name. For SRV: `0 100 80 name`. */
  readonly data: string;
}

export interface DnsQuery {
  readonly type: 'dns-query';
  readonly id: number;
  readonly name: string;
  readonly recordType: RecordType;
}

export interface DnsAnswer {
  readonly type: 'dns-answer';
  readonly id: number;
  readonly name: string;
  readonly recordType: RecordType;
  readonly code: ResponseCode;
  readonly isAuthoritative: boolean;
  readonly records: readonly DnsRecord[];
}

export const isDnsQuery = (payload: unknown): payload is DnsQuery =>
  (payload as { type?: unknown } | null | undefined)?.type === 'dns-query';

export const isDnsAnswer = (payload: unknown): payload is DnsAnswer =>
  (payload as { type?: unknown } | null | undefined)?.type === 'dns-answer';

/** Returns the name for a reverse lookup: `5.2.244.10.in-addr.arpa` for `10.244.2.5`. */
export const reverseName = (ip: string): string =>
  `${ip.split('.').reverse().join('.')}.in-addr.arpa`;
