/**
 * The phase `mark-control-plane`: what a kubelet may not say of its own Node (NodeRestriction), and
 * what keeps Pods away from it. Follows cmd/kubeadm/app/phases/markcontrolplane.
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

/** A merge patch for a Node, which keeps the taints that others gave it. */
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
