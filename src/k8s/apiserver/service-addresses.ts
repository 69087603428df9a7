/**
 * Allocates the cluster IPs and node ports of Services. An IP is allocated by creating an IPAddress
 * object with its name (ip-addresses.ts). Upstream keeps the ports in a bitmap in etcd; here they
 * are read from the Services. Follows
 * pkg/registry/core/service/{ipallocator,portallocator,storage/alloc.go}.
 */
import { errorsIn, type FieldError, invalid } from '../../api/field.ts';
import type { ApiObject } from '../../api/object.ts';
import { StatusError, internalError, invalidObject } from '../../api/status.ts';
import type { Service, ServicePort, ServiceSpec } from '../../api/types.gen.ts';
import type { CacheEvent } from './cacher.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { RequestContext } from './request-context.ts';
import { deleteIpAddress, hasAddress, createIpAddress, serviceRanges } from './ip-addresses.ts';
import { Ipv4Range } from './ipv4-range.ts';
import type { Resource } from './resource.ts';
import { completeServiceSpec } from './service-families.ts';
import { rejectInvalid } from './validation.ts';

/**
 * The number of low ports that are reserved for explicit requests (portallocator:
 * calculateRangeOffset).
 */
const staticPortCount = (size: number): number => {
  const kept = Math.min(Math.max(16, Math.floor(size / 32)), 128);
  return size > kept ? kept : 0;
};

export class ServiceAddresses {
  private readonly range: Ipv4Range;
  private readonly ips = new Map<string, string>();
  private readonly ports = new Map<number, string>();
  private readonly given = new WeakMap<RequestContext, string>();
  private readonly reserved = new WeakMap<RequestContext, Reservation[]>();
  private isLoaded = false;

  private readonly portFirst: number;
  private readonly portLast: number;

  /**
   * @param range such as `10.96.0.0/12`.
   * @param ports the first and last node port.
   */
  constructor(range: string, [first, last]: readonly [number, number]) {
    this.range = new Ipv4Range(range);
    this.portFirst = first;
    this.portLast = last;
  }

  /** Tracks the addresses of every Service that any API server writes. */
  follow({ type, entry, previous }: CacheEvent): void {
    if (previous !== undefined) this.untrack(previous.object as Service);
    if (type !== 'DELETED') this.track(entry.object as Service);
  }

  /**
   * Returns the Service with the addresses that it needs. They are released if the request fails.
   */
  // oxlint-disable-next-line max-params -- the request, its resource, both versions and the dry run flag
  *allocate(
    context: RequestContext,
    resource: Resource,
    next: ApiObject,
    previous: ApiObject | undefined,
    isDryRun: boolean,
  ): Coroutine<ApiObject> {
    this.load(resource);
    const service = next as Service;
    const before = previous as Service | undefined;
    const submitted = service.spec as ServiceSpec;
    const { spec: withFamily, errors } = completeServiceSpec(submitted, before?.spec);
    rejectInvalid(context, resource.kind, next.metadata.name, errors);
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    const allocation: Allocation = { context, service, key, isDryRun };
    const addressed = yield* this.withIp(allocation, withFamily, before);
    const spec = this.withHealthPort(
      allocation,
      this.withPorts(allocation, addressed, before),
      before,
    );
    return spec === service.spec ? service : ({ ...service, spec } as Service);
  }

  /** Releases the addresses of a deleted Service. */
  *release(context: RequestContext, object: ApiObject): Coroutine {
    const service = object as Service;
    this.untrack(service);
    for (const ip of ipsOf(service)) yield* deleteIpAddress(context, ip);
  }

  /** Releases the addresses that an updated Service no longer has. */
  *updated(context: RequestContext, previous: ApiObject, next: ApiObject): Coroutine {
    const kept = ipsOf(next as Service);
    for (const ip of ipsOf(previous as Service))
      if (!kept.includes(ip)) yield* deleteIpAddress(context, ip);
  }

  /** Releases what an interrupted request reserved, unless its Service was written. Returns the IPs. */
  releaseUnused(context: RequestContext): readonly string[] {
    const reservations = this.reserved.get(context) ?? [];
    for (const { release } of reservations) release();
    const services = context.server.registry.named('services');
    for (const { object } of services?.cache.range(services.prefix, services.prefixEnd) ?? [])
      this.track(object as Service);
    return reservations.flatMap(({ address }) => (typeof address === 'string' ? address : []));
  }

  /** Returns the Service that holds an address, as `namespace/name`. */
  holderOf(ip: string): string | undefined {
    return this.ips.get(ip);
  }

  private load({ cache, prefix, prefixEnd }: Resource): void {
    if (this.isLoaded) return;
    this.isLoaded = true;
    for (const { object } of cache.range(prefix, prefixEnd)) this.track(object as Service);
  }

  private *withIp(
    allocation: Allocation,
    spec: ServiceSpec,
    before: Service | undefined,
  ): Coroutine<ServiceSpec> {
    if (spec.type === 'ExternalName' || spec.clusterIP === 'None') return spec;
    const asked = spec.clusterIPs?.[0];
    const had = before?.spec?.type === 'ExternalName' ? undefined : before?.spec?.clusterIPs?.[0];
    // A Service keeps its address. Validation rejects an attempt to change it.
    if (asked && had) return spec;
    if (asked) {
      yield* this.takeRequested(allocation, spec, asked);
      return spec;
    }
    const ip = yield* this.takeFree(allocation);
    return { ...spec, clusterIP: ip, clusterIPs: [ip] };
  }

  private *takeRequested(allocation: Allocation, spec: ServiceSpec, ip: string): Coroutine {
    const { context, service, key, isDryRun } = allocation;
    const refuse = (why: string) =>
      fail(
        service,
        ...errorsIn(context.server.release, [
          invalid(
            'spec.clusterIPs',
            spec.clusterIPs ?? [ip],
            `failed to allocate IP ${ip}: ${why}`,
          ),
        ]),
      );
    const holder = this.ips.get(ip);
    if (holder !== undefined && holder !== key) refuse('provided IP is already allocated');
    if (!this.ranges(context).some((range) => range.has(ip))) {
      refuse(isDryRun ? outside(ip, this.range) : mismatched);
    }
    if (!(yield* this.claimIp(allocation, ip))) refuse('provided IP is already allocated');
  }

  private *takeFree(allocation: Allocation): Coroutine<string> {
    const { context, isDryRun } = allocation;
    if (isDryRun) return this.range.at(0);
    // A retried update keeps the address that it got the first time.
    const given = this.given.get(context);
    if (given !== undefined) return given;
    const { choices } = context.server.site;
    const random = context.server.site.randomFor('cluster IP', allocation.key);
    const what = `address Service ${allocation.key}`;
    const tried = new Set<string>();
    const isTaken = (ip: string) => this.ips.has(ip) || tried.has(ip) || hasAddress(context, ip);
    for (const range of this.ranges(context)) {
      for (;;) {
        const drawn = range.free((bound) => random.below(bound), isTaken);
        if (drawn === undefined) break;
        const ip = choices.choose(
          what,
          drawn,
          (recorded) => range.has(recorded) && !isTaken(recorded),
        );
        context.reverts.push(() => choices.release(what, ip));
        tried.add(ip);
        if (!(yield* this.claimIp(allocation, ip))) continue;
        this.given.set(context, ip);
        return ip;
      }
    }
    throw new StatusError(internalError('failed to allocate a serviceIP: range is full'));
  }

  /** Claims an IP. Returns false if its IPAddress already exists. */
  private *claimIp(allocation: Allocation, ip: string): Coroutine<boolean> {
    const { context, service, key, isDryRun } = allocation;
    if (isDryRun || this.ips.get(ip) === key) return true;
    this.take(allocation, this.ips, ip);
    if (yield* createIpAddress(context, service.metadata, ip)) {
      context.reverts.push(() => deleteIpAddress(context, ip));
      return true;
    }
    this.ips.delete(ip);
    return false;
  }

  /** Returns the ranges of the ready ServiceCIDRs, or the flag's range if there are none yet. */
  private ranges(context: RequestContext): readonly Ipv4Range[] {
    return serviceRanges(context.server) ?? [this.range];
  }

  private withPorts(
    allocation: Allocation,
    spec: ServiceSpec,
    before: Service | undefined,
  ): ServiceSpec {
    const needs =
      spec.type === 'NodePort' ||
      (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
    if (!needs) return spec;
    let given = 0;
    const ports = (spec.ports ?? []).map((port, index): ServicePort => {
      // As upstream does, a dry run returns ports beyond the range and allocates nothing.
      const next = () =>
        allocation.isDryRun ? this.portLast + 2 + given++ : this.freePort(allocation, port.port);
      const nodePort = port.nodePort || next();
      if (port.nodePort)
        this.checkPort(allocation.service, before, nodePort, index, allocation.key);
      this.take(allocation, this.ports, nodePort);
      return port.nodePort ? port : { ...port, nodePort };
    });
    return { ...spec, ports };
  }

  /** Allocates the health check node port of a LoadBalancer with `externalTrafficPolicy: Local`. */
  private withHealthPort(
    allocation: Allocation,
    spec: ServiceSpec,
    before: Service | undefined,
  ): ServiceSpec {
    if (spec.type !== 'LoadBalancer' || spec.externalTrafficPolicy !== 'Local') return spec;
    const asked = spec.healthCheckNodePort;
    if (asked && before?.spec?.healthCheckNodePort === asked) return spec;
    const holder = asked ? this.ports.get(asked) : undefined;
    if (asked && (asked < this.portFirst || asked > this.portLast)) {
      throw new StatusError(
        internalError(
          `failed to allocate requested HealthCheck NodePort ${asked}: provided port is not in the ` +
            `valid range. The range of valid ports is ${this.portFirst}-${this.portLast}`,
        ),
      );
    }
    if (asked && holder !== undefined) {
      throw new StatusError(
        internalError(
          `failed to allocate requested HealthCheck NodePort ${asked}: provided port is already allocated`,
        ),
      );
    }
    const port =
      asked || (allocation.isDryRun ? this.portLast + 1 : this.freePort(allocation, 'health'));
    this.take(allocation, this.ports, port);
    return asked ? spec : { ...spec, healthCheckNodePort: port };
  }

  /** Reserves an address for a Service. It is released if the request fails. */
  private take<A>({ context, key, isDryRun }: Allocation, taken: Map<A, string>, address: A): void {
    if (taken.get(address) === key || isDryRun) return;
    taken.set(address, key);
    const release = () => {
      if (taken.get(address) === key) taken.delete(address);
    };
    context.reverts.push(release);
    this.reserved.set(context, [...(this.reserved.get(context) ?? []), { address, release }]);
  }

  private checkPort(
    service: Service,
    before: Service | undefined,
    port: number,
    index: number,
    key: string,
  ): void {
    if (before?.spec?.ports?.some(({ nodePort }) => nodePort === port) === true) return;
    const field = `spec.ports[${index}].nodePort`;
    if (port < this.portFirst || port > this.portLast) {
      fail(
        service,
        invalid(
          field,
          port,
          'provided port is not in the valid range. ' +
            `The range of valid ports is ${this.portFirst}-${this.portLast}`,
        ),
      );
    }
    const holder = this.ports.get(port);
    // One Service may use a port for TCP and for UDP.
    if (holder !== undefined && holder !== key) {
      fail(service, invalid(field, port, 'provided port is already allocated'));
    }
  }

  /** @param of the Service port that the node port is for. */
  private freePort({ context, key }: Allocation, of: number | string): number {
    const { choices } = context.server.site;
    const what = `port Service ${key}:${of}`;
    const isPossible = (recorded: string) => !this.ports.has(Number(recorded));
    const port = Number(choices.choose(what, String(this.randomPort(context, what)), isPossible));
    context.reverts.push(() => choices.release(what, String(port)));
    return port;
  }

  private randomPort(context: RequestContext, subject: string): number {
    const random = context.server.site.randomFor('node port', subject);
    const dynamic = this.portFirst + staticPortCount(this.portLast - this.portFirst + 1);
    for (let turn = 0; turn < 200; turn++) {
      const port = dynamic + random.below(this.portLast - dynamic + 1);
      if (!this.ports.has(port)) return port;
    }
    for (let port = this.portFirst; port <= this.portLast; port++)
      if (!this.ports.has(port)) return port;
    throw new StatusError(internalError('failed to allocate a nodePort: range is full'));
  }

  private track(service: Service): void {
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    for (const ip of service.spec?.clusterIPs ?? []) if (ip !== 'None') this.ips.set(ip, key);
    for (const port of portsOf(service)) this.ports.set(port, key);
  }

  private untrack(service: Service): void {
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    for (const ip of service.spec?.clusterIPs ?? [])
      if (this.ips.get(ip) === key) this.ips.delete(ip);
    for (const port of portsOf(service)) {
      if (this.ports.get(port) === key) this.ports.delete(port);
    }
  }
}

const mismatched = 'the provided network does not match the current range';

const outside = (ip: string, { text }: Ipv4Range): string =>
  `the provided IP (${ip}) is not in the valid range. The range of valid IPs is ${text}`;

const ipsOf = ({ spec }: Service): readonly string[] =>
  spec?.type === 'ExternalName' ? [] : (spec?.clusterIPs ?? []).filter((ip) => ip !== 'None');

const portsOf = ({ spec }: Service): readonly number[] =>
  [...(spec?.ports ?? []).map(({ nodePort }) => nodePort), spec?.healthCheckNodePort].filter(
    (port): port is number => port !== undefined && port !== 0,
  );

/** An IP or a node port that a request has taken. */
interface Reservation {
  readonly address: unknown;
  readonly release: () => void;
}

/** The Service and request for which addresses are allocated. */
interface Allocation {
  readonly context: RequestContext;
  readonly service: Service;
  readonly key: string;
  readonly isDryRun: boolean;
}

function fail(service: Service, ...errors: FieldError[]): never {
  throw new StatusError(
    invalidObject({ group: '', kind: 'Service' }, service.metadata.name, errors),
  );
}
