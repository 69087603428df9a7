/**
 * Converts Ingresses into nginx servers by host, their locations, and the backends behind them.
 * Upstream: internal/ingress/controller/controller.go (getBackendServers, createServers,
 * mergeAlternativeBackends, serviceEndpoints), location.go.
 */
import { keyOf } from '../../api/object.ts';
import type { Ingress, IngressServiceBackend, Service, ServicePort } from '../../api/types.gen.ts';
import type { UpstreamServer } from '../../images/nginx/configuration.ts';
import type { ParsedIngress } from './annotations.ts';
import type { EndpointGroup } from './endpoints.ts';
import { type Warn, listOf } from './config-map.ts';

/** The cluster objects that the configuration depends on. */
export interface IngressSources {
  /** The Ingresses of this controller's class, the oldest first. In a conflict the oldest wins. */
  readonly ingresses: readonly ParsedIngress[];
  /** The backend for requests that match no rule: `--default-backend-service`, or nginx's own. */
  readonly defaultBackend: string | UpstreamServer;
  service(key: string): Service | undefined;
  slices(serviceKey: string): readonly EndpointGroup[];
  readonly warn: Warn;
}

export interface Backend {
  /** Such as `default-web-8080`. */
  readonly name: string;
  readonly endpoints: readonly UpstreamServer[];
  /** The settings of the Ingress that decides how requests are balanced. */
  settings: ParsedIngress['settings'];
  /** The backend of a canary Ingress with the same host and path. */
  canary?: Backend;
}

export interface NginxLocation {
  readonly path: string;
  /** The path as the Ingress has it. */
  readonly ingressPath: string;
  readonly isExact: boolean;
  /** Undefined for the default server's own location. */
  readonly owner: ParsedIngress | undefined;
  readonly backend: Backend;
  /** The backend for `custom-http-errors`. */
  readonly errorBackend: Backend;
  readonly serviceName: string;
  /** Whether it only catches the requests that no rule of its host matches. */
  readonly isFallback: boolean;
}

export interface NginxServer {
  /** `_` is the default server, for requests that match no other host. */
  readonly host: string;
  readonly aliases: readonly string[];
  readonly locations: readonly NginxLocation[];
  /** The Ingresses with a rule for the host. */
  readonly ingresses: readonly ParsedIngress[];
}

const ageOf = (one: Ingress): string => `${one.metadata.creationTimestamp ?? ''} ${keyOf(one)}`;

export const compareAge = (a: Ingress, b: Ingress): number => (ageOf(a) < ageOf(b) ? -1 : 1);

export const isCanary = ({ settings }: ParsedIngress): boolean => settings['canary'] === 'true';

export const usesRegex = ({ owner, path }: NginxLocation): boolean =>
  owner?.settings['use-regex'] === 'true' || (owner?.settings['rewrite-target'] ?? path) !== path;

/** Lists an Ingress's paths that have a Service. ImplementationSpecific counts as Prefix. */
export const pathsOf = ({ ingress }: ParsedIngress) =>
  (ingress.spec.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).flatMap(({ path, pathType, backend: { service } }) =>
      service === undefined
        ? []
        : { host: host || '_', path: path || '/', isExact: pathType === 'Exact', service },
    ),
  );

/** Returns the Service port that a backend names. The real controller also accepts its target port. */
export const findBackendPort = (
  { ports }: Service['spec'],
  port: IngressServiceBackend['port'],
): ServicePort | undefined =>
  ports?.find((one) =>
    port?.name === undefined
      ? port === undefined || one.port === port.number || one.targetPort === port.number
      : one.name === port.name,
  );

export class RouteBuilder {
  readonly backends = new Map<string, Backend>();
  private readonly cluster: IngressSources;
  private readonly defaultBackend: Backend;
  private readonly locations = new Map<string, NginxLocation[]>();

  constructor(cluster: IngressSources) {
    this.cluster = cluster;
    const { defaultBackend } = cluster;
    this.defaultBackend = this.backendNamed('upstream-default-backend', () =>
      typeof defaultBackend === 'string' ? this.endpointsOf(defaultBackend) : [defaultBackend],
    );
  }

  build(): NginxServer[] {
    const { ingresses } = this.cluster;
    const primary = ingresses.filter((one) => !isCanary(one));
    const catchAll = primary.find(
      ({ ingress: { spec } }) => spec.defaultBackend?.service && (spec.rules ?? []).length === 0,
    );
    this.locations.set('_', [this.fallbackOf(catchAll)]);
    for (const owner of primary) this.addRules(owner);
    for (const canary of ingresses.filter(isCanary)) this.addCanary(canary);
    return [...this.locations].map(([host, locations]) => {
      const own = primary.filter(({ ingress }) =>
        ingress.spec.rules?.some((rule) => (rule.host || '_') === host),
      );
      const aliases = own.map(({ settings }) => settings['server-alias']).find(Boolean);
      return {
        host,
        aliases: listOf(aliases).filter((alias) => !this.locations.has(alias)),
        locations: locations
          .flatMap((one) => expandPrefix(one, locations))
          .toSorted((a, b) => b.path.length - a.path.length),
        ingresses: own,
      };
    });
  }

  private addRules(owner: ParsedIngress): void {
    for (const { host } of owner.ingress.spec.rules ?? [])
      if (host && !this.locations.has(host)) this.locations.set(host, [this.fallbackOf(owner)]);
    for (const { host, path, isExact, service } of pathsOf(owner)) {
      const here = this.locations.get(host) ?? [];
      const at = here.findIndex((one) => one.path === path && one.isExact === isExact);
      if (here[at]?.isFallback === false) continue;
      const location = { ...this.targetOf(owner, service), path, ingressPath: path, isExact };
      here[at < 0 ? here.length : at] = { ...location, isFallback: false };
    }
  }

  private fallbackOf(owner: ParsedIngress | undefined): NginxLocation {
    const target = this.targetOf(owner, owner?.ingress.spec.defaultBackend?.service);
    return { ...target, path: '/', ingressPath: '/', isExact: false, isFallback: true };
  }

  /** Returns where a location sends requests. `default-backend` replaces a Service without Pods. */
  private targetOf(owner: ParsedIngress | undefined, service: IngressServiceBackend | undefined) {
    const own = owner && service ? this.backendOf(owner, service) : this.defaultBackend;
    const name = owner?.settings['default-backend'];
    const namespace = owner?.ingress.metadata.namespace;
    const custom =
      name === undefined
        ? undefined
        : this.backendNamed(`custom-default-backend-${namespace}-${name}`, () =>
            this.endpointsOf(`${namespace}/${name}`),
          );
    const spare = custom?.endpoints.length ? custom : undefined;
    return {
      owner,
      backend: own.endpoints.length === 0 ? (spare ?? own) : own,
      errorBackend: spare ?? this.defaultBackend,
      serviceName: service?.name ?? '',
    };
  }

  private addCanary(canary: ParsedIngress): void {
    for (const { host, path, isExact, service } of pathsOf(canary)) {
      const { name, endpoints } = this.backendOf(canary, service);
      const primary = this.locations
        .get(host)
        ?.find((one) => one.path === path && one.isExact === isExact)?.backend;
      if (primary?.name === name)
        this.cluster.warn(
          'controller.go:1683',
          `alternative upstream ${name} in Ingress ${keyOf(canary.ingress)} is primary upstream in Other Ingress for location ${host}${path}!`,
        );
      else if (primary === undefined || primary === this.defaultBackend)
        this.cluster.warn(
          'controller.go:1697',
          `unable to find real backend for alternative backend ${name}. Deleting.`,
        );
      else primary.canary ??= { name, endpoints, settings: canary.settings };
    }
  }

  /** Ingresses with the same Service port share a backend, and so its affinity. */
  private backendOf({ ingress, settings }: ParsedIngress, service: IngressServiceBackend): Backend {
    const { namespace } = ingress.metadata;
    const { name, port } = service;
    const backend = this.backendNamed(
      `${namespace}-${name}-${port?.name ?? port?.number ?? ''}`,
      () => this.endpointsOf(`${namespace}/${name}`, port, settings['service-upstream'] === 'true'),
    );
    const balances = (one: typeof settings) => 'affinity' in one || 'upstream-hash-by' in one;
    if (balances(settings) && !balances(backend.settings)) backend.settings = settings;
    return backend;
  }

  private backendNamed(name: string, endpoints: () => readonly UpstreamServer[]): Backend {
    const backend = this.backends.get(name) ?? { name, endpoints: endpoints(), settings: {} };
    this.backends.set(name, backend);
    return backend;
  }

  /** Returns the ready Pods behind a Service's port, by default its first one. */
  private endpointsOf(
    key: string,
    port?: IngressServiceBackend['port'],
    usesClusterIp = false,
  ): UpstreamServer[] {
    const { cluster } = this;
    const spec = cluster.service(key)?.spec;
    if (spec === undefined) {
      const cause = `no object matching key "${key}" in local store`;
      cluster.warn(
        'controller.go:1126',
        `Error obtaining Endpoints for Service "${key}": ${cause}`,
      );
      return [];
    }
    if (spec.type === 'ExternalName')
      return [{ host: spec.externalName ?? '', port: port?.number ?? spec.ports?.[0]?.port ?? 80 }];
    const wanted = findBackendPort(spec, port);
    if (wanted === undefined) return [];
    if (usesClusterIp) return [{ host: spec.clusterIP ?? '', port: wanted.port }];
    const found = cluster.slices(key).flatMap(({ endpoints, ports = [] }) => {
      const number = ports.find((one) => (one.name ?? '') === (wanted.name ?? ''))?.port;
      return number === undefined
        ? []
        : endpoints
            .filter(({ conditions }) => conditions?.ready !== false)
            .flatMap(({ addresses }) => addresses.map((host) => ({ host, port: number })));
    });
    if (found.length === 0)
      cluster.warn('controller.go:1232', `Service "${key}" does not have any active Endpoint.`);
    return found.toSorted((a, b) => (a.host < b.host ? -1 : 1));
  }
}

/** Expands the prefix `/app` into `/app` itself and everything under `/app/`. */
function expandPrefix(location: NginxLocation, all: readonly NginxLocation[]): NginxLocation[] {
  const { path, isExact } = location;
  if (path.endsWith('/') || isExact || usesRegex(location)) return [location];
  const variants = [
    { ...location, path: `${path}/` },
    { ...location, isExact: true },
  ];
  return variants.filter(
    (one) => !all.some((other) => other.path === one.path && other.isExact === one.isExact),
  );
}
