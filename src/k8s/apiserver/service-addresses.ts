/**
 * Services' cluster IPs and node ports. An IP is taken by making an IPAddress object of its name
 * (ip-addresses.ts); upstream keeps the ports in a bitmap in etcd, here those that are taken are
 * read off the Services themselves.
 * Follows pkg/registry/core/service/{ipallocator,portallocator,storage/alloc.go}.
 */
import { type FieldError, invalid } from '../../api/field.ts';
import type { ApiObject } from '../../api/object.ts';
import { StatusError, internalError, invalidObject } from '../../api/status.ts';
import type { Service, ServicePort, ServiceSpec } from '../../api/types.gen.ts';
import type { CacheEvent } from './cacher.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { RequestContext } from './request-context.ts';
import { dropAddress, hasAddress, recordAddress, serviceRanges } from './ip-addresses.ts';
import { Ipv4Range } from './ipv4-range.ts';
import type { Resource } from './resource.ts';
import { normalized, withFamilies } from './service-families.ts';

/** So many ports at the beginning only who asks for one gets (portallocator: calculateRangeOffset). */
const keptPorts = (size: number): number => {
  const kept = Math.min(Math.max(16, Math.floor(size / 32)), 128);
  return size > kept ? kept : 0;
};

export class ServiceAddresses {
  private readonly range: Ipv4Range;
  private readonly ips = new Map<string, string>();
  private readonly ports = new Map<number, string>();
  private readonly given = new WeakMap<RequestContext, string>();
  private isLoaded = false;

  private readonly portFirst: number;
  private readonly portLast: number;

  /** @param range such as `10.96.0.0/12`. @param ports the first and the last. */
  constructor(range: string, [first, last]: readonly [number, number]) {
    this.range = new Ipv4Range(range);
    this.portFirst = first;
    this.portLast = last;
  }

  /** Hears of every Service that any server writes. */
  follow({ type, entry, previous }: CacheEvent): void {
    if (previous !== undefined) this.forget(previous.object as Service);
    if (type !== 'DELETED') this.note(entry.object as Service);
  }

  /**
   * The Service with the addresses it needs; other kinds stay as they are. What is taken is given
   * back should the request fail.
   */
  // oxlint-disable-next-line max-params -- a write, and what it is of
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
    const plain = normalized(service.spec as ServiceSpec, before);
    const { spec: familiar, errors } = withFamilies(plain, before?.spec);
    if (errors.length > 0)
      throw new StatusError(invalidObject(resource.kind, next.metadata.name, errors));
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    const claim: Claim = { context, service, key, isDryRun };
    const addressed = yield* this.withIp(claim, familiar, before);
    const spec = this.withHealthPort(claim, this.withPorts(claim, addressed, before), before);
    return spec === service.spec ? service : ({ ...service, spec } as Service);
  }

  /** A Service is gone. */
  *release(context: RequestContext, object: ApiObject): Coroutine {
    const service = object as Service;
    this.forget(service);
    for (const ip of ipsOf(service)) yield* dropAddress(context, ip);
  }

  /** A Service was changed: what it has no more is given back. */
  *updated(context: RequestContext, previous: ApiObject, next: ApiObject): Coroutine {
    const kept = ipsOf(next as Service);
    for (const ip of ipsOf(previous as Service))
      if (!kept.includes(ip)) yield* dropAddress(context, ip);
  }

  /** Which Service, as `namespace/name`, has an address. */
  holderOf(ip: string): string | undefined {
    return this.ips.get(ip);
  }

  private load({ cache, prefix, prefixEnd }: Resource): void {
    if (this.isLoaded) return;
    this.isLoaded = true;
    for (const { object } of cache.range(prefix, prefixEnd)) this.note(object as Service);
  }

  private *withIp(
    claim: Claim,
    spec: ServiceSpec,
    before: Service | undefined,
  ): Coroutine<ServiceSpec> {
    if (spec.type === 'ExternalName' || spec.clusterIP === 'None') return spec;
    const asked = spec.clusterIPs?.[0];
    const had = before?.spec?.type === 'ExternalName' ? undefined : before?.spec?.clusterIPs?.[0];
    // Whoever has an address keeps it: that it may not be another is the validation's to say.
    if (asked && had) return spec;
    if (asked) {
      yield* this.takeAsked(claim, spec, asked);
      return spec;
    }
    const ip = yield* this.takeFree(claim);
    return { ...spec, clusterIP: ip, clusterIPs: [ip] };
  }

  private *takeAsked(claim: Claim, spec: ServiceSpec, ip: string): Coroutine {
    const { context, service, key, isDryRun } = claim;
    const refuse = (why: string) =>
      fail(
        service,
        invalid('spec.clusterIPs', spec.clusterIPs ?? [ip], `failed to allocate IP ${ip}: ${why}`),
      );
    const holder = this.ips.get(ip);
    if (holder !== undefined && holder !== key) refuse('provided IP is already allocated');
    if (!this.ranges(context).some((range) => range.has(ip))) {
      refuse(isDryRun ? outside(ip, this.range) : mismatched);
    }
    if (!(yield* this.claimIp(claim, ip))) refuse('provided IP is already allocated');
  }

  private *takeFree(claim: Claim): Coroutine<string> {
    const { context, isDryRun } = claim;
    if (isDryRun) return this.range.at(0);
    // A change that has to be tried again keeps what it was given at first.
    const given = this.given.get(context);
    if (given !== undefined) return given;
    const { random: chance, choices } = context.server.site;
    const what = `address Service ${claim.key}`;
    const tried = new Set<string>();
    const isTaken = (ip: string) => this.ips.has(ip) || tried.has(ip) || hasAddress(context, ip);
    for (const range of this.ranges(context)) {
      for (;;) {
        const drawn = range.free((bound) => chance.below(bound), isTaken);
        if (drawn === undefined) break;
        const ip = choices.choose(what, drawn, (booked) => range.has(booked) && !isTaken(booked));
        context.reverts.push(() => choices.release(what, ip));
        tried.add(ip);
        if (!(yield* this.claimIp(claim, ip))) continue;
        this.given.set(context, ip);
        return ip;
      }
    }
    throw new StatusError(internalError('failed to allocate a serviceIP: range is full'));
  }

  /** False when there is an IPAddress of that name already. */
  private *claimIp(claim: Claim, ip: string): Coroutine<boolean> {
    const { context, service, key, isDryRun } = claim;
    if (isDryRun || this.ips.get(ip) === key) return true;
    this.take(claim, this.ips, ip);
    if (yield* recordAddress(context, service.metadata, ip)) {
      context.reverts.push(() => dropAddress(context, ip));
      return true;
    }
    this.ips.delete(ip);
    return false;
  }

  /** Of the ServiceCIDRs that are ready; before there is any, what the flag says. */
  private ranges(context: RequestContext): readonly Ipv4Range[] {
    return serviceRanges(context.server) ?? [this.range];
  }

  private withPorts(claim: Claim, spec: ServiceSpec, before: Service | undefined): ServiceSpec {
    const needs =
      spec.type === 'NodePort' ||
      (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
    if (!needs) return spec;
    let given = 0;
    const ports = (spec.ports ?? []).map((port, index): ServicePort => {
      // A dry run gives numbers beyond the range, as upstream's does, so that nothing is taken.
      const next = () =>
        claim.isDryRun ? this.portLast + 2 + given++ : this.freePort(claim, port.port);
      const nodePort = port.nodePort || next();
      if (port.nodePort) this.checkPort(claim.service, before, nodePort, index, claim.key);
      this.take(claim, this.ports, nodePort);
      return port.nodePort ? port : { ...port, nodePort };
    });
    return { ...spec, ports };
  }

  /** What a balancer asks whether a node has endpoints, where only those of the node count. */
  private withHealthPort(
    claim: Claim,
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
    const port = asked || (claim.isDryRun ? this.portLast + 1 : this.freePort(claim, 'health'));
    this.take(claim, this.ports, port);
    return asked ? spec : { ...spec, healthCheckNodePort: port };
  }

  /** Takes an address for a Service until its request fails, or for good. */
  private take<A>({ context, key, isDryRun }: Claim, taken: Map<A, string>, address: A): void {
    if (taken.get(address) === key || isDryRun) return;
    taken.set(address, key);
    context.reverts.push(() => {
      if (taken.get(address) === key) taken.delete(address);
    });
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

  /** @param of the Service's port that it is for. */
  private freePort({ context, key }: Claim, of: number | string): number {
    const { choices } = context.server.site;
    const what = `port Service ${key}:${of}`;
    const isPossible = (booked: string) => !this.ports.has(Number(booked));
    const port = Number(choices.choose(what, String(this.drawnPort(context)), isPossible));
    context.reverts.push(() => choices.release(what, String(port)));
    return port;
  }

  private drawnPort(context: RequestContext): number {
    const { random: chance } = context.server.site;
    const dynamic = this.portFirst + keptPorts(this.portLast - this.portFirst + 1);
    for (let turn = 0; turn < 200; turn++) {
      const port = dynamic + chance.below(this.portLast - dynamic + 1);
      if (!this.ports.has(port)) return port;
    }
    for (let port = this.portFirst; port <= this.portLast; port++)
      if (!this.ports.has(port)) return port;
    throw new StatusError(internalError('failed to allocate a nodePort: range is full'));
  }

  private note(service: Service): void {
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    for (const ip of service.spec?.clusterIPs ?? []) if (ip !== 'None') this.ips.set(ip, key);
    for (const port of portsOf(service)) this.ports.set(port, key);
  }

  private forget(service: Service): void {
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

/** For whom addresses are taken. */
interface Claim {
  readonly context: RequestContext;
  readonly service: Service;
  readonly key: string;
  readonly isDryRun: boolean;
}

function fail(service: Service, error: FieldError): never {
  throw new StatusError(
    invalidObject({ group: '', kind: 'Service' }, service.metadata.name, [error]),
  );
}
