/** The rule for PodDisruptionBudgets. */
import { matches, toSelector } from '../../../api/selectors.ts';
import type { Node, PodDisruptionBudget } from '../../../api/types.gen.ts';
import type { Examination, Findings } from '../examination.ts';
import { followFirst } from '../findings.ts';
import { activePods, isOutdated } from '../objects.ts';
import { described } from './objects.ts';

/** Reports a budget that keeps a Pod on a cordoned node. */
export async function examineBudget(
  budget: PodDisruptionBudget,
  examination: Examination,
): Promise<Findings> {
  const { metadata, spec, status } = budget;
  if (status?.disruptionsAllowed !== 0 || status.observedGeneration !== metadata.generation)
    return [];
  const selector = toSelector(spec?.selector);
  const pods = examination
    .once(activePods)
    .filter(
      (pod) =>
        pod.metadata.namespace === metadata.namespace && matches(selector, pod.metadata.labels),
    );
  const node = pods.find(
    (pod) =>
      examination.cluster.find<Node>('Node', pod.spec.nodeName ?? '')?.spec.unschedulable &&
      !isOutdated(pod, examination),
  )?.spec.nodeName;
  if (node === undefined) return [];
  // The budget allows an eviction as soon as all Pods are ready.
  if (status.expectedPods > status.desiredHealthy) return followFirst(pods, examination);
  return described(budget, {
    is: 'budgetBlocksDrain',
    node,
    wanted: `${status.desiredHealthy}`,
    found: `${status.currentHealthy}`,
  });
}
