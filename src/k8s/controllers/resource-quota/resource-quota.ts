/**
 * The resource quota controller: writes a namespace's usage into each quota's status. It counts at
 * once for a new quota or limit, again when a counted object is deleted or finishes, and every five
 * minutes. The API server itself charges new objects. Upstream: pkg/controller/resourcequota
 * (resource_quota_controller.go, resource_quota_monitor.go). Unlike upstream, it waits briefly
 * after a charge, because the admitted object may not be in its caches yet.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { resourceOf } from '../../../api/kind.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import { type Evaluator, evaluatorOf, usageOf } from '../../../api/quota/evaluator.ts';
import {
  type Resources,
  addResources,
  areEqual,
  maskResources,
  namesOf,
  noResources,
  readResources,
  writeResources,
} from '../../../api/quota/resource-lists.ts';
import type { ResourceQuota } from '../../../api/types.gen.ts';
import {
  type ApiClient,
  type ControllerContext,
  type Informer,
  isOk,
  objectPath,
  resources,
  type ServedResource,
  WorkQueue,
} from '../../client/index.ts';
import { isCrd, isSameResource, servedResourceOf } from '../custom-resources.ts';
import type { StartController } from '../options.ts';
import { needsReplenishment } from './replenishment.ts';
import { rediscover } from '../../client/discovery.ts';

const workers = 5;
const neededVerbs = ['create', 'list', 'watch', 'delete'];
const resyncMs = 300_000;
/** The time after the API server's last charge by which the caches have the admitted object. */
const settleMs = 100;
/** The longest that a count is postponed, however many charges arrive. */
const settleMaxMs = 1_000;

export const resourceQuotaController: StartController = (context, { served }) =>
  new QuotaController(context, served).start();

interface Monitor {
  readonly resource: ServedResource;
  readonly evaluator: Evaluator;
  readonly informer: Informer<ApiObject>;
}

class QuotaController {
  private readonly client: ApiClient;
  private readonly context: ControllerContext;
  private readonly served: readonly ServedResource[];
  private readonly quotas: Informer<ResourceQuota>;
  private monitors: readonly Monitor[] = [];
  private readonly queue: WorkQueue;
  private readonly address: number;
  /** When each quota's usage last changed, and since when its count has been postponed. */
  private readonly charged = new Map<string, number>();
  private readonly postponed = new Map<string, number>();

  constructor(context: ControllerContext, served: readonly ServedResource[]) {
    this.context = context;
    this.client = context.client;
    this.served = served;
    this.quotas = context.informers.of('ResourceQuota');
    const { process } = this.client;
    this.address = process.site.register(this);
    this.queue = new WorkQueue(process.site, {
      name: 'resourcequota-controller',
      workers,
      work: (key) => this.sync(key),
    });
    process.onExit(() => {
      this.queue.shutDown();
      process.site.unregister(this.address);
    });
  }

  start(): void {
    for (const resource of this.served) this.monitor(resource);
    this.monitorDefinitions();
    rediscover(this.client, (served) => {
      for (const resource of served) this.monitor(resource);
    });
    this.quotas.on({
      added: (quota) => this.queue.add(keyOf(quota)),
      updated: (quota, old) => this.onQuotaUpdate(quota, old),
      deleted: (quota) => this.forget(keyOf(quota)),
      replaced: () => this.enqueueAll(),
    });
    this.scheduleResync();
  }

  /** Called by the kernel only: time for a full count. */
  receive(): void {
    this.enqueueAll();
    this.scheduleResync();
  }

  private scheduleResync(): void {
    this.client.process.site.after(resyncMs, this.address, {});
  }

  /** Monitors custom resources as their definitions are added and removed. */
  private monitorDefinitions(): void {
    const definitions = this.served.find(({ kind }) => kind === 'CustomResourceDefinition');
    if (definitions === undefined) return;
    const onDefinition = (object: ApiObject): void => {
      const resource = isCrd(object) ? servedResourceOf(object) : undefined;
      if (resource !== undefined) this.monitor(resource);
    };
    this.context.informers.select(definitions).on({
      added: onDefinition,
      updated: onDefinition,
      deleted: (object) => {
        const gone = isCrd(object) ? servedResourceOf(object) : undefined;
        if (gone === undefined) return;
        this.monitors = this.monitors.filter(({ resource }) => !isSameResource(resource, gone));
      },
    });
  }

  private monitor(resource: ServedResource): void {
    const evaluator = evaluatorOf(resourceOf(resource));
    if (!resource.namespaced || evaluator === undefined) return;
    if (!neededVerbs.every((verb) => resource.verbs.includes(verb))) return;
    if (this.monitors.some((one) => isSameResource(one.resource, resource))) return;
    const informer = this.context.informers.select(resource);
    this.monitors = [...this.monitors, { resource, evaluator, informer }];
    const { site } = this.client.process;
    informer.on({
      deleted: ({ metadata }) => this.replenish(evaluator, metadata.namespace),
      updated: (object, old) => {
        if (!needsReplenishment(resource.kind, object, old, site.clock)) return;
        this.replenish(evaluator, object.metadata.namespace);
      },
      replaced: () => this.enqueueAll(),
    });
  }

  private onQuotaUpdate(quota: ResourceQuota, old: ResourceQuota): void {
    const key = keyOf(quota);
    if (!isDeepEqual(quota.status?.used, old.status?.used)) {
      this.charged.set(key, this.client.process.site.now);
    }
    if (!isDeepEqual(quota.spec?.hard, old.spec?.hard)) this.queue.add(key);
  }

  private forget(key: string): void {
    this.charged.delete(key);
    this.postponed.delete(key);
  }

  private replenish(evaluator: Evaluator, namespace = ''): void {
    for (const quota of this.quotas.store.inNamespace(namespace)) {
      if (evaluator.matching(namesOf(quota.status?.hard)).length > 0) this.queue.add(keyOf(quota));
    }
  }

  private enqueueAll(): void {
    for (const quota of this.quotas.store.list()) this.queue.add(keyOf(quota));
  }

  private get hasSynced(): boolean {
    return this.quotas.hasSynced && this.monitors.every(({ informer }) => informer.hasSynced);
  }

  private sync(key: string): void {
    const quota = this.quotas.store.get(key);
    // Skipping is safe before the caches have synced: each first list requeues all quotas.
    if (quota === undefined || !this.hasSynced || this.postpones(key, quota)) {
      return this.queue.done(key);
    }
    const status = this.statusOf(quota);
    if (status === undefined) return this.finished(key, true);
    this.client.request(
      {
        method: 'PUT',
        path: objectPath(resources.ResourceQuota, key, 'status'),
        body: { ...quota, status } as never,
        because: ['quota {} is counted', quota.metadata.name],
      },
      (response) => this.finished(key, isOk(response)),
    );
  }

  private finished(key: string, isDone: boolean): void {
    if (isDone) this.queue.forget(key);
    else this.queue.addRateLimited(key);
    this.queue.done(key);
  }

  private postpones(key: string, { status, spec }: ResourceQuota): boolean {
    const { now } = this.client.process.site;
    const wait = (this.charged.get(key) ?? -settleMs) + settleMs - now;
    const since = this.postponed.get(key) ?? now;
    if (wait <= 0 || now - since >= settleMaxMs || !isDeepEqual(status?.hard, spec?.hard)) {
      this.postponed.delete(key);
      return false;
    }
    this.postponed.set(key, since);
    this.queue.addAfter(key, wait);
    return true;
  }

  /** Returns the new status, or undefined if it is up to date. */
  private statusOf(quota: ResourceQuota): object | undefined {
    const hard = readResources(quota.spec?.hard);
    const before = readResources(quota.status?.used);
    const used = maskResources({ ...before, ...this.count(quota) }, namesOf(hard));
    const isClean =
      quota.status?.used !== undefined &&
      areEqual(readResources(quota.status.hard), hard) &&
      areEqual(before, used);
    return isClean ? undefined : { hard: writeResources(hard), used: writeResources(used) };
  }

  private count(quota: ResourceQuota): Resources {
    const { namespace = '' } = quota.metadata;
    const nowMs = this.client.process.site.clock;
    let total = noResources;
    for (const { evaluator, informer } of this.monitors) {
      if (evaluator.matching(namesOf(quota.spec?.hard)).length === 0) continue;
      const objects = informer.store.inNamespace(namespace);
      total = addResources(total, usageOf(evaluator, quota, objects, nowMs) ?? noResources);
    }
    return total;
  }
}
