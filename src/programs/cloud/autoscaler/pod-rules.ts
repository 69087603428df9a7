/**
 * The cluster autoscaler's rules for single Pods. They are those of its FAQ in
 * github.com/kubernetes/autoscaler.
 *
 * Simplified (Metrics and autoscaling): A Pod in kube-system without a budget keeps its node for ever. Newer cluster
 * autoscalers evict it after an hour. DaemonSet Pods are evicted only with the annotation `enable-ds-eviction`.
 */
import type { NodeReport } from '../../../api/autoscaler-report.ts';
import { isPodActive, podCondition } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { type ReconcileView, selectorMatches } from '../../../k8s/client/index.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';

/** Returns the value of one of the autoscaler's annotations. */
export const annotationOf = (
  { metadata }: { readonly metadata: Pick<Pod['metadata'], 'annotations'> },
  name: string,
): string | undefined => metadata.annotations?.[`cluster-autoscaler.kubernetes.io/${name}`];

const expendableBelow = -10;

/** Whether a Pod neither gets a node nor keeps one. */
export const isExpendable = ({ spec }: Pod): boolean => (spec.priority ?? 0) < expendableBelow;

/** Whether a Pod is a DaemonSet's or a static one, which has no use without its node. */
export const belongsToNode = (pod: Pod): boolean =>
  /^(DaemonSet|Node)$/.test(controllerRefOf(pod)?.kind ?? '');

/** Whether a Pod needs another node when its own is removed. */
export const mustMove = (pod: Pod): boolean =>
  isPodActive(pod) && !belongsToNode(pod) && !isExpendable(pod);

/** Whether the scheduler has found no node for a Pod, and is not making room by preemption. */
export const isUnschedulable = (pod: Pod): boolean =>
  !pod.spec.nodeName &&
  isPodActive(pod) &&
  podCondition(pod, 'PodScheduled')?.reason === 'Unschedulable' &&
  !pod.status?.nominatedNodeName &&
  !belongsToNode(pod);

/** Whether a Pod's annotation says that it is too new for a scale-up. */
export function isDelayed(pod: Pod, nowMs: number): boolean {
  const delay = parseGoDuration(annotationOf(pod, 'pod-scale-up-delay') ?? '');
  return delay !== undefined && nowMs < Date.parse(pod.metadata.creationTimestamp ?? '') + delay;
}

function hasLocalStorage(pod: Pod): boolean {
  const dispensable = annotationOf(pod, 'safe-to-evict-local-volumes')?.split(',') ?? [];
  return (pod.spec.volumes ?? []).some(
    ({ name, hostPath, emptyDir }) =>
      (hostPath || (emptyDir && emptyDir.medium !== 'Memory')) && !dispensable.includes(name),
  );
}

const replacingKinds = /^(ReplicaSet|ReplicationController|StatefulSet|Job)$/;

/** Returns what forbids the eviction of a Pod that must move, if anything does. */
export function obstacleOf(
  pod: Pod,
  view: ReconcileView,
): Pick<NodeReport, 'verdict' | 'pod' | 'budget'> | undefined {
  const { namespace = '', labels = {} } = pod.metadata;
  const budgets = view
    .of('PodDisruptionBudget')
    .inNamespace(namespace)
    .filter(({ spec }) => selectorMatches(spec?.selector)(labels));
  const exhausted = budgets.find(({ status }) => !status?.disruptionsAllowed);
  if (exhausted) return { verdict: 'Budget', pod: keyOf(pod), budget: exhausted.metadata.name };
  const safety = annotationOf(pod, 'safe-to-evict');
  if (safety === 'true') return undefined;
  const obstacles = [
    ['NotSafeToEvict', safety === 'false'],
    ['NoController', !replacingKinds.test(controllerRefOf(pod)?.kind ?? '')],
    ['SystemPod', namespace === 'kube-system' && budgets.length === 0],
    ['LocalStorage', hasLocalStorage(pod)],
  ] as const;
  const verdict = obstacles.find(([, applies]) => applies)?.[0];
  return verdict && { verdict, pod: keyOf(pod) };
}
