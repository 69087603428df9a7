/**
 * The namespace controller: deletes everything in a terminating namespace, waits until it is gone,
 * and then removes the finalizer. Upstream: pkg/controller/namespace (namespace_controller.go and
 * deletion/namespaced_resources_deleter.go).
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Namespace, NamespaceCondition } from '../../api/types.gen.ts';
import {
  type ApiClient,
  type ControllerContext,
  type Informer,
  type InformerFactory,
  type Reason,
  type ServedResource,
  WorkQueue,
  collectionPath,
  discoveryAccept,
  isOk,
  objectPath,
  resources,
  staleVersions,
} from '../client/index.ts';
import { isCrd, isSameResource, servedResourceOf } from './custom-resources.ts';
import {
  namespaceConditions,
  type NamespaceDeletionResult,
  type RemainingObjects,
} from './namespace-conditions.ts';
import type { StartController, ControllerManagerOptions } from './options.ts';
import { rediscover } from '../client/discovery.ts';

const workers = 10;
/**
 * A delay that lets objects created just before the deletion be seen: namespaceDeletionGracePeriod.
 */
const graceMs = 5_000;
/** Upstream's estimate of the time to delete an object that has no grace period. */
const estimateMs = 15_000;
/** The retry interval when discovery of a group fails. Upstream backs off exponentially. */
const staleMs = 15_000;

export const namespaceController: StartController = (context, options) =>
  new NamespaceController(context, options).start();

const isContent = ({ namespaced, verbs }: ServedResource): boolean =>
  namespaced && verbs.includes('deletecollection') && verbs.includes('list');

class NamespaceController {
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private builtIn: readonly ServedResource[];
  private readonly definitions: Informer<ApiObject> | undefined;
  /** The namespaced resources, as of the last sync. */
  private contents: readonly ServedResource[];
  private readonly queue: WorkQueue;

  constructor({ client, informers }: ControllerContext, { served }: ControllerManagerOptions) {
    this.client = client;
    this.informers = informers;
    this.builtIn = served.filter(isContent);
    rediscover(client, (now) => (this.builtIn = now.filter(isContent)));
    this.contents = this.builtIn;
    const definitions = served.find(({ kind }) => kind === 'CustomResourceDefinition');
    if (definitions !== undefined) this.definitions = informers.select(definitions);
    this.queue = new WorkQueue(client.process.site, {
      name: 'namespace-controller',
      workers,
      work: (name) => this.sync(name),
    });
    client.process.onExit(() => this.queue.shutDown());
  }

  start(): void {
    const look = ({ metadata }: Namespace) => {
      if (metadata.deletionTimestamp === undefined) return;
      this.queue.addAfter(metadata.name, graceMs);
    };
    this.informers.of('Namespace').on({ added: look, updated: look });
  }

  private sync(name: string): void {
    const namespace = this.informers.of('Namespace').store.get(name);
    const { finalizers = [] } = namespace?.spec ?? {};
    if (namespace?.metadata.deletionTimestamp === undefined || !finalizers.includes('kubernetes')) {
      this.queue.forget(name);
      return this.queue.done(name);
    }
    this.contents = this.allContents();
    this.discover((stale) =>
      this.deleteAll(name, (failures) =>
        this.listAll(name, (remains) =>
          this.afterDeletion(namespace, { remains, failures, stale }),
        ),
      ),
    );
  }

  /** Finds the groups whose discovery fails. With any, a namespace cannot be known to be empty. */
  private discover(then: (stale: readonly string[]) => void): void {
    const headers = { accept: discoveryAccept };
    this.client.request({ method: 'GET', path: '/apis', headers }, (response) =>
      then(isOk(response) ? staleVersions(response.body as JsonObject) : []),
    );
  }

  private allContents(): readonly ServedResource[] {
    const customs = (this.definitions?.store.list() ?? [])
      .map((object) => (isCrd(object) ? servedResourceOf(object) : undefined))
      .filter((resource) => resource?.namespaced === true) as readonly ServedResource[];
    const isKnown = (resource: ServedResource) =>
      this.builtIn.some((one) => isSameResource(one, resource));
    const added = customs.filter((resource) => !isKnown(resource));
    return added.length === 0 ? this.builtIn : [...this.builtIn, ...added];
  }

  private deleteAll(name: string, then: (failures: readonly string[]) => void): void {
    const failures: string[] = [];
    let left = this.contents.length;
    if (left === 0) return then(failures);
    for (const resource of this.contents) {
      const path = collectionPath(resource, name);
      const because: Reason = ['the namespace {} is being deleted', name];
      const body = { propagationPolicy: 'Background' };
      this.client.request({ method: 'DELETE', path, body, because }, (response) => {
        if (!isOk(response) && response.status !== 404 && response.status !== 405) {
          failures.push(`${resource.plural}: ${String(response.status)}`);
        }
        left -= 1;
        if (left === 0) then(failures);
      });
    }
  }

  private listAll(name: string, then: (remains: readonly RemainingObjects[]) => void): void {
    const found = new Map<ServedResource, readonly ApiObject[]>();
    let left = this.contents.length;
    if (left === 0) return then([]);
    for (const resource of this.contents) {
      this.client.request({ method: 'GET', path: collectionPath(resource, name) }, (response) => {
        const { items = [] } = (response.body ?? {}) as unknown as { items?: readonly ApiObject[] };
        if (isOk(response) && items.length > 0) found.set(resource, items);
        left -= 1;
        if (left > 0) return;
        then(
          this.contents.flatMap((each) => {
            const objects = found.get(each);
            return objects === undefined ? [] : [{ resource: each, objects }];
          }),
        );
      });
    }
  }

  private afterDeletion(namespace: Namespace, look: NamespaceDeletionResult): void {
    const { name } = namespace.metadata;
    const { remains, failures, stale } = look;
    const conditions = namespaceConditions(namespace, look, this.client.process.site.clock);
    this.updateConditions(namespace, conditions, () => {
      if (stale.length > 0) {
        this.queue.addAfter(name, staleMs);
        return this.queue.done(name);
      }
      if (remains.length > 0 || failures.length > 0) {
        this.queue.addAfter(name, failures.length > 0 ? 1_000 : retryDelayOf(remains));
        return this.queue.done(name);
      }
      this.finalize(name);
    });
  }

  private updateConditions(
    namespace: Namespace,
    conditions: readonly NamespaceCondition[],
    then: () => void,
  ): void {
    if (isDeepEqual(namespace.status?.conditions ?? [], conditions)) return then();
    this.client.request(
      {
        method: 'PUT',
        path: objectPath(resources.Namespace, namespace.metadata.name, 'status'),
        body: { ...namespace, status: { ...namespace.status, conditions } } as unknown as Json,
        because: ['what is left of {}', namespace.metadata.name],
      },
      then,
    );
  }

  private finalize(name: string): void {
    const path = objectPath(resources.Namespace, name);
    this.client.request({ method: 'GET', path }, (response) => {
      if (!isOk(response)) return this.finishSync(name, response.status === 404);
      const namespace = response.body as unknown as Namespace;
      const finalizers = (namespace.spec.finalizers ?? []).filter((each) => each !== 'kubernetes');
      this.client.request(
        {
          method: 'PUT',
          path: `${path}/finalize`,
          body: { ...namespace, spec: { ...namespace.spec, finalizers } } as unknown as Json,
          because: ['nothing is left in {}', name],
        },
        (answer) => this.finishSync(name, isOk(answer) || answer.status === 404),
      );
    });
  }

  private finishSync(name: string, isDone: boolean): void {
    if (isDone) this.queue.forget(name);
    else this.queue.addRateLimited(name);
    this.queue.done(name);
  }
}

/** Returns the retry delay: half of the longest remaining grace period, plus a second. */
function retryDelayOf(remains: readonly RemainingObjects[]): number {
  let longest = 0;
  for (const { resource, objects } of remains) {
    for (const { metadata } of objects) {
      const grace = metadata.deletionGracePeriodSeconds;
      longest = Math.max(
        longest,
        resource.kind === 'Pod' && grace !== undefined ? grace * 1000 : estimateMs,
      );
    }
  }
  return longest / 2 + 1_000;
}
