/** Reads the Pods of the picture, and what happened to each. */
import { isPodReady, podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { OwnerReference } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { isSystemNamespace } from '../../../machine-views.ts';
import { controllerOf } from '../../../observer/activity/draft.ts';
import { normalizeImage } from '../../../observer/runtime.ts';
import type { Changes } from '../../change-log.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import {
  type ContainerHistory,
  containerHistory,
  historyOfPod,
  podHistories,
  type PodHistory,
  subjectPods,
} from '../../pod-history.ts';

/** The fields of a container are those of the one that exited last, or else of the first. */
export interface PlacedPod extends Omit<PodHistory, 'containers' | 'sandboxes'>, ContainerHistory {
  readonly pod: Pod;
  /** Empty until it is scheduled. */
  readonly machine: string;
  readonly containerIndex: number;
  readonly image: string;
  readonly pulledAt: Ms | undefined;
  /** Its Deployment, or whatever else is at the top. */
  readonly owner: OwnerReference | undefined;
  readonly isReady: boolean;
  readonly isGone: boolean;
  readonly evictedBy: 'taint' | 'request' | undefined;
  readonly isReplacement: boolean;
  /** The first deleted Pod of the same owner. */
  readonly predecessor: Pod | undefined;
}

/** Returns the Pods, oldest first. A subject of only nodes has all of the user's Pods. */
export function readPods(context: FormContext, changes: Changes): PlacedPod[] {
  const { observer, objects, machines } = context;
  const isAboutNodes =
    machines.length + objects.length > 0 && objects.every(({ kind }) => kind === 'Node');
  const pods = isAboutNodes
    ? [...observer.cluster.of('Pod').values(), ...changes.deleted].filter(
        (object): object is Pod =>
          object.kind === 'Pod' && !isSystemNamespace(object.metadata.namespace ?? ''),
      )
    : // A Node owns its static Pods, which a subject does not mean.
      subjectPods({ ...context, objects: objects.filter(({ kind }) => kind !== 'Node') });
  const histories = podHistories(changes);
  const pulls = changes
    .ofType('pull')
    .filter(({ record }) => record.state === 'done' && record.sizeBytes > 0);
  const ownerOf = (pod: Pod): OwnerReference | undefined => {
    const owner = observer.objects.get(controllerOf(pod)?.uid ?? '');
    return (owner && controllerOf(owner)) ?? controllerOf(pod);
  };
  const ownersWithLoss = new Set(
    pods.flatMap((pod) =>
      histories.get(pod.metadata.uid)?.deletedAt ? (ownerOf(pod)?.uid ?? []) : [],
    ),
  );
  const predecessors = new Map(
    pods
      .filter((pod) => isDeleted(pod, context))
      .toReversed()
      .map((pod) => [ownerOf(pod)?.uid, pod]),
  );
  const isOlder = ({ metadata: a }: Pod, { metadata: b }: Pod): boolean =>
    a.creationTimestamp === b.creationTimestamp
      ? a.name < b.name
      : a.creationTimestamp < b.creationTimestamp;

  return pods
    .filter((pod) => !isDeleted(pod, context) || histories.get(pod.metadata.uid)?.removedAt)
    .toSorted((a, b) => (isOlder(a, b) ? -1 : 1))
    .map((pod) => {
      const history = historyOfPod(pod, histories);
      const exited = history.containers.findLast(({ record }) => record.state === 'exited');
      const containerIndex = Math.max(
        0,
        pod.spec.containers.findIndex(({ name }) => name === exited?.record.name),
      );
      const { name = '', image = '' } = pod.spec.containers[containerIndex] ?? {};
      const [machine, owner] = [observer.machineOf(pod), ownerOf(pod)];
      const reason = podCondition(pod, 'DisruptionTarget')?.reason;
      const { changedAt, createdAt, scheduledAt, deletedAt, removedAt } = history;
      const { startedAt, exit, restart } = containerHistory(history, name);
      // Spreading the histories would give slow objects, and each arrangement reads all of them.
      return {
        changedAt,
        createdAt,
        scheduledAt,
        deletedAt,
        removedAt,
        startedAt,
        exit,
        restart,
        isReady: isPodReady(pod),
        pod,
        machine,
        containerIndex,
        image,
        owner,
        pulledAt: pulls.find(
          ({ at, record }) =>
            at >= (history.createdAt ?? Infinity) &&
            record.machine === machine &&
            normalizeImage(record.image) === normalizeImage(image),
        )?.at,
        predecessor: owner && predecessors.get(owner.uid),
        isGone: isDeleted(pod, context),
        evictedBy:
          reason === 'DeletionByTaintManager'
            ? 'taint'
            : reason === 'EvictionByEvictionAPI'
              ? 'request'
              : undefined,
        isReplacement: history.createdAt !== undefined && ownersWithLoss.has(owner?.uid ?? ''),
      };
    });
}
