/** Finds a subject's Pods, and what happened to each. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ContainerRecord, SandboxRecord } from '../../trace/records.ts';
import type { PodView } from '../views.ts';
import type { Change, Changes } from './change-log.ts';
import type { FormContext } from './form.ts';

export interface PodHistory {
  changedAt?: Ms | undefined;
  createdAt?: Ms | undefined;
  scheduledAt?: Ms | undefined;
  /** When its deletion was requested, and when the object was gone. */
  deletedAt?: Ms | undefined;
  removedAt?: Ms | undefined;
  /** The starts and exits of its containers, before its deletion. */
  readonly containers: Change<ContainerRecord>[];
  readonly sandboxes: Change<SandboxRecord>[];
}

export const emptyHistory = (): PodHistory => ({ containers: [], sandboxes: [] });

/** Returns the uid under which a node runs a Pod. A static Pod's differs from that of its mirror in the API. */
export const runtimeUidOf = ({ metadata }: Pod): string =>
  metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;

/** Each arrangement of a drawing asks for the same views. */
const viewsByDrawing = new WeakMap<FormContext, Map<Pod, PodView>>();

/** Returns a Pod's view with the real states of its containers, also for a static Pod. */
export function runtimeViewOf(pod: Pod, context: FormContext): PodView {
  const views = viewsByDrawing.get(context) ?? new Map<Pod, PodView>();
  const uid = runtimeUidOf(pod);
  const view =
    views.get(pod) ??
    context.observer.podViewOf(
      uid === pod.metadata.uid ? pod : { ...pod, metadata: { ...pod.metadata, uid } },
    );
  viewsByDrawing.set(context, views.set(pod, view));
  return view;
}

/** Returns one Pod's entry of `podHistories`. */
export function historyOfPod(pod: Pod, histories: ReadonlyMap<string, PodHistory>): PodHistory {
  const own = histories.get(pod.metadata.uid) ?? emptyHistory();
  const onNode = histories.get(runtimeUidOf(pod)) ?? own;
  return onNode === own ? own : { ...own, ...onNode };
}

/** Returns the subject's Pods and those that it owns, including the ones that were just deleted. */
export function subjectPods({
  objects,
  observer,
  changes,
}: Pick<FormContext, 'objects' | 'observer' | 'changes'>): Pod[] {
  const uids = new Set(objects.map(({ metadata }) => metadata.uid));
  const deleted = new Map(changes.deleted.map((object) => [object.metadata.uid, object]));
  const isOwned = (object: ApiObject | undefined, levels: number): boolean =>
    (object?.metadata.ownerReferences ?? []).some(
      ({ uid }) =>
        uids.has(uid) ||
        (levels > 1 && isOwned(observer.objects.get(uid) ?? deleted.get(uid), levels - 1)),
    );
  const owned = [...observer.cluster.of('Pod').values(), ...deleted.values()].filter(
    (object) => !uids.has(object.metadata.uid) && isOwned(object, 2),
  );
  return [...objects, ...owned].filter((object): object is Pod => object.kind === 'Pod');
}

/** Returns the history of each Pod that changed, by uid. */
export function podHistories(changes: Changes): ReadonlyMap<string, PodHistory> {
  const histories = new Map<string, PodHistory>();
  const historyOf = (uid: string, at: Ms): PodHistory => {
    const history = histories.get(uid) ?? emptyHistory();
    histories.set(uid, history);
    history.changedAt = Math.max(history.changedAt ?? 0, at);
    return history;
  };
  for (const { at, record, previous } of changes.ofType('write')) {
    if (record.object.kind !== 'Pod') continue;
    const [{ metadata, spec }, before] = [record.object as Pod, previous as Pod | undefined];
    const history = historyOf(metadata.uid, at);
    const isGone = record.verb === 'delete';
    if (record.verb === 'create') history.createdAt = at;
    else if (spec.nodeName && !before?.spec.nodeName) history.scheduledAt = at;
    if ((isGone || metadata.deletionTimestamp) && !before?.metadata.deletionTimestamp)
      history.deletedAt ??= at;
    if (isGone) history.removedAt = at;
  }
  for (const change of changes.ofType('container')) {
    const { containers, deletedAt = Infinity } = historyOf(change.record.uid, change.at);
    if (change.at < deletedAt && /^(running|exited)$/.test(change.record.state))
      containers.push(change);
  }
  for (const change of changes.ofType('sandbox'))
    historyOf(change.record.uid, change.at).sandboxes.push(change);
  return histories;
}

export interface ContainerHistory {
  /** When it ran for the first time. */
  readonly startedAt: Ms | undefined;
  /** Its last exit, and the start that followed. */
  readonly exit: Change<ContainerRecord> | undefined;
  readonly restart: Change<ContainerRecord> | undefined;
}

export function containerHistory({ containers }: PodHistory, name: string): ContainerHistory {
  const own = containers.filter(({ record }) => record.name === name);
  const starts = own.filter(({ record }) => record.state === 'running');
  const exit = own.findLast(({ record }) => record.state === 'exited');
  return {
    startedAt: starts.find(({ record }) => record.attempt === 0)?.at,
    exit,
    restart: exit && starts.find(({ record }) => record.attempt > exit.record.attempt),
  };
}
