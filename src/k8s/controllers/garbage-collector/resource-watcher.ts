/** Watches every resource whose objects can be collected, also those that are added later. */
import type { ApiObject, OwnerReference } from '../../../api/object.ts';
import {
  type ControllerContext,
  type Informer,
  type Resource,
  type ServedResource,
  groupVersionOf,
  rediscover,
} from '../../client/index.ts';
import { isCrd, isSameResource, servedResourceOf } from '../custom-resources.ts';

interface ObjectListener {
  changed(resource: Resource, object: ApiObject): void;
  deleted(object: ApiObject): void;
  /** Called once for each cached object, when all caches have synced. */
  synced(object: ApiObject): void;
}

/** Whether to watch a resource. Events are numerous, and have no owners. */
const isCollectable = ({ kind, verbs }: ServedResource): boolean =>
  kind !== 'Event' && ['list', 'watch', 'delete'].every((verb) => verbs.includes(verb));

const resourceDefinedBy = (object: ApiObject): ServedResource | undefined =>
  isCrd(object) ? servedResourceOf(object) : undefined;

export class ResourceWatcher {
  /** Whether all caches have synced once. Before that, a missing owner proves nothing. */
  hasSynced = false;
  private readonly context: ControllerContext;
  private readonly listener: ObjectListener;
  private readonly watched = new Set<Informer<ApiObject>>();
  private known: readonly ServedResource[] = [];

  constructor(context: ControllerContext, listener: ObjectListener) {
    this.context = context;
    this.listener = listener;
  }

  start(served: readonly ServedResource[]): void {
    const { client, informers } = this.context;
    this.known = served;
    const collectable = served.filter(isCollectable);
    // A shared informer that has synced already must not look like the only one.
    for (const resource of collectable) this.watched.add(informers.select(resource));
    for (const resource of collectable) this.watch(resource);
    rediscover(client, (found) => found.forEach((resource) => this.add(resource)));
  }

  resourceOf({ kind, apiVersion }: OwnerReference): Resource | undefined {
    return this.known.find((one) => one.kind === kind && groupVersionOf(one) === apiVersion);
  }

  private add(resource: ServedResource): void {
    if (!isCollectable(resource) || this.known.some((one) => isSameResource(one, resource))) return;
    this.known = [...this.known, resource];
    this.watch(resource);
  }

  private drop(resource: ServedResource): void {
    const { informers } = this.context;
    this.known = this.known.filter((one) => !isSameResource(one, resource));
    this.watched.delete(informers.select(resource));
    informers.drop(resource);
  }

  private watch(resource: Resource): void {
    const changed = (object: ApiObject): void => {
      const defined = resourceDefinedBy(object);
      if (defined !== undefined) this.add(defined);
      this.listener.changed(resource, object);
    };
    const deleted = (object: ApiObject): void => {
      const defined = resourceDefinedBy(object);
      if (defined !== undefined) this.drop(defined);
      this.listener.deleted(object);
    };
    const informer = this.context.informers.select(resource);
    this.watched.add(informer);
    informer.on({ added: changed, updated: changed, deleted, replaced: () => this.checkSynced() });
  }

  private checkSynced(): void {
    if (this.hasSynced || [...this.watched].some(({ hasSynced }) => !hasSynced)) return;
    this.hasSynced = true;
    for (const { store } of this.watched)
      for (const object of store.list()) this.listener.synced(object);
  }
}
