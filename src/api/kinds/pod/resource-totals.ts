/** A Pod's total requests and limits, as exact quantities. Follows component-helpers resource. */
import {
  type Resources,
  type ResourceTexts,
  addResources,
  maxResources,
  noResources,
  readResources,
} from '../../quota/resource-lists.ts';
import type { Container, PodSpec } from '../../types.gen.ts';
import { isSidecar } from './queries.ts';

type Side = 'requests' | 'limits';

/** Returns overhead plus the Pod-level amount of each resource, or else that of the containers. */
export const podTotals = (spec: PodSpec | undefined, side: Side): Resources =>
  addOverhead(
    { ...containerTotals(spec, side), ...readResources(spec?.resources?.[side]) },
    spec?.overhead,
    side,
  );

/** Returns the sum of containers and sidecars, or the largest init container. */
export function containerTotals(spec: PodSpec | undefined, side: Side): Resources {
  let sum = noResources;
  for (const each of spec?.containers ?? []) sum = addResources(sum, listOf(each, side));
  let sidecars = noResources;
  let peak = noResources;
  for (const each of spec?.initContainers ?? []) {
    const own = listOf(each, side);
    peak = maxResources(peak, addResources(sidecars, own));
    if (!isSidecar(each)) continue;
    sum = addResources(sum, own);
    sidecars = addResources(sidecars, own);
  }
  return maxResources(sum, peak);
}

const listOf = ({ resources }: Container, side: Side): Resources =>
  readResources(resources?.[side]);

/** Adds overhead to every request, but only to limits that are set. */
function addOverhead(sum: Resources, overhead: ResourceTexts | undefined, side: Side): Resources {
  if (overhead === undefined) return sum;
  const extra = readResources(overhead);
  if (side === 'requests') return addResources(sum, extra);
  const limited = Object.entries(extra).filter(([name]) => (sum[name]?.nanos ?? 0n) !== 0n);
  return addResources(sum, Object.fromEntries(limited));
}
