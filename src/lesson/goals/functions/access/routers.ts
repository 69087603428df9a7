/** Tells where an Ingress or a Gateway sends a request, by the rules of the simulated controllers. */
import type { Gateway } from '../../../../addons/gateway/api/types.ts';
import { coversHost, graphOfClass } from '../../../../addons/gateway/graph.ts';
import { matchesRequest, type ServerMatch, serversOf } from '../../../../addons/gateway/servers.ts';
import type { NginxLocation } from '../../../../addons/ingress-nginx/routes.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress, IngressClass, Service } from '../../../../api/types.gen.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import { findLocation, nginxServersOf } from '../../ingress-match.ts';
import { parseReference, type Reference, resolve } from './reference.ts';

export interface Router {
  /** The hosts and paths that its rules name. */
  readonly hosts: readonly string[];
  readonly paths: readonly string[];
  /** Returns a request's backends, for each listening port that routes it. */
  readonly route: (host: string, path: string) => string[];
}

export type RouterName = Reference | { readonly className: string };

export function parseRouter(text: string): RouterName {
  const className = /^ingressclass\/([a-z\d.-]+)$/.exec(text)?.[1];
  return className ? { className } : parseReference(text, ['Ingress', 'HTTPRoute', 'Gateway']);
}

export function resolveRouter(cluster: ClusterState, name: RouterName): Router {
  if ('className' in name) {
    const ingresses = [...cluster.of<Ingress>('Ingress').values()].filter(
      ({ spec, metadata }) =>
        (spec.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class']) ===
        name.className,
    );
    return ingressRouter(cluster, ingresses);
  }
  return name.kind === 'Ingress'
    ? ingressRouter(cluster, [resolve<Ingress>(cluster, name)])
    : gatewayRouter(cluster, resolve(cluster, name));
}

export type WeightedBackend = readonly [backend: string, weight: number];

/** Formats backends so that equal shares give equal texts: `a:80`, or `a:80 90% + b:80 10%`. */
export function formatBackends(backends: readonly WeightedBackend[]): string {
  const weights = new Map<string, number>();
  for (const [name, weight] of backends)
    if (weight > 0) weights.set(name, (weights.get(name) ?? 0) + weight);
  const total = backends.reduce((sum, [, weight]) => sum + weight, 0);
  return [...weights]
    .map(([name, weight]) => (weight === total ? name : `${name} ${(100 * weight) / total}%`))
    .sort()
    .join(' + ');
}

function ingressRouter(cluster: ClusterState, ingresses: readonly Ingress[]): Router {
  const servers = nginxServersOf(ingresses);
  return {
    hosts: servers.flatMap(({ host, aliases }) => [host === '_' ? '' : host, ...aliases]),
    paths: servers.flatMap(({ locations }) => locations.map(({ path }) => path)),
    route: (host, path) => {
      const direct = findLocation(servers, { host, path });
      const below = findLocation(servers, { host, path: `${path}/` });
      // Kubernetes ignores the final slash of a prefix: `/app/` includes `/app`.
      const isIncluded = below?.path === `${path}/` && !below.isExact && direct?.path !== path;
      const found = isIncluded ? below : direct;
      return found ? [ingressBackendOf(cluster, found)] : [];
    },
  };
}

function ingressBackendOf(
  cluster: ClusterState,
  { owner, serviceName, backend }: NginxLocation,
): string {
  const namespace = owner?.ingress.metadata.namespace;
  const written = backend.name.slice(`${namespace}-${serviceName}-`.length);
  // Kubernetes asks for the Service's port, but ingress-nginx also accepts its target port.
  const isNginx = [...cluster.of<IngressClass>('IngressClass').values()].some(
    ({ spec }) => spec?.controller === 'k8s.io/ingress-nginx',
  );
  const number = Number(written);
  const found = cluster
    .find<Service>('Service', serviceName, namespace)
    ?.spec?.ports?.find(
      ({ name, port, targetPort }) =>
        name === written || port === number || (isNginx && targetPort === number),
    );
  return `${serviceName}:${found?.port ?? written}${backend.canary ? ` + ${backend.canary.name}` : ''}`;
}

/** @param source a Gateway, or one HTTPRoute. */
function gatewayRouter(cluster: ClusterState, source: ApiObject): Router {
  const list = <T extends ApiObject>(kind: string): T[] =>
    kind === source.kind ? [source as T] : [...cluster.of<T>(kind).values()];
  const classes = new Set(list<Gateway>('Gateway').map(({ spec }) => spec.gatewayClassName));
  const serversByPort = [...classes]
    .flatMap((name) => graphOfClass(list, name).gateways.map(serversOf))
    .flatMap((servers) =>
      [...new Set(servers.map(({ listener }) => listener.source.port))].map((port) =>
        servers.filter(({ listener }) => listener.source.port === port),
      ),
    );
  return {
    hosts: serversByPort.flat().map(({ host }) => host),
    paths: serversByPort
      .flat()
      .flatMap(({ matches }) => matches.map(({ match }) => match.path.value)),
    route: (host, path) =>
      serversByPort.flatMap(
        (servers) =>
          outcomeOf(servers.find((one) => coversHost(one.host, host))?.matches ?? [], path) ?? [],
      ),
  };
}

/** Returns a path's backends. Those that depend on the method, a header or the query are joined by `|`. */
function outcomeOf(matches: readonly ServerMatch[], uri: string): string | undefined {
  const request = { method: 'GET', uri, query: '', headers: {} };
  const outcomes = new Set<string>();
  for (const one of matches) {
    const { path, method, headers = [], queryParams = [] } = one.match;
    if (!matchesRequest({ path }, request)) continue;
    outcomes.add(gatewayBackendsOf(one));
    if (method === undefined && headers.length + queryParams.length === 0)
      return [...outcomes].join(' | ');
  }
  return outcomes.size === 0 ? undefined : [...outcomes, '404'].join(' | ');
}

/** Returns a rule's backends, or the status with which the proxy answers by itself. */
function gatewayBackendsOf({ route, rule: { filters, backends } }: ServerMatch): string {
  if (filters.requestRedirect) return `${filters.requestRedirect.statusCode}`;
  const weighted = backends.map(({ target, weight }): WeightedBackend => {
    if (target === undefined) return ['500', weight];
    const { name, namespace } = target.service.metadata;
    const prefix = namespace === route.source.metadata.namespace ? '' : `${namespace}/`;
    return [`${prefix}${name}:${target.port}`, weight];
  });
  return formatBackends(weighted) || '500';
}
