/**
 * The phase `mark-control-plane`: the labels that a kubelet may not set on its own Node
 * (NodeRestriction), and the taint that keeps Pods away. Follows
 * cmd/kubeadm/app/phases/markcontrolplane.
 */
import type { JsonObject } from '../../../lib/json.ts';

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

export const controlPlaneLabels = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
};
export const controlPlaneTaint: Taint = {
  key: 'node-role.kubernetes.io/control-plane',
  effect: 'NoSchedule',
};

/** Returns a merge patch for a Node that keeps its other taints. */
export function controlPlaneMarks(
  node: unknown,
  taints: readonly Taint[] = [controlPlaneTaint],
): JsonObject {
  const known = (node as { spec?: { taints?: readonly JsonObject[] } }).spec?.taints ?? [];
  const others = known.filter(({ key }) => !taints.some((taint) => taint.key === key));
  return {
    metadata: { labels: controlPlaneLabels },
    spec: { taints: [...others, ...taints.map((taint) => ({ ...taint }))] },
  };
}
