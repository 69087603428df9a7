/**
 * Creates and maintains the objects that the server itself owns: the system namespaces, the
 * `kubernetes` Service and its endpoints, priority classes and default roles. Follows
 * pkg/controlplane/controller/{systemnamespaces,kubernetesservice}, pkg/registry/rbac/rest and
 * pkg/registry/scheduling/rest.
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { ApiObject } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import { StatusError } from '../../api/status.ts';
import type { APIService, ClusterRole, FlowSchema, ServiceCIDR } from '../../api/types.gen.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine, TimerHandle, CoroutineRunner } from '../../kernel/index.ts';
import type { Reason } from '../client/reason.ts';
import { availabilityOf } from './aggregation.ts';
import {
  isLeftOver,
  needsLocalCondition,
  localCondition,
  desiredApiServices,
} from './api-services.ts';
import { bootstrapObjects, kubernetesEndpoints } from './bootstrap-objects.ts';
import { loopbackContext, ownRunner, plainDeletion } from './crd/loopback-context.ts';
import { loopbackOptions } from './write-options.ts';
import type { RequestContext, Server } from './request-context.ts';
import { danglingCondition, flowObjects } from './flow-objects.ts';
import { renewLease, renewalMs } from './master-leases.ts';
import { decodeObject } from './read-body.ts';
import { systemConfigMaps } from './system-config-maps.ts';
import type { Resource } from './resource.ts';
import { beforeUpdate } from './before-update.ts';
import { createObject } from './creation.ts';
import { deleteObject } from './deletion.ts';
import { readEntry } from './storage.ts';
import { updateObject } from './updating.ts';
import { isAddedDefault } from './uid.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { trustBundleRole, withAddedRules } from './default-roles.ts';

/** The interval at which the objects are reconciled. */
const resyncMs = 60_000;
/** The shorter interval while aggregated APIs are registered. */
const aggregatedResyncMs = 5_000;

/** The delay after a change to the served groups. */
const soonMs = 50;

/** Whether an object has all the desired fields, ignoring its metadata. */
const isAsWanted = (object: ApiObject, wanted: JsonObject): boolean =>
  Object.keys(wanted).every(
    (field) =>
      field === 'metadata' || isDeepEqual((object as unknown as JsonObject)[field], wanted[field]),
  );

export class Bootstrap {
  isDone = false;
  private readonly server: Server;
  private readonly address: number;
  private readonly fixedObjects: readonly JsonObject[];
  /** Those of the fixed objects that come last, so that they delay nothing in a stored history. */
  private readonly addedObjects: ReadonlySet<JsonObject>;
  private readonly flowObjects: readonly JsonObject[];
  /** The resource of the latest object. Objects of one kind come in a row. */
  private lastResource: Resource | undefined;
  private timer: TimerHandle;
  private runner: CoroutineRunner | undefined;
  private hasAggregatedApis = false;
  private isRunning = false;
  private isStale = false;

  constructor(server: Server) {
    this.server = server;
    this.fixedObjects = bootstrapObjects(server.options, server.release);
    this.addedObjects = new Set(this.fixedObjects.filter(isAddedDefault));
    this.flowObjects = flowObjects(server.release);
    this.address = server.site.register(this);
    this.timer = server.site.after(0, this.address, { type: 'begin' });
  }

  stop(): void {
    this.server.site.cancel(this.timer);
    this.server.site.unregister(this.address);
    this.runner?.cancel();
  }

  /** Called by the kernel only. */
  receive({ type }: { readonly type: string }): void {
    if (type === 'renew') return this.renew();
    if (!this.server.registry.all.every(({ cache }) => cache.isReady))
      return this.scheduleSync(100);
    this.runner = ownRunner(this.server, this.run(), () => {
      if (!this.isDone) this.renew();
      this.isDone = true;
      this.isRunning = false;
      this.scheduleSync(
        this.isStale ? soonMs : this.hasAggregatedApis ? aggregatedResyncMs : resyncMs,
      );
    });
    this.isRunning = true;
    this.isStale = false;
    this.runner.start();
  }

  /** Reconciles the endpoints on their own, shorter interval if there may be other API servers. */
  private renew(): void {
    const { site, etcd } = this.server;
    const later = () => site.after(renewalMs, this.address, { type: 'renew' });
    if (etcd.hasPeers) ownRunner(this.server, this.syncEndpoints(), later).start();
    else later();
  }

  private *syncEndpoints(): Coroutine {
    const { server } = this;
    const { etcd, options: flags } = server;
    const addresses = etcd.hasPeers ? yield* renewLease(server) : [flags.advertiseAddress];
    if (addresses.length === 0) return;
    for (const object of kubernetesEndpoints(flags, addresses)) yield* this.ensure(object, true);
  }

  private scheduleSync(ms: number): void {
    this.timer = this.server.site.after(ms, this.address, { type: 'again' });
  }

  private *run(): Coroutine {
    for (const object of this.fixedObjects) {
      if (this.addedObjects.has(object)) continue;
      const { name } = object['metadata'] as JsonObject;
      if (name !== trustBundleRole || hasCorrection(this.server.process.machine, 'trustBundleRole'))
        yield* this.ensure(object, false);
    }
    if (!this.isDone) yield* this.upgradeRoles();
    for (const object of systemConfigMaps(this.server.process)) yield* this.ensure(object, false);
    yield* this.syncEndpoints();
    yield* this.markServiceCidrReady();
    for (const object of this.flowObjects) yield* this.ensure(object, false);
    yield* this.syncFlowSchemaStatus();
    yield* this.syncApiServices();
    yield* this.syncAggregatedStatus();
    for (const object of this.addedObjects) yield* this.ensure(object, false);
  }

  /** Adds this release's rules to the default roles that an earlier one created. */
  private *upgradeRoles(): Coroutine {
    const roles = this.server.registry.named('clusterroles.rbac.authorization.k8s.io');
    for (const { object } of roles?.cache.range(roles.prefix, roles.prefixEnd) ?? []) {
      const wanted = withAddedRules(object as ClusterRole, this.server.release);
      if (wanted !== object) yield* this.ensure(wanted as unknown as JsonObject, true);
    }
  }

  /** Updates the Dangling condition of each FlowSchema. */
  private *syncFlowSchemaStatus(): Coroutine {
    const { registry, site } = this.server;
    const schemas = registry.named('flowschemas.flowcontrol.apiserver.k8s.io');
    const levels = registry.named('prioritylevelconfigurations.flowcontrol.apiserver.k8s.io');
    if (schemas === undefined || levels === undefined) return;
    const hasLevel = (name: string) => levels.cache.get(levels.key('', name)) !== undefined;
    for (const { object } of schemas.cache.range(schemas.prefix, schemas.prefixEnd)) {
      const condition = danglingCondition(object as FlowSchema, hasLevel, formatTime(site.clock));
      if (condition !== undefined)
        yield* this.setStatus(schemas, object, { conditions: [condition] });
    }
  }

  /** Keeps exactly one APIService for each served group version. */
  private *syncApiServices(): Coroutine {
    const { registry, site } = this.server;
    const resource = registry.named('apiservices.apiregistration.k8s.io');
    if (resource === undefined) return;
    const wanted = desiredApiServices(this.server);
    for (const object of wanted) yield* this.ensure(object, false);
    const names = new Set(wanted.map(({ metadata }) => (metadata as { name: string }).name));
    for (const { object, key } of resource.cache.range(resource.prefix, resource.prefixEnd)) {
      const service = object as APIService;
      const { name } = service.metadata;
      if (isLeftOver(service, names)) {
        yield* this.drop(resource, key, name);
      } else if (needsLocalCondition(service)) {
        const conditions = [localCondition(formatTime(site.clock))];
        yield* this.setStatus(resource, service, { conditions });
      }
    }
  }

  private *drop(resource: Resource, key: string, name: string): Coroutine {
    try {
      yield* deleteObject(
        this.contextFor(resource, { name }),
        resource,
        { key, name },
        plainDeletion,
      );
    } catch (problem) {
      if (!(problem instanceof StatusError)) throw problem;
    }
  }

  /** Schedules a reconciliation soon, because a definition was added or removed. */
  definitionsChanged(): void {
    if (!this.isDone || this.isRunning) {
      this.isStale = true;
      return;
    }
    this.server.site.cancel(this.timer);
    this.scheduleSync(soonMs);
  }

  /** Checks the availability of an aggregated API as soon as it is registered. */
  apiServiceChanged(object: ApiObject): void {
    if ((object as APIService).spec?.service !== undefined) this.definitionsChanged();
  }

  /** Marks the default ServiceCIDR as Ready, unless that condition is already set. */
  private *markServiceCidrReady(): Coroutine {
    const resource = this.server.registry.named('servicecidrs.networking.k8s.io');
    const range = resource?.cache.get(resource.key('', 'kubernetes'))?.object as
      | ServiceCIDR
      | undefined;
    if (resource === undefined || range === undefined) return;
    const { metadata, spec, status } = range;
    if (metadata.deletionTimestamp !== undefined) return;
    if (spec?.cidrs?.join() !== this.server.options.serviceRange) return;
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready !== undefined && ready.status !== 'Unknown') return;
    const condition = {
      type: 'Ready',
      status: 'True',
      lastTransitionTime: formatTime(this.server.site.clock),
      reason: '',
      message: 'Kubernetes default Service CIDR is ready',
    };
    yield* this.setStatus(resource, range, { conditions: [condition] });
  }

  /** Updates the Available condition of each aggregated APIService. */
  private *syncAggregatedStatus(): Coroutine {
    const resource = this.server.registry.named('apiservices.apiregistration.k8s.io');
    this.hasAggregatedApis = false;
    if (resource === undefined) return;
    for (const { object } of resource.cache.range(resource.prefix, resource.prefixEnd)) {
      const service = object as APIService;
      if (service.spec?.service === undefined) continue;
      this.hasAggregatedApis = true;
      const { status, reason, message } = availabilityOf(this.server, service);
      const known = service.status?.conditions?.find(({ type }) => type === 'Available');
      if (known?.status === status && known.reason === reason && known.message === message)
        continue;
      const lastTransitionTime = formatTime(this.server.site.clock);
      const condition = { type: 'Available', status, lastTransitionTime, reason, message };
      yield* this.setStatus(resource, service, { conditions: [condition] });
    }
  }

  private *setStatus(
    resource: Resource,
    { metadata: { name } }: ApiObject,
    status: JsonObject,
  ): Coroutine {
    const made = this.contextFor(resource, { name });
    const context = { ...made, route: { ...made.route, subresource: 'status' } };
    try {
      yield* updateObject(context, {
        resource,
        key: resource.key('', name),
        name,
        subresource: 'status',
        options: loopbackOptions,
        change: function* (current) {
          const wanted = { ...current.object, status } as unknown as JsonObject;
          const decoded = decodeObject(context, resource, wanted, loopbackOptions);
          return yield* beforeUpdate(
            context,
            resource,
            decoded as ApiObject,
            current,
            loopbackOptions,
          );
        },
      });
    } catch (problem) {
      if (!(problem instanceof StatusError)) throw problem;
    }
  }

  /** Creates an object if it is missing. With `isKept`, also reverts changes to it. */
  private *ensure(object: JsonObject, isKept: boolean): Coroutine {
    const meta = object['metadata'] as { name: string; namespace?: string };
    const resource = this.resourceOf(object);
    if (resource === undefined) return;
    const key = resource.key(meta.namespace ?? '', meta.name);
    const cached = resource.cache.get(key);
    if (cached !== undefined && (!isKept || isAsWanted(cached.object, object))) return;
    const context = {
      ...this.contextFor(resource, meta),
      isAddedDefault: this.addedObjects.has(object),
    };
    try {
      const current = cached ?? (yield* readEntry(context, key));
      if (current === undefined) {
        const body = decodeObject(context, resource, object, loopbackOptions);
        yield* createObject(context, resource, body, loopbackOptions);
      } else if (isKept) {
        yield* this.restore(context, resource, object);
      }
    } catch (problem) {
      // Another API server was faster, or etcd is unavailable. The next round retries.
      if (!(problem instanceof StatusError)) throw problem;
    }
  }

  private *restore(context: RequestContext, resource: Resource, object: JsonObject): Coroutine {
    const { namespace, name } = context.route;
    yield* updateObject(context, {
      resource,
      key: resource.key(namespace, name),
      name,
      subresource: '',
      options: loopbackOptions,
      change: function* (current) {
        const wanted = { ...current.object, ...object, metadata: current.object.metadata };
        const decoded = decodeObject(
          context,
          resource,
          wanted as unknown as JsonObject,
          loopbackOptions,
        );
        return yield* beforeUpdate(
          context,
          resource,
          decoded as ApiObject,
          current,
          loopbackOptions,
        );
      },
    });
  }

  private resourceOf({ kind, apiVersion }: JsonObject): Resource | undefined {
    const isWanted = (resource: Resource | undefined) =>
      resource?.apiVersion === apiVersion && resource?.kind.kind === kind;
    if (!isWanted(this.lastResource)) this.lastResource = this.server.registry.all.find(isWanted);
    return this.lastResource;
  }

  private contextFor(
    resource: Resource,
    meta: { name: string; namespace?: string },
  ): RequestContext {
    const because: Reason = ['the API server keeps what every cluster has'];
    const context = loopbackContext(this.server, resource, meta, because);
    return {
      ...context,
      request: { ...context.request, method: 'POST' },
      route: { ...context.route, verb: 'create' },
    };
  }
}
