/**
 * The `kubernetes` plugin's records: forward and reverse names of Services, their endpoints and Pod
 * addresses, following the DNS-Based Service Discovery specification 1.1.0. The answers are those
 * of CoreDNS's plugin/kubernetes.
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

/** The data of a name's records of the asked type. Undefined if the name does not exist. */
type RecordData = readonly string[] | undefined;

interface Host {
  readonly name: string;
  readonly ip: string;
  readonly ports: EndpointSlice['ports'];
}

// The forms of a name, without its zone.
const topName = /^(?:svc|pod|)$/;
/** `NAMESPACE.svc`, or `[ADDRESS.]NAMESPACE.pod`. */
const namespaceName = /^([^.]*)\.svc$|^(?:([^.]*)\.)?([^.]*)\.pod$/;
/** `[HOST. or _PORT._PROTOCOL.]SERVICE.NAMESPACE.svc`. */
const serviceName = /^(?:([^.]*)\.|(_[^.]*\.[^.]*)\.)??([^.]*)\.([^.]*)\.svc$/;

const domainOf = (zone: string, namespace = '', service = ''): string =>
  `${service}.${namespace}.svc.${zone}`;

const labelOf = (hostname: string | undefined, ip: string): string =>
  hostname ?? ip.replaceAll('.', '-');

/** Looks up a name in the zone. */
export function lookUpClusterName(
  view: ClusterView,
  name: string,
  type: RecordType,
  zone: string,
  { ttl, pods }: ZoneOptions,
): DnsLookupResult {
  const toRecord = (data: string): DnsRecord => ({ name, type, ttl, data });
  const relative = name.slice(0, -zone.length - 1);
  const match = serviceName.exec(relative);
  if (match === null) return lookUpOtherName(view, relative, type, pods)?.map(toRecord);

  const [, hostLabel, portLabels, serviceLabel, namespace] = match;
  const key = `${namespace}/${serviceLabel}`;
  const service = view.service(key);
  if (service === undefined) return undefined;
  const { spec } = service;
  if (spec?.type === 'ExternalName') {
    const isBelow = (hostLabel ?? portLabels) !== undefined;
    return isBelow ? undefined : [{ name, type: 'CNAME', ttl, data: spec.externalName ?? '' }];
  }

  const domain = domainOf(zone, namespace, serviceLabel);
  const clusterIp = spec?.clusterIP === 'None' ? undefined : spec?.clusterIP;
  const hosts =
    clusterIp && hostLabel === undefined
      ? [{ name: domain, ip: clusterIp, ports: spec?.ports }]
      : endpointHosts(service, view.slices(key), domain).filter(
          (host) => hostLabel === undefined || host.name === name,
        );
  if (hosts.length === 0) return undefined;
  if (type === 'A' && portLabels === undefined) return hosts.map(({ ip }) => toRecord(ip));
  if (type !== 'SRV') return [];
  return srvData(hosts, portLabels)?.map(toRecord);
}

/** Looks up a name that belongs to no Service. Of these, only a Pod's address has a record. */
function lookUpOtherName(
  view: ClusterView,
  relative: string,
  type: RecordType,
  pods: ZoneOptions['pods'],
): RecordData {
  if (topName.test(relative)) return [];
  const [, ofServices, address, ofPods] = namespaceName.exec(relative) ?? [];
  const namespace = pods === 'disabled' ? ofServices : (ofServices ?? ofPods);
  if (namespace === undefined || view.namespace(namespace) === undefined) return undefined;
  const ips = address === undefined ? [] : [address.replaceAll('-', '.')];
  if (!ips.every(isIp)) return undefined;
  return type === 'A' ? ips : [];
}

function endpointHosts(
  { spec }: Service,
  slices: readonly EndpointSlice[],
  domain: string,
): Host[] {
  const hosts: Host[] = [];
  for (const { endpoints, ports } of slices) {
    for (const { addresses, hostname, conditions } of endpoints) {
      const [ip] = addresses;
      const isPublished = conditions?.ready !== false || spec?.publishNotReadyAddresses;
      if (ip !== undefined && isPublished)
        hosts.push({ name: `${labelOf(hostname, ip)}.${domain}`, ip, ports });
    }
  }
  return hosts;
}

/** Returns equally weighted SRV data for the ports that `_PORT._PROTOCOL` names, or for all. */
function srvData(hosts: readonly Host[], portLabels: string | undefined): RecordData {
  const targets = hosts.flatMap((host) =>
    (host.ports ?? [])
      .filter(
        ({ name, protocol }) =>
          portLabels === undefined ||
          portLabels === `_${name ?? ''}._${protocol?.toLowerCase() ?? 'tcp'}`,
      )
      .map(({ port }) => `${port ?? 0} ${host.name}`),
  );
  const weight = Math.max(1, Math.floor(100 / targets.length));
  return targets.length > 0 ? targets.map((target) => `0 ${weight} ${target}`) : undefined;
}

/** Returns the PTR records of an address. */
export function lookUpAddress(
  view: ClusterView,
  ip: string,
  zone: string,
  name: string,
  ttl: number,
): DnsLookupResult {
  const owner = view.servicesAt(ip)[0]?.metadata;
  const names = owner
    ? [domainOf(zone, owner.namespace, owner.name)]
    : view.slicesAt(ip).flatMap(({ metadata: { namespace, labels }, endpoints }) => {
        const domain = domainOf(zone, namespace, labels?.['kubernetes.io/service-name']);
        return endpoints
          .filter(({ addresses }) => addresses.includes(ip))
          .map(({ hostname }) => `${labelOf(hostname, ip)}.${domain}`);
      });
  return names.length > 0 ? names.map((data) => ({ name, type: 'PTR', ttl, data })) : undefined;
}
