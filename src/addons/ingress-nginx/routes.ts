/**
 * Converts Ingresses into nginx servers by host, their locations, and the endpoints behind them.
 * Upstream: internal/ingress/controller/controller.go (getBackendServers, serviceEndpoints),
 * location.go.
 */
import { keyOf } from '../../api/object.ts';
import type {
  EndpointSlice,
  HTTPIngressPath,
  Ingress,
  IngressServiceBackend,
  Service,
  ServicePort,
} from '../../api/types.gen.ts';

/** The cluster objects that the configuration depends on. */
export interface IngressSources {
  /** The Ingresses of this controller's class. */
  readonly ingresses: readonly Ingress[];
  service(key: string): Service | undefined;
  slices(serviceKey: string): readonly EndpointSlice[];
  /** Returns the file of a Secret's certificate, or undefined if there is none. */
  certificate(key: string): string | undefined;
}

export interface NginxLocation {
  readonly path: string;
  readonly pathType: string;
  readonly ingress: Ingress;
  readonly service: IngressServiceBackend;
}

export interface NginxServer {
  /** `_` is the default server, for requests that match no other host. */
  readonly host: string;
  readonly locations: readonly NginxLocation[];
  /** The file of its own certificate. */
  readonly certificate?: string | undefined;
  readonly redirectsToHttps: boolean;
}

const prefix = 'nginx.ingress.kubernetes.io/';

export const nginxAnnotation = ({ metadata }: Ingress, name: string): string =>
  metadata.annotations?.[prefix + name] ?? '';

export const usesRegex = ({ ingress, path }: NginxLocation): boolean => {
  const target = nginxAnnotation(ingress, 'rewrite-target');
  return nginxAnnotation(ingress, 'use-regex') === 'true' || (target !== '' && target !== path);
};

/** Sorts by age: in a conflict the oldest Ingress wins. */
const inOrder = (ingresses: readonly Ingress[]): readonly Ingress[] =>
  ingresses.toSorted((a, b) => {
    const [left, right] = [a, b].map(
      (one) => `${one.metadata.creationTimestamp ?? ''} ${keyOf(one)}`,
    );
    return (left ?? '') < (right ?? '') ? -1 : 1;
  });

export function getBackendServers({ ingresses, certificate }: IngressSources): NginxServer[] {
  const found = new Map<string, NginxLocation[]>([['_', []]]);
  const certificates = new Map<string, string>();
  const forced = new Set<string>();
  for (const ingress of inOrder(ingresses)) {
    const { defaultBackend, rules = [], tls = [] } = ingress.spec;
    for (const { host = '_', http } of rules) {
      const here = found.get(host) ?? [];
      found.set(host, here);
      for (const path of http?.paths ?? []) addTo(here, ingress, path);
      if (nginxAnnotation(ingress, 'force-ssl-redirect') === 'true') forced.add(host);
      const secret = tls.find(({ hosts = [host] }) => hosts.includes(host))?.secretName;
      const file =
        secret === undefined ? undefined : certificate(`${ingress.metadata.namespace}/${secret}`);
      if (file === undefined) continue;
      certificates.set(host, file);
      if (nginxAnnotation(ingress, 'ssl-redirect') !== 'false') forced.add(host);
    }
    const service = defaultBackend?.service;
    if (service !== undefined) {
      addTo(found.get('_') ?? [], ingress, { path: '/', pathType: 'Prefix', backend: { service } });
    }
  }
  return [...found].map(([host, locations]) => ({
    host,
    locations: locations
      .flatMap((one) => expandPrefix(one, locations))
      .toSorted((a, b) => b.path.length - a.path.length),
    certificate: certificates.get(host),
    redirectsToHttps: forced.has(host),
  }));
}

function addTo(
  locations: NginxLocation[],
  ingress: Ingress,
  { path = '/', pathType, backend }: HTTPIngressPath,
): void {
  const isThere = locations.some((one) => one.path === path && one.pathType === pathType);
  if (isThere || backend.service === undefined) return;
  locations.push({ path, pathType, ingress, service: backend.service });
}

/** Expands the prefix `/app` into `/app` itself and everything under `/app/`. */
function expandPrefix(location: NginxLocation, all: readonly NginxLocation[]): NginxLocation[] {
  const { path, pathType } = location;
  if (path === '/' || pathType !== 'Prefix' || usesRegex(location)) return [location];
  const below = { ...location, path: path.endsWith('/') ? path : `${path}/` };
  const isTaken = all.some((one) => one.pathType === 'Exact' && one.path === path);
  return isTaken ? [below] : [below, { ...location, pathType: 'Exact' }];
}

/** Returns the upstream name of a Service port, such as `default-web-8080`. */
export const upstreamName = ({ ingress, service }: NginxLocation): string =>
  `${ingress.metadata.namespace}-${service.name}-${service.port?.name ?? service.port?.number ?? ''}`;

/** Returns the addresses of a location's ready Pods; empty if the Service does not exist. */
export function endpointsOf(
  cluster: IngressSources,
  { ingress, service: { name, port } }: NginxLocation,
): string[] {
  const key = `${ingress.metadata.namespace}/${name}`;
  const service = cluster.service(key);
  const wanted = service?.spec?.ports?.find((one: ServicePort) =>
    port?.name === undefined ? one.port === port?.number : one.name === port.name,
  );
  if (service?.spec?.type === 'ExternalName')
    return [`${service.spec.externalName}:${port?.number ?? 80}`];
  if (wanted === undefined) return [];
  return cluster
    .slices(key)
    .flatMap(({ endpoints, ports = [] }) => {
      const number = ports.find((one) => (one.name ?? '') === (wanted.name ?? ''))?.port;
      return number === undefined
        ? []
        : endpoints
            .filter(({ conditions }) => conditions?.ready !== false)
            .flatMap(({ addresses }) => addresses.map((address) => `${address}:${number}`));
    })
    .toSorted();
}
