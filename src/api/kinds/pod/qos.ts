/**
 * A Pod's quality of service class, from its CPU and memory requests and limits.
 * Follows pkg/apis/core/v1/helper/qos/qos.go.
 */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { latestRelease } from '../../../lib/kubernetes/releases.ts';
import { compareQuantities, addQuantities, parseQuantity, type Quantity } from '../../quantity.ts';
import type { Container, Pod } from '../../types.gen.ts';
import { hasPodResources } from './queries.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

const qosResources = ['cpu', 'memory'] as const;

/** Returns the class in the status, or else computes it from the spec. */
export const qosOf = (pod: Pod): QosClass =>
  (pod.status?.qosClass as QosClass | undefined) ?? computeQos(pod);

/** Computes the class from the Pod-level resources, or else from those of the containers. */
export function computeQos({ spec }: Pod, release = latestRelease): QosClass {
  const isPodLevel =
    !!spec?.resources &&
    (hasPodResources(spec) || !releaseHas(release, 'emptyPodResourcesIgnored'));
  const containers: readonly Pick<Container, 'resources'>[] = isPodLevel
    ? [spec]
    : [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  if (containers.every(hasNoResources)) return 'BestEffort';
  const requests: Record<string, Quantity> = {};
  const limits: Record<string, Quantity> = {};
  let isGuaranteed = true;
  for (const { resources } of containers) {
    for (const name of qosResources) {
      sum(requests, name, resources?.requests?.[name]);
      if (!sum(limits, name, resources?.limits?.[name])) isGuaranteed = false;
    }
  }
  if (Object.keys(requests).length === 0 && Object.keys(limits).length === 0) return 'BestEffort';
  return isGuaranteed && sameAmounts(requests, limits) ? 'Guaranteed' : 'Burstable';
}

const hasNoResources = ({ resources }: Pick<Container, 'resources'>): boolean =>
  resources?.requests === undefined && resources?.limits === undefined;

/** Adds the amount to `total` if it is positive. Returns whether it was added. */
function sum(total: Record<string, Quantity>, name: string, text: string | undefined): boolean {
  if (text === undefined) return false;
  const quantity = parseQuantity(text);
  if (quantity.nanos <= 0n) return false;
  const before = total[name];
  total[name] = before === undefined ? quantity : addQuantities(before, quantity);
  return true;
}

function sameAmounts(a: Record<string, Quantity>, b: Record<string, Quantity>): boolean {
  return qosResources.every((name) => {
    const [one, other] = [a[name], b[name]];
    if (one === undefined || other === undefined) return one === other;
    return compareQuantities(one, other) === 0;
  });
}
