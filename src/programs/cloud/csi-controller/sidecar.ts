/** The loop that the plugin's three sidecars share: one task for each object that needs work. */
import type { ControlLoop } from '../../../addons/control-loop.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import { formatQuantity, quantityOf } from '../../../api/quantity.ts';
import { Inbox, type Process, select } from '../../../host/index.ts';
import type { TaskGroup } from '../../../host/processes/task-group.ts';
import {
  type KindName,
  type ObjectsByKind,
  type Reason,
  type ReconcileView,
  objectPath,
  resources,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { DiskService } from '../disks/service.ts';

/** The connections and caches that the sidecars share. */
export interface Plugin {
  readonly process: Process;
  readonly loop: ControlLoop;
  readonly view: ReconcileView;
  readonly disks: DiskService;
  readonly tasks: TaskGroup;
}

/** The work that an object needs, which returns whether it succeeded. It may be repeated. */
export type Work = () => Coroutine<boolean>;

const firstRetryMs = 1_000;
const maxRetryMs = 300_000;
/** The time for a write to reach the caches. */
const settleMs = 100;

/** Returns what a user can change to repair a failure, which ends the wait for the next attempt. */
const intentOf = (object: ApiObject): string =>
  JSON.stringify([(object as { spec?: object }).spec, object.metadata.deletionTimestamp]);

/** Returns a function that starts the work for each object of a kind that needs some. */
export function defineSidecar<K extends KindName>(
  { view, tasks }: Plugin,
  kind: K,
  workFor: (object: ObjectsByKind[K]) => Work | undefined,
): () => void {
  const running = new Map<string, { intent: string; readonly changes: Inbox<true> }>();

  function* work({ metadata }: ApiObject, key: string, changes: Inbox<true>): Coroutine {
    for (let retryMs = firstRetryMs; ;) {
      const object = view.get(kind, key);
      const next = object?.metadata.uid === metadata.uid ? workFor(object) : undefined;
      if (next === undefined) break;
      const hasSucceeded = yield* next();
      yield* select(hasSucceeded ? [] : [changes], hasSucceeded ? settleMs : retryMs);
      retryMs = hasSucceeded ? firstRetryMs : Math.min(2 * retryMs, maxRetryMs);
    }
    running.delete(metadata.uid);
  }

  return () => {
    for (const object of view.of(kind).list()) {
      const known = running.get(object.metadata.uid);
      if (known === undefined) {
        if (workFor(object) === undefined) continue;
        const changes = new Inbox<true>();
        running.set(object.metadata.uid, { intent: intentOf(object), changes });
        tasks.start(work(object, keyOf(object), changes));
      } else if (known.intent !== intentOf(object)) {
        known.intent = intentOf(object);
        known.changes.push(true);
      }
    }
  };
}

/** Sends a strategic merge patch, to the status if it has one. Returns whether that succeeded. */
export function* patch(
  { loop }: Plugin,
  object: ApiObject,
  body: { readonly metadata?: object; readonly spec?: object; readonly status?: object },
  because: Reason,
): Coroutine<boolean> {
  const subresource = body.status === undefined ? undefined : 'status';
  const path = objectPath(resources[object.kind as KindName], keyOf(object), subresource);
  const metadata = { ...body.metadata, uid: object.metadata.uid };
  const request = { method: 'PATCH', path, body: { ...body, metadata }, because } as const;
  return (yield* loop.call(request, [404, 409])) !== undefined;
}

export const hasFinalizer = ({ metadata }: ApiObject, finalizer: string): boolean =>
  metadata.finalizers?.includes(finalizer) === true;

/** Returns an object's finalizers with one more at the end. */
export const finalizersWith = ({ metadata }: ApiObject, finalizer: string): string[] => [
  ...(metadata.finalizers ?? []),
  finalizer,
];

/** Returns the patch that removes a finalizer. */
export const withoutFinalizer = (finalizer: string): { readonly metadata: object } => ({
  metadata: { '$deleteFromPrimitiveList/finalizers': [finalizer] },
});

/** Returns the names of the nodes that have a VolumeAttachment for a PersistentVolume. */
export const nodesAttachedTo = ({ view }: Plugin, { metadata }: ApiObject): string[] =>
  view
    .of('VolumeAttachment')
    .list()
    .filter(({ spec }) => spec.source.persistentVolumeName === metadata.name)
    .map(({ spec }) => spec.nodeName);

/** Formats a disk's size, which is a whole number of GiB. */
export const sizeText = (bytes: number): string => formatQuantity(quantityOf(bytes, 'BinarySI'));
