/**
 * Repairs mismatches between IPAddress objects and the cluster IPs of Services. Upstream reacts to
 * every change; this reacts only to IPAddress changes that cause a mismatch. Follows
 * pkg/registry/core/service/ipallocator/controller/repairip.go, without its events.
 */
import { StatusError } from '../../api/status.ts';
import type { IPAddress, Service } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Coroutine, TimerHandle, CoroutineRunner } from '../../kernel/index.ts';
import type { CacheEvent } from './cacher.ts';
import { loopbackContext, ownRunner } from './crd/loopback-context.ts';
import type { RequestContext, Server } from './request-context.ts';
import {
  addressResource,
  allocatorName,
  deleteIpAddress,
  createIpAddress,
} from './ip-addresses.ts';
import type { Resource } from './resource.ts';

/** How long an IPAddress may exist before the Service that is being created with it. */
const graceMs = 60_000;
/** The delay until a worker picks up a queued item. */
const soonMs = 20;
const retryMs = 1_000;

export class AddressRepair {
  private readonly server: Server;
  private readonly address: number;
  private readonly due = new Set<string>();
  private readonly interrupted: RequestContext[] = [];
  private timer: TimerHandle | undefined;
  private runner: CoroutineRunner | undefined;

  constructor(server: Server) {
    this.server = server;
    this.address = server.site.register(this);
    const resource = addressResource(server);
    if (resource !== undefined) resource.cache.listener = (event) => this.onChange(event);
  }

  stop(): void {
    if (this.timer !== undefined) this.server.site.cancel(this.timer);
    this.server.site.unregister(this.address);
    this.runner?.cancel();
  }

  /** Releases the addresses of an interrupted request, once its write can no longer succeed. */
  checkLater(context: RequestContext): void {
    this.interrupted.push(context);
    if (this.timer === undefined) this.schedule(graceMs);
  }

  private onChange({ type, entry, previous }: CacheEvent): void {
    const object = (type === 'DELETED' ? (previous ?? entry) : entry).object as IPAddress;
    const ip = object.metadata.name;
    const holder = this.holderOf(ip);
    if (type === 'DELETED' ? holder === undefined : belongsTo(object, holder)) return;
    if (type !== 'DELETED' && holder === undefined && !isManaged(object)) return;
    this.due.add(ip);
    const isYoung = type !== 'DELETED' && holder === undefined;
    this.schedule(isYoung ? graceMs : soonMs);
  }

  private schedule(ms: number): void {
    if (this.timer !== undefined) this.server.site.cancel(this.timer);
    this.timer = this.server.site.after(ms, this.address, { type: 'repair' });
  }

  /** Called by the kernel only. */
  receive(): void {
    this.timer = undefined;
    for (const context of this.interrupted.splice(0))
      for (const ip of this.server.addresses.releaseUnused(context)) this.due.add(ip);
    const ips = [...this.due].sort();
    this.due.clear();
    this.runner = ownRunner(this.server, this.repair(ips), () => undefined);
    this.runner.start();
  }

  private *repair(ips: readonly string[]): Coroutine {
    const resource = addressResource(this.server);
    if (resource === undefined) return;
    for (const ip of ips) {
      try {
        yield* this.repairAddress(resource, ip);
      } catch (problem) {
        // etcd is slow or unavailable.
        if (!(problem instanceof StatusError)) throw problem;
        this.due.add(ip);
        this.schedule(retryMs);
      }
    }
  }

  private *repairAddress(resource: Resource, ip: string): Coroutine {
    const { server } = this;
    const object = resource.cache.get(resource.key('', ip))?.object as IPAddress | undefined;
    const context = loopbackContext(server, resource, { name: ip }, [
      '{} does not fit its Service',
      ip,
    ]);
    const service = this.serviceOf(ip);
    if (service === undefined) {
      if (object === undefined || !isManaged(object)) return;
      const age = server.site.clock - (parseTime(object.metadata.creationTimestamp ?? '') ?? 0);
      if (age >= graceMs) return yield* deleteIpAddress(context, ip);
      this.due.add(ip);
      return this.schedule(graceMs - age);
    }
    const { namespace = '', name } = service.metadata;
    if (belongsTo(object, `${namespace}/${name}`)) return;
    if (object !== undefined) yield* deleteIpAddress(context, ip);
    yield* createIpAddress(context, { namespace, name }, ip);
  }

  /**
   * Returns the Service that holds an address. The allocator knows Services that are being created,
   * but not all that other servers have created.
   */
  private holderOf(ip: string): string | undefined {
    const known = this.server.addresses.holderOf(ip);
    if (known !== undefined) return known;
    const { metadata } = this.serviceOf(ip) ?? {};
    return metadata && `${metadata.namespace}/${metadata.name}`;
  }

  /** Returns the existing Service that has the address. */
  private serviceOf(ip: string): Service | undefined {
    const services = this.server.registry.named('services');
    return services?.cache
      .range(services.prefix, services.prefixEnd)
      .map(({ object }) => object as Service)
      .find(({ spec }) => spec?.clusterIPs?.includes(ip));
  }
}

const isManaged = ({ metadata }: IPAddress): boolean =>
  metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === allocatorName;

/** Whether an IPAddress is what the allocator would create for this Service. */
function belongsTo(object: IPAddress | undefined, holder: string | undefined): boolean {
  const parent = object?.spec?.parentRef;
  if (object === undefined || parent === undefined || !isManaged(object)) return false;
  if (object.metadata.labels?.['ipaddress.kubernetes.io/ip-family'] !== 'IPv4') return false;
  return (
    (parent.group ?? '') === '' &&
    parent.resource === 'services' &&
    `${parent.namespace}/${parent.name}` === holder
  );
}
