/**
 * The garbage collector: deletes an object once all its owners are gone. Finalizers select the
 * propagation: background (after the owner), foreground (before the owner) or orphan (not at all).
 * Upstream: pkg/controller/garbagecollector/garbagecollector.go.
 */
import { type ApiObject, keyOf, type OwnerReference } from '../../../api/object.ts';
import {
  type ApiClient,
  type ApiResponse,
  type ControllerContext,
  type Informer,
  type Reason,
  type ServedResource,
  WorkQueue,
  isOk,
  objectPath,
} from '../../client/index.ts';
import { isCrd, isSameResource, servedResourceOf } from '../custom-resources.ts';
import type { StartController, ControllerManagerOptions } from '../options.ts';
import {
  blocksOwnerDeletion,
  foregroundFinalizer,
  OwnershipGraph,
  type GraphNode,
  hasFinalizer,
  isDeleting,
  orphanFinalizer,
  ownerKey,
  waitsForDependents,
} from './graph.ts';
import { rediscover } from '../../client/discovery.ts';

const workers = 20;
/** Events are numerous, and have neither owners nor dependents. */
const ignored = new Set(['Event']);

export const garbageCollector: StartController = (context, options) =>
  new GarbageCollector(context, options).start();

type DoneCallback = (isDone: boolean) => void;

class GarbageCollector {
  private readonly client: ApiClient;
  private readonly context: ControllerContext;
  private served: readonly ServedResource[];
  private readonly graph = new OwnershipGraph();
  private readonly toDelete: WorkQueue;
  private readonly toOrphan: WorkQueue;
  private readonly informers: Informer<ApiObject>[] = [];
  private isSynced = false;

  constructor(context: ControllerContext, { served }: ControllerManagerOptions) {
    this.context = context;
    this.client = context.client;
    this.served = served;
    const { process } = this.client;
    this.toDelete = new WorkQueue(process.site, {
      name: 'garbage-collector-attempt-to-delete',
      workers,
      work: (uid) =>
        this.attempt(this.toDelete, uid, (node, done) => this.attemptToDeleteItem(node, done)),
    });
    this.toOrphan = new WorkQueue(process.site, {
      name: 'garbage-collector-attempt-to-orphan',
      workers,
      work: (uid) =>
        this.attempt(this.toOrphan, uid, (node, done) => this.orphanDependents(node, done)),
    });
    process.onExit(() => {
      this.toDelete.shutDown();
      this.toOrphan.shutDown();
    });
  }

  start(): void {
    const needed = ['list', 'watch', 'delete'];
    const isCollected = ({ verbs, kind }: ServedResource) =>
      !ignored.has(kind) && needed.every((verb) => verbs.includes(verb));
    const all = this.served.filter(isCollected);
    for (const resource of all) this.informers.push(this.context.informers.select(resource));
    this.informers.forEach((informer, index) =>
      this.monitor(informer, all[index] as ServedResource),
    );
    rediscover(this.client, (served) => {
      for (const resource of served.filter(isCollected)) this.monitorNew(resource);
    });
  }

  private monitor(informer: Informer<ApiObject>, resource: ServedResource): void {
    informer.on({
      added: (object) => this.onObjectUpdate(resource, object),
      updated: (object) => this.onObjectUpdate(resource, object),
      deleted: (object) => this.onObjectDelete(object),
      replaced: () => this.onSynced(),
    });
  }

  /** Starts monitoring the resource of a new CustomResourceDefinition or a newer API server. */
  private monitorNew(resource: ServedResource | undefined): void {
    if (resource === undefined) return;
    if (this.served.some((one) => isSameResource(one, resource))) return;
    this.served = [...this.served, resource];
    const informer = this.context.informers.select(resource);
    this.informers.push(informer);
    this.monitor(informer, resource);
  }

  private dropCustom(resource: ServedResource | undefined): void {
    if (resource === undefined) return;
    const informer = this.context.informers.select(resource);
    this.served = this.served.filter((one) => !isSameResource(one, resource));
    const index = this.informers.indexOf(informer);
    if (index >= 0) this.informers.splice(index, 1);
    this.context.informers.drop(resource);
  }

  /** Starts collecting once all kinds have synced. Before that, a missing owner proves nothing. */
  private onSynced(): void {
    if (this.isSynced || !this.informers.every(({ hasSynced }) => hasSynced)) return;
    this.isSynced = true;
    for (const informer of this.informers) {
      for (const object of informer.store.list()) this.enqueueIfNeeded(object);
    }
  }

  private onObjectUpdate(resource: ServedResource, object: ApiObject): void {
    if (isCrd(object)) this.monitorNew(servedResourceOf(object));
    const before = this.graph.get(object.metadata.uid)?.object;
    this.graph.put(resource, object);
    // An owner that this object no longer blocks can now be deleted.
    for (const { uid } of before?.metadata.ownerReferences ?? []) {
      if (
        before !== undefined &&
        blocksOwnerDeletion(before, uid) &&
        !blocksOwnerDeletion(object, uid)
      )
        this.toDelete.add(uid);
    }
    if (this.isSynced) this.enqueueIfNeeded(object);
  }

  private enqueueIfNeeded(object: ApiObject): void {
    const { uid, ownerReferences } = object.metadata;
    if (isDeleting(object)) {
      if (hasFinalizer(object, orphanFinalizer)) this.toOrphan.add(uid);
      if (hasFinalizer(object, foregroundFinalizer)) {
        for (const { object: dependent } of this.graph.dependents(uid)) {
          this.toDelete.add(dependent.metadata.uid);
        }
        this.toDelete.add(uid);
      }
      return;
    }
    const isSuspect = ownerReferences?.some((owner) => {
      const node = this.graph.get(owner.uid);
      return node === undefined || waitsForDependents(node.object);
    });
    if (isSuspect) this.toDelete.add(uid);
  }

  private onObjectDelete(object: ApiObject): void {
    if (isCrd(object)) this.dropCustom(servedResourceOf(object));
    this.graph.remove(object);
    for (const { object: dependent } of this.graph.dependents(object.metadata.uid)) {
      this.toDelete.add(dependent.metadata.uid);
    }
    // An owner that waits for this dependent may now be deletable.
    for (const owner of object.metadata.ownerReferences ?? []) {
      const node = this.graph.get(owner.uid);
      if (node !== undefined && waitsForDependents(node.object)) this.toDelete.add(owner.uid);
    }
  }

  private attempt(
    queue: WorkQueue,
    uid: string,
    work: (node: GraphNode, done: DoneCallback) => void,
  ): void {
    const node = this.graph.get(uid);
    if (node === undefined) return queue.done(uid);
    work(node, (isDone) => {
      if (isDone) queue.forget(uid);
      else queue.addRateLimited(uid);
      queue.done(uid);
    });
  }

  private attemptToDeleteItem(node: GraphNode, done: DoneCallback): void {
    const { object } = node;
    if (isDeleting(object)) {
      if (waitsForDependents(object)) return this.finishForeground(node, done);
      return done(true);
    }
    const owners = object.metadata.ownerReferences ?? [];
    if (owners.length === 0) return done(true);
    this.classifyReferences(object, owners, [], (states) =>
      this.deleteIfOwnersGone(node, owners, states, done),
    );
  }

  /** Classifies the owners, and fetches from the server those that are not in the graph. */
  private classifyReferences(
    object: ApiObject,
    owners: readonly OwnerReference[],
    states: readonly OwnerState[],
    then: (states: readonly OwnerState[] | undefined) => void,
  ): void {
    const owner = owners[states.length];
    if (owner === undefined) return then(states);
    const next = (state: OwnerState) =>
      this.classifyReferences(object, owners, [...states, state], then);
    const known = this.graph.get(owner.uid);
    if (known !== undefined) return next(waitsForDependents(known.object) ? 'waiting' : 'solid');
    const resource = this.served.find(
      ({ group, version, kind }) =>
        kind === owner.kind &&
        owner.apiVersion === (group === '' ? version : `${group}/${version}`),
    );
    // The kind is not served now but may return, so treat the owner as existing.
    if (resource === undefined) return next('solid');
    const path = objectPath(resource, ownerKey(owner, object, resource.namespaced));
    this.client.request({ method: 'GET', path }, (response) => {
      if (response.status === 404) return next('absent');
      if (!isOk(response)) return then(undefined);
      const { metadata } = response.body as unknown as ApiObject;
      next(metadata.uid === owner.uid ? 'solid' : 'absent');
    });
  }

  private deleteIfOwnersGone(
    node: GraphNode,
    owners: readonly OwnerReference[],
    states: readonly OwnerState[] | undefined,
    done: DoneCallback,
  ): void {
    const { resource, object } = node;
    if (states === undefined) return done(false);
    const key = keyOf(object);
    const lost = owners.filter((_, index) => states[index] !== 'solid');
    if (lost.length === 0) return done(true);
    if (lost.length < owners.length) {
      return this.dropOwners(
        resource,
        object,
        lost.map(({ uid }) => uid),
        done,
      );
    }
    const isWaitedFor = states.includes('waiting');
    const dependents = this.graph.dependents(object.metadata.uid);
    const hasDependents = dependents.length > 0;
    // Break a cycle in which each object would wait for the next for ever.
    if (
      isWaitedFor &&
      dependents.some((one) => waitsForDependents(one.object)) &&
      owners.some(({ blockOwnerDeletion }) => blockOwnerDeletion === true)
    ) {
      return this.unblockOwners(node, done);
    }
    const propagationPolicy = hasFinalizer(object, orphanFinalizer)
      ? 'Orphan'
      : hasFinalizer(object, foregroundFinalizer) || (isWaitedFor && hasDependents)
        ? 'Foreground'
        : 'Background';
    const [owner] = owners;
    this.client.request(
      {
        method: 'DELETE',
        path: objectPath(resource, key),
        body: {
          kind: 'DeleteOptions',
          apiVersion: 'v1',
          preconditions: { uid: object.metadata.uid },
          propagationPolicy,
        },
        because: [
          isWaitedFor ? 'its owner {} {} waits for its end' : 'its owner {} {} is gone',
          owner?.kind ?? '',
          owner?.name ?? '',
        ],
      },
      (response) => done(isOkOrNotFound(response)),
    );
  }

  /** Removes the foreground finalizer once no dependent blocks the object. */
  private finishForeground({ resource, object }: GraphNode, done: DoneCallback): void {
    const { uid } = object.metadata;
    const blocking = this.graph
      .dependents(uid)
      .filter((node) => blocksOwnerDeletion(node.object, uid));
    if (blocking.length === 0)
      return this.dropFinalizer(resource, object, foregroundFinalizer, done);
    for (const node of blocking) {
      if (!isDeleting(node.object)) this.toDelete.add(node.object.metadata.uid);
    }
    done(true);
  }

  private orphanDependents({ resource, object }: GraphNode, done: DoneCallback): void {
    if (!isDeleting(object) || !hasFinalizer(object, orphanFinalizer)) return done(true);
    const { uid } = object.metadata;
    const dependents = this.graph.dependents(uid);
    let [left, isSuccess] = [dependents.length, true];
    const finish = () => {
      if (isSuccess) this.dropFinalizer(resource, object, orphanFinalizer, done);
      else done(false);
    };
    if (left === 0) return finish();
    for (const node of dependents) {
      this.dropOwners(node.resource, node.object, [uid], (isDone) => {
        isSuccess &&= isDone;
        left -= 1;
        if (left === 0) finish();
      });
    }
  }

  /** Clears blockOwnerDeletion on the object's owner references. It is then processed again. */
  private unblockOwners({ resource, object }: GraphNode, done: DoneCallback): void {
    const { uid, ownerReferences = [], resourceVersion } = object.metadata;
    const freed = ownerReferences.map((owner) => ({ ...owner, blockOwnerDeletion: false }));
    const metadata = { uid, resourceVersion, ownerReferences: freed };
    this.patch(resource, object, metadata, ['its owners and dependents wait in a circle'], done);
  }

  private dropOwners(
    resource: GraphNode['resource'],
    object: ApiObject,
    uids: readonly string[],
    done: DoneCallback,
  ): void {
    const { uid, ownerReferences = [], resourceVersion } = object.metadata;
    const rest = ownerReferences.filter((owner) => !uids.includes(owner.uid));
    this.patch(
      resource,
      object,
      {
        uid,
        resourceVersion,
        ownerReferences: rest.length === 0 ? null : rest,
      },
      ['an owner is gone, others are left'],
      done,
    );
  }

  private dropFinalizer(
    resource: GraphNode['resource'],
    object: ApiObject,
    name: string,
    done: DoneCallback,
  ): void {
    const { resourceVersion, finalizers = [] } = object.metadata;
    const rest = finalizers.filter((finalizer) => finalizer !== name);
    const because: Reason =
      name === orphanFinalizer ? ['its dependents are on their own'] : ['its dependents are gone'];
    this.patch(
      resource,
      object,
      {
        resourceVersion,
        finalizers: rest.length === 0 ? null : rest,
      },
      because,
      done,
    );
  }

  private patch(
    resource: GraphNode['resource'],
    object: ApiObject,
    metadata: object,
    because: Reason,
    done: DoneCallback,
  ): void {
    this.client.request(
      {
        method: 'PATCH',
        path: objectPath(resource, keyOf(object)),
        headers: { 'content-type': 'application/merge-patch+json' },
        body: { metadata: metadata as never },
        because,
      },
      (response) => done(isOkOrNotFound(response)),
    );
  }
}

type OwnerState = 'solid' | 'absent' | 'waiting';

/** Whether the request succeeded or its object no longer exists. */
const isOkOrNotFound = (response: ApiResponse): boolean =>
  isOk(response) || response.status === 404;
