/**
 * A Pod's quality of service class. The rules are those of pkg/apis/core/v1/helper/qos/qos.go.
 */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { latestRelease } from '../../../lib/kubernetes/releases.ts';
import { parseQuantity } from '../../quantity.ts';
import type { Container, Pod } from '../../types.gen.ts';
import { hasPodResources } from './queries.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

/** Returns the class in the status, or else computes it from the spec. */
export const qosOf = (pod: Pod): QosClass =>
  (pod.status?.qosClass as QosClass | undefined) ?? computeQos(pod);

/** Computes the class from the Pod-level resources, or else from those of the containers. */
export function computeQos({ spec }: Pod, release = latestRelease): QosClass {
  const isPodLevel =
    spec?.resources && (hasPodResources(spec) || !releaseHas(release, 'emptyPodResourcesIgnored'));
  const holders: readonly Holder[] = isPodLevel
    ? [spec]
    : [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  if (!holders.some(statesAmount)) return 'BestEffort';
  return isGuaranteed(holders, 'cpu') && isGuaranteed(holders, 'memory')
    ? 'Guaranteed'
    : 'Burstable';
}

/** A container, or the spec of a Pod with resources of its own. */
type Holder = Pick<Container, 'resources'>;

/** Returns a quantity in billionths, or 0 unless it is positive. */
function positiveAmount(quantity: string | undefined): bigint {
  const nanos = quantity ? parseQuantity(quantity).nanos : 0n;
  return nanos > 0n ? nanos : 0n;
}

const hasCpuOrMemory = (list: Readonly<Record<string, string>> | undefined): boolean =>
  !!list && (positiveAmount(list['cpu']) > 0n || positiveAmount(list['memory']) > 0n);

const statesAmount = ({ resources }: Holder): boolean =>
  hasCpuOrMemory(resources?.requests) || hasCpuOrMemory(resources?.limits);

/** Whether every holder limits a resource, and together they request exactly that much. */
function isGuaranteed(holders: readonly Holder[], name: string): boolean {
  let unrequested = 0n;
  for (const { resources } of holders) {
    const limit = positiveAmount(resources?.limits?.[name]);
    if (limit === 0n) return false;
    unrequested += limit - positiveAmount(resources?.requests?.[name]);
  }
  return unrequested === 0n;
}
