/**
 * Builds a DaemonSet's Pod for a node, with its node affinity and tolerations.
 */
import type { DaemonSet, Node, Pod, PodSpec, Toleration } from '../../../api/types.gen.ts';
import { hardEffects, matchesRequiredAffinity, untoleratedTaint } from '../../client/placement.ts';
import { podFromTemplate } from '../pod-control.ts';
import { hashLabel } from './history.ts';

const tolerated = (key: string, effect: string): Toleration => ({
  key: `node.kubernetes.io/${key}`,
  operator: 'Exists',
  effect,
});

/** The tolerations that keep daemon Pods on nodes from which other Pods are evicted. */
const ownTolerations: readonly Toleration[] = [
  tolerated('not-ready', 'NoExecute'),
  tolerated('unreachable', 'NoExecute'),
  tolerated('disk-pressure', 'NoSchedule'),
  tolerated('memory-pressure', 'NoSchedule'),
  tolerated('pid-pressure', 'NoSchedule'),
  tolerated('unschedulable', 'NoSchedule'),
];

// Cached per template, because every node is checked whenever any node changes.
const known = new WeakMap<PodSpec, readonly Toleration[]>();

function tolerationsOf(spec: PodSpec): readonly Toleration[] {
  let found = known.get(spec);
  if (found === undefined) known.set(spec, (found = allTolerations(spec)));
  return found;
}

function allTolerations({ tolerations = [], hostNetwork }: PodSpec): readonly Toleration[] {
  const own = hostNetwork
    ? [...ownTolerations, tolerated('network-unavailable', 'NoSchedule')]
    : ownTolerations;
  const isThere = (one: Toleration) =>
    tolerations.some(
      ({ key, operator, effect, value }) =>
        key === one.key && operator === one.operator && effect === one.effect && !value,
    );
  return [...tolerations, ...own.filter((one) => !isThere(one))];
}

/** A wanted node should run a Pod. An allowed one gets no new Pod, but keeps one that it has. */
export type Eligibility = 'wanted' | 'allowed' | 'excluded';

export function eligibilityOf({ spec: { template } }: DaemonSet, node: Node): Eligibility {
  const { spec } = template;
  const { name } = node.metadata;
  if (!spec || (spec.nodeName || name) !== name || !matchesRequiredAffinity(spec, node))
    return 'excluded';
  const taints = node.spec?.taints;
  if (!untoleratedTaint(taints, tolerationsOf(spec), hardEffects)) return 'wanted';
  return untoleratedTaint(taints, tolerationsOf(spec), ['NoExecute']) ? 'excluded' : 'allowed';
}

/** The body of the Pod for one node. */
export function daemonPod(set: DaemonSet, nodeName: string, hash: string): object {
  const { template } = set.spec;
  const { metadata, ...rest } = podFromTemplate(set, template) as {
    metadata: { labels?: Readonly<Record<string, string>> };
    spec: PodSpec;
  };
  const generation =
    set.metadata.annotations?.['deprecated.daemonset.template.generation'] ??
    String(set.metadata.generation ?? 1);
  const labels = {
    ...metadata.labels,
    [hashLabel]: hash,
    'pod-template-generation': generation,
  };
  const { spec } = rest;
  return {
    ...rest,
    metadata: { ...metadata, labels },
    spec: { ...spec, affinity: affinityForNode(nodeName, spec), tolerations: tolerationsOf(spec) },
  };
}

/** Replaces the Pod's required node affinity with one for only this node. */
function affinityForNode(
  nodeName: string,
  { affinity }: PodSpec,
): NonNullable<PodSpec['affinity']> {
  const requirement = { key: 'metadata.name', operator: 'In', values: [nodeName] };
  return {
    ...affinity,
    nodeAffinity: {
      ...affinity?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchFields: [requirement] }],
      },
    },
  };
}

/** Returns the node that a Pod is bound to or has affinity for. */
export function targetNode({ spec }: Pod): string {
  if (spec.nodeName) return spec.nodeName;
  const terms =
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms ?? [];
  for (const { matchFields } of terms) {
    for (const { key, operator, values } of matchFields ?? []) {
      if (key === 'metadata.name' && operator === 'In' && values?.length === 1)
        return values[0] ?? '';
    }
  }
  return '';
}
