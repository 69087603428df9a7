/**
 * Checks whether a Pod may run on a node: taints and tolerations, node selector, node affinity and
 * host ports. The scheduler, the DaemonSet controller and the kubelet share these checks. Upstream:
 * component-helpers scheduling/corev1 (helpers.go, nodeaffinity/nodeaffinity.go).
 */
import { matchesExpression } from '../../api/selectors.ts';
import type {
  Node,
  NodeSelector,
  NodeSelectorTerm,
  Pod,
  PodSpec,
  Taint,
  Toleration,
} from '../../api/types.gen.ts';

/** Whether one toleration covers one taint. */
export function tolerates({ key, operator, value, effect }: Toleration, taint: Taint): boolean {
  if (effect && effect !== taint.effect) return false;
  if (key && key !== taint.key) return false;
  if (operator === 'Exists') return true;
  return !!key && (value ?? '') === (taint.value ?? '');
}

/** The first taint of these effects that is not tolerated. */
export const untoleratedTaint = (
  taints: readonly Taint[] | undefined,
  tolerations: readonly Toleration[] | undefined,
  effects: readonly string[],
): Taint | undefined =>
  taints?.find(
    (taint) =>
      effects.includes(taint.effect) &&
      !tolerations?.some((toleration) => tolerates(toleration, taint)),
  );

/** Effects that keep a Pod from a node. */
export const hardEffects: readonly string[] = ['NoSchedule', 'NoExecute'];

/** Whether a term of a node selector matches; one without requirements matches nothing. */
export function matchesTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  node: Node,
): boolean {
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  const fields = { 'metadata.name': node.metadata.name };
  const labels = node.metadata.labels ?? {};
  return (
    matchExpressions.every((requirement) => matchesExpression(requirement, labels)) &&
    matchFields.every((requirement) => matchesExpression(requirement, fields))
  );
}

/** Whether any of the terms matches. */
export const matchesNodeSelector = ({ nodeSelectorTerms }: NodeSelector, node: Node): boolean =>
  nodeSelectorTerms.some((term) => matchesTerm(term, node));

/** Whether the node is one that `nodeSelector` and required node affinity allow. */
export function matchesRequiredAffinity({ nodeSelector, affinity }: PodSpec, node: Node): boolean {
  const labels = node.metadata.labels ?? {};
  for (const key in nodeSelector) if (labels[key] !== nodeSelector[key]) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined || matchesNodeSelector(required, node);
}

/** A host port that a container requests. */
export interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

export function hostPortsOf({ spec }: Pod): readonly HostPort[] {
  const ports: HostPort[] = [];
  for (const container of spec.containers) {
    for (const { hostPort, hostIP, protocol } of container.ports ?? []) {
      if (hostPort)
        ports.push({ ip: hostIP || '0.0.0.0', protocol: protocol ?? 'TCP', port: hostPort });
    }
  }
  return ports;
}

/** Whether two host ports conflict on one node. */
export const hostPortsConflict = (a: HostPort, b: HostPort): boolean =>
  a.port === b.port &&
  a.protocol === b.protocol &&
  (a.ip === b.ip || a.ip === '0.0.0.0' || b.ip === '0.0.0.0');
