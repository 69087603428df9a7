/**
 * The `kubernetes` plugin's records: forward and reverse names of Services, their endpoints and Pod
 * addresses, following the DNS-Based Service Discovery specification 1.1.0. Upstream: coredns
 * plugin/kubernetes/kubernetes.go, parse.go, reverse.go.
 *
 * Simplified (DNS): Services and Pods have only IPv4 records. There are no zone transfers.
 */
import type { EndpointSlice, Namespace, Service } from '../../api/types.gen.ts';
import { isIp } from '../../host/net/address.ts';
import type { DnsRecord, RecordType } from '../../host/net/dns.ts';

/** The lookups that the plugin's caches provide. */
export interface ClusterView {
  service(key: string): Service | undefined;
  slices(serviceKey: string): readonly EndpointSlice[];
  namespace(name: string): Namespace | undefined;
  /** Services whose cluster IP this is. */
  servicesAt(ip: string): readonly Service[];
  /** EndpointSlices that have this address. */
  slicesAt(ip: string): readonly EndpointSlice[];
}

export interface ZoneOptions {
  readonly ttl: number;
  readonly pods: 'disabled' | 'insecure' | 'verified';
}

/** The records found. Undefined means NXDOMAIN, and an empty list means NODATA. */
export type DnsLookupResult = readonly DnsRecord[] | undefined;

interface Target {
  readonly host: string;
  readonly ip: string;
}

/** Looks up a name in the zone. */
export function lookUpClusterName(
  view: ClusterView,
  name: string,
  type: RecordType,
  zone: string,
  options: ZoneOptions,
): DnsLookupResult {
  const relative = name === zone ? '' : name.slice(0, -zone.length - 1);
  const labels = relative === '' ? [] : relative.split('.');
  const kind = labels.pop();
  if (kind === undefined) return [];
  if (kind !== 'svc' && kind !== 'pod') return undefined;
  const namespace = labels.pop();
  if (namespace === undefined) return [];
  if (kind === 'pod') return podRecords(view, name, labels, namespace, type, options);
  const service = labels.pop();
  if (service === undefined) return view.namespace(namespace) === undefined ? undefined : [];
  return serviceRecords(
    { view, name, type, zone, ttl: options.ttl },
    `${namespace}/${service}`,
    labels,
  );
}

interface Question {
  readonly view: ClusterView;
  readonly name: string;
  readonly type: RecordType;
  readonly zone: string;
  readonly ttl: number;
}

function podRecords(
  view: ClusterView,
  name: string,
  labels: readonly string[],
  namespace: string,
  type: RecordType,
  { pods, ttl }: ZoneOptions,
): DnsLookupResult {
  if (pods === 'disabled' || view.namespace(namespace) === undefined) return undefined;
  if (labels.length === 0) return [];
  const ip = (labels[0] ?? '').replaceAll('-', '.');
  if (labels.length > 1 || !isIp(ip)) return undefined;
  return type === 'A' ? [{ name, type: 'A', ttl, data: ip }] : [];
}

function serviceRecords(
  question: Question,
  key: string,
  labels: readonly string[],
): DnsLookupResult {
  const { view, name, type, ttl } = question;
  const service = view.service(key);
  if (service === undefined) return undefined;
  const { type: kind, externalName = '' } = service.spec ?? {};
  if (kind === 'ExternalName') {
    return labels.length === 0 ? [{ name, type: 'CNAME', ttl, data: externalName }] : undefined;
  }
  const isPort = labels.length === 2 && (labels[0] ?? '').startsWith('_');
  if (labels.length > 1 && !isPort) return undefined;
  const [endpoint] = labels.length === 1 ? labels : [];
  const targets = targetsOf(question, service, key, endpoint);
  if (targets.length === 0) return undefined;
  if (type === 'A') {
    return isPort ? [] : targets.map(({ ip }) => ({ name, type: 'A', ttl, data: ip }));
  }
  return type === 'SRV'
    ? srvRecords(question, service, key, isPort ? labels : undefined, targets)
    : [];
}

const isHeadless = ({ spec }: Service): boolean =>
  spec?.clusterIP === 'None' || spec?.clusterIP === undefined || spec.clusterIP === '';

/** Returns the addresses of a Service's name: its cluster IP, or those of its endpoints. */
function targetsOf(
  { view, zone }: Question,
  service: Service,
  key: string,
  endpoint: string | undefined,
): readonly Target[] {
  const domain = `${service.metadata.name ?? ''}.${service.metadata.namespace ?? ''}.svc.${zone}`;
  if (!isHeadless(service) && endpoint === undefined) {
    return [{ host: domain, ip: service.spec?.clusterIP ?? '' }];
  }
  const isAll = service.spec?.publishNotReadyAddresses === true;
  const targets: Target[] = [];
  for (const slice of view.slices(key)) {
    for (const { addresses, hostname, conditions } of slice.endpoints) {
      const [ip] = addresses;
      if (ip === undefined || (!isAll && conditions?.ready === false)) continue;
      const label = hostname ?? ip.replaceAll('.', '-');
      if (endpoint === undefined || endpoint === label)
        targets.push({ host: `${label}.${domain}`, ip });
    }
  }
  return targets;
}

function srvRecords(
  { name, ttl, view }: Question,
  service: Service,
  key: string,
  labels: readonly string[] | undefined,
  targets: readonly Target[],
): DnsLookupResult {
  const ports = isHeadless(service)
    ? (view.slices(key)[0]?.ports ?? [])
    : (service.spec?.ports ?? []);
  const wanted = ports.filter(
    ({ name: portName = '', protocol = 'TCP' }) =>
      labels === undefined ||
      (labels[0] === `_${portName}` && labels[1] === `_${protocol.toLowerCase()}`),
  );
  if (wanted.length === 0) return undefined;
  const weight = Math.floor(100 / (targets.length * wanted.length)) || 1;
  return wanted.flatMap(({ port = 0 }) =>
    targets.map(({ host }): DnsRecord => ({
      name,
      type: 'SRV',
      ttl,
      data: `0 ${weight} ${port} ${host}`,
    })),
  );
}

/** Returns the PTR records of an address. */
export function lookUpAddress(
  view: ClusterView,
  ip: string,
  zone: string,
  name: string,
  ttl: number,
): DnsLookupResult {
  const [service] = view.servicesAt(ip);
  if (service !== undefined) {
    const { name: of = '', namespace = '' } = service.metadata;
    return [{ name, type: 'PTR', ttl, data: `${of}.${namespace}.svc.${zone}` }];
  }
  const records: DnsRecord[] = [];
  for (const { metadata, endpoints } of view.slicesAt(ip)) {
    const of = metadata.labels?.['kubernetes.io/service-name'] ?? '';
    for (const { addresses, hostname } of endpoints) {
      if (!addresses.includes(ip)) continue;
      const label = hostname ?? ip.replaceAll('.', '-');
      const data = `${label}.${of}.${metadata.namespace ?? ''}.svc.${zone}`;
      records.push({ name, type: 'PTR', ttl, data });
    }
  }
  return records.length > 0 ? records : undefined;
}
