/** A Pod's total requests and limits, as exact quantities. */
import { type Quantity, addQuantities, parseQuantity } from '../../quantity.ts';
import type { Resources } from '../../quota/resource-lists.ts';
import type { PodSpec } from '../../types.gen.ts';
import { concurrentContainers } from './queries.ts';
import { type Arithmetic, type Side, applyPodLevel, peakAmounts } from './resource-formula.ts';

const exact: Arithmetic<Quantity> = {
  read: (_, quantity) => parseQuantity(quantity),
  add: addQuantities,
  sizeOf: ({ nanos }) => nanos,
};

/** Returns overhead plus the Pod-level amount of each resource, or else that of the containers. */
export function podTotals(spec: PodSpec | undefined, side: Side): Resources {
  return applyPodLevel(exact, containerTotals(spec, side), spec, side);
}

/** Returns the sum of containers and sidecars, or the largest init container. */
export function containerTotals(spec: PodSpec | undefined, side: Side): Resources {
  return peakAmounts(exact, concurrentContainers(spec), side);
}
