/**
 * The requests that the garbage collector makes for one object. The rules are those of
 * pkg/controller/garbagecollector/garbagecollector.go.
 */
import { type ApiObject, keyOf, type OwnerReference } from '../../../api/object.ts';
import {
  type ApiClient,
  type ApiRequest,
  type ApiResponse,
  type Reason,
  type Resource,
  isOk,
  objectPath,
  writeToRequest,
} from '../../client/index.ts';
import {
  type GraphNode,
  type OwnershipGraph,
  blocksOwnerDeletion,
  foregroundFinalizer,
  hasFinalizer,
  isDeleting,
  orphanFinalizer,
  ownerKey,
  waitsForDependents,
} from './graph.ts';

/** A generator that yields requests to send together, and is resumed with their responses. */
export type Task<Result = void> = Generator<readonly ApiRequest[], Result, readonly ApiResponse[]>;

export interface TaskContext {
  readonly graph: OwnershipGraph;
  resourceOf(owner: OwnerReference): Resource | undefined;
  /** Queues an object, to check whether it must be deleted. */
  enqueue(node: GraphNode): void;
}

/** An owner is `unresolvable` if its kind is namespaced and its dependent's is not. */
type OwnerState = 'present' | 'waiting' | 'gone' | 'unresolvable';

/** Runs a task. Any error but 404 ends it, as soon as no response is outstanding. */
export function runTask(
  client: ApiClient,
  task: Task,
  done: (hasSucceeded: boolean) => void,
  responses: readonly ApiResponse[] = [],
): void {
  if (responses.some((response) => !isOk(response) && response.status !== 404)) return done(false);
  const step = task.next(responses);
  if (step.done) return done(true);
  const requests = step.value;
  if (requests.length === 0) return runTask(client, task, done);
  const received: ApiResponse[] = [];
  const receive = (response: ApiResponse): void => {
    if (received.push(response) === requests.length) runTask(client, task, done, received);
  };
  for (const request of requests) client.request(request, receive);
}

/** Completes a deletion that leaves the dependents in place. */
export function* releaseDependents({ resource, object }: GraphNode, { graph }: TaskContext): Task {
  if (!isDeleting(object) || !hasFinalizer(object, orphanFinalizer)) return;
  const { uid } = object.metadata;
  yield graph.dependents(uid).map((dependent) => detach(dependent, [uid]));
  yield [finalize({ resource, object }, orphanFinalizer, ['its dependents are on their own'])];
}

/** Continues a foreground deletion, or starts a deletion if the object has lost its owners. */
export function* collect(node: GraphNode, context: TaskContext): Task {
  const { object } = node;
  const { uid, ownerReferences: owners = [] } = object.metadata;
  if (!isDeleting(object)) {
    const states: OwnerState[] = [];
    for (const owner of owners) states.push(yield* lookUp(owner, node, context));
    if (!states.includes('unresolvable') && states.some((state) => state !== 'present'))
      yield [planForLostOwners(node, owners, states, context.graph.dependents(uid))];
  } else if (waitsForDependents(object)) {
    const blockers = context.graph
      .dependents(uid)
      .filter((one) => blocksOwnerDeletion(one.object, uid));
    for (const blocker of blockers) if (!isDeleting(blocker.object)) context.enqueue(blocker);
    if (blockers.length === 0)
      yield [finalize(node, foregroundFinalizer, ['its dependents are gone'])];
  }
}

function* lookUp(
  owner: OwnerReference,
  dependent: GraphNode,
  context: TaskContext,
): Task<OwnerState> {
  const cached = context.graph.ownerOf(dependent.object, owner);
  if (cached !== undefined) return waitsForDependents(cached.object) ? 'waiting' : 'present';
  const resource = context.resourceOf(owner);
  // A kind that is not served now may return.
  if (resource === undefined) return 'present';
  if (resource.namespaced && !dependent.resource.namespaced) return 'unresolvable';
  const path = objectPath(resource, ownerKey(owner, dependent.object, resource.namespaced));
  const responses = yield [{ method: 'GET', path }];
  const found = responses.find(isOk)?.body as ApiObject | undefined;
  return found?.metadata.uid === owner.uid ? 'present' : 'gone';
}

/** Returns the request for an object that has at least one owner that is gone or waiting. */
function planForLostOwners(
  node: GraphNode,
  owners: readonly OwnerReference[],
  states: readonly OwnerState[],
  dependents: readonly GraphNode[],
): ApiRequest {
  const { resource, object } = node;
  const lost = owners.filter((_, index) => states[index] !== 'present').map(({ uid }) => uid);
  if (lost.length < owners.length) return detach(node, lost);

  const isAwaited = states.includes('waiting');
  const mayDeadlock =
    isAwaited &&
    owners.some((owner) => owner.blockOwnerDeletion) &&
    dependents.some((dependent) => waitsForDependents(dependent.object));
  if (mayDeadlock) {
    const unblocked = ownersOf(node).map((owner) => ({ ...owner, blockOwnerDeletion: false }));
    return setOwners(node, unblocked, ['its owners and dependents wait in a circle']);
  }

  const isForeground =
    hasFinalizer(object, foregroundFinalizer) || (isAwaited && dependents.length > 0);
  const cascade = isForeground ? 'Foreground' : 'Background';
  const { kind, name } = owners[0] as OwnerReference;
  return {
    method: 'DELETE',
    path: objectPath(resource, keyOf(object)),
    body: {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      preconditions: { uid: object.metadata.uid },
      propagationPolicy: hasFinalizer(object, orphanFinalizer) ? 'Orphan' : cascade,
    },
    because: isAwaited
      ? ['its owner {} {} waits for its end', kind, name]
      : ['its owner {} {} is gone', kind, name],
  };
}

function detach(node: GraphNode, ownerUids: readonly string[]): ApiRequest {
  const rest = ownersOf(node).filter(({ uid }) => !ownerUids.includes(uid));
  return setOwners(node, rest.length > 0 ? rest : null, ['an owner is gone, others are left']);
}

function setOwners(
  node: GraphNode,
  ownerReferences: readonly OwnerReference[] | null,
  because: Reason,
): ApiRequest {
  const { uid, resourceVersion } = node.object.metadata;
  return patch(node, { uid, resourceVersion, ownerReferences }, because);
}

function finalize(node: GraphNode, finalizer: string, because: Reason): ApiRequest {
  const { resourceVersion, finalizers = [] } = node.object.metadata;
  const rest = finalizers.filter((one) => one !== finalizer);
  return patch(node, { resourceVersion, finalizers: rest.length > 0 ? rest : null }, because);
}

const patch = ({ resource, object }: GraphNode, metadata: object, because: Reason): ApiRequest =>
  writeToRequest({
    verb: 'patch',
    patch: 'merge',
    kind: resource,
    key: keyOf(object),
    body: { metadata },
    because,
  });

const ownersOf = ({ object }: GraphNode): readonly OwnerReference[] =>
  object.metadata.ownerReferences ?? [];
