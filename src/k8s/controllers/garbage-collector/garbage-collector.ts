/**
 * The garbage collector: deletes an object once all its owners are gone. Finalizers select the
 * propagation: background (after the owner), foreground (before the owner) or orphan (not at all).
 * The rules for queueing objects are those of pkg/controller/garbagecollector/graph_builder.go.
 */
import type { ApiObject, OwnerReference } from '../../../api/object.ts';
import { EventRecorder, WorkQueue } from '../../client/index.ts';
import type { StartController } from '../options.ts';
import {
  type GraphNode,
  OwnershipGraph,
  blocksOwnerDeletion,
  hasFinalizer,
  isDeleting,
  isInOtherNamespace,
  orphanFinalizer,
  waitsForDependents,
} from './graph.ts';
import { ResourceWatcher } from './resource-watcher.ts';
import { type Task, type TaskContext, collect, releaseDependents, runTask } from './tasks.ts';

export const garbageCollector: StartController = (context, { served }) => {
  const { client } = context;
  const graph = new OwnershipGraph();
  const recorder = new EventRecorder(client, { component: 'garbage-collector-controller' });
  const toDelete = startQueue('garbage-collector-attempt-to-delete', collect);
  const toOrphan = startQueue('garbage-collector-attempt-to-orphan', releaseDependents);
  client.process.onExit(() => [toDelete, toOrphan].forEach((queue) => queue.shutDown()));
  const enqueue = ({ object }: GraphNode): void => toDelete.add(object.metadata.uid);

  const watcher = new ResourceWatcher(context, {
    synced(object) {
      reportInvalidOwners(object, []);
      enqueueIfNeeded(object);
    },
    changed(resource, object) {
      const known = graph.get(object.metadata.uid)?.object;
      const former = known ?? object;
      graph.put(resource, object);
      if (former.metadata.ownerReferences !== object.metadata.ownerReferences) {
        for (const { uid } of former.metadata.ownerReferences ?? [])
          if (blocksOwnerDeletion(former, uid) && !blocksOwnerDeletion(object, uid))
            toDelete.add(uid);
      }
      if (!watcher.hasSynced) return;
      reportInvalidOwners(object, known?.metadata.ownerReferences ?? []);
      enqueueIfNeeded(object);
    },
    deleted(object) {
      graph.remove(object);
      graph.dependents(object.metadata.uid).forEach(enqueue);
      for (const { uid } of object.metadata.ownerReferences ?? []) {
        const owner = graph.get(uid);
        if (owner !== undefined && waitsForDependents(owner.object)) enqueue(owner);
      }
    },
  });
  const tasks: TaskContext = { graph, enqueue, resourceOf: (owner) => watcher.resourceOf(owner) };
  watcher.start(served);

  function enqueueIfNeeded(object: ApiObject): void {
    const { uid, ownerReferences } = object.metadata;
    const isWaiting = waitsForDependents(object);
    if (isDeleting(object) && hasFinalizer(object, orphanFinalizer)) toOrphan.add(uid);
    if (isWaiting) graph.dependents(uid).forEach(enqueue);
    const seemsLost = (reference: OwnerReference): boolean => {
      const owner = graph.ownerOf(object, reference);
      return owner === undefined || waitsForDependents(owner.object);
    };
    if (isDeleting(object) ? isWaiting : ownerReferences?.some(seemsLost)) toDelete.add(uid);
  }

  /** Records an Event for each new reference to an owner in another namespace. */
  function reportInvalidOwners(object: ApiObject, before: readonly OwnerReference[]): void {
    const { namespace = '', ownerReferences = [] } = object.metadata;
    for (const { apiVersion, kind, name, uid } of ownerReferences) {
      const owner = graph.get(uid);
      if (owner === undefined || !isInOtherNamespace(owner, object)) continue;
      if (before.some((reference) => reference.uid === uid)) continue;
      const reference = `[${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}]`;
      recorder.record(object, {
        type: 'Warning',
        reason: 'OwnerRefInvalidNamespace',
        message: `ownerRef ${reference} does not exist in namespace "${namespace}"`,
      });
    }
  }

  /** Returns a queue that runs a task for each UID, and retries it until it succeeds. */
  function startQueue(
    name: string,
    taskOf: (node: GraphNode, context: TaskContext) => Task,
  ): WorkQueue {
    const work = (uid: string): void => {
      const node = graph.get(uid);
      if (node === undefined) return queue.done(uid);
      runTask(client, taskOf(node, tasks), (hasSucceeded) => {
        if (hasSucceeded) queue.forget(uid);
        else queue.addRateLimited(uid);
        queue.done(uid);
      });
    };
    const queue = new WorkQueue(client.process.site, { name, workers: 20, work });
    return queue;
  }
};
