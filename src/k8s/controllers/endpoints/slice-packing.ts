/**
 * Distributes a Service's endpoints over its slices, so that few of them change. The rules are
 * those of endpointslice/reconciler.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import type { Endpoint, EndpointSlice } from '../../../api/types.gen.ts';
import type { ResolvedPort } from './backends.ts';
import type { PortGroup } from './slice-tracker.ts';

const endpointsMax = 100;

/** The desired content of a slice. */
export interface SliceContent {
  readonly ports: readonly ResolvedPort[];
  readonly endpoints: readonly Endpoint[];
}

interface Packing {
  /** The contents of existing slices, except for settled slices that gain nothing. */
  readonly assigned: Map<EndpointSlice, SliceContent>;
  /** The contents for which the slices of their group have no room. */
  readonly overflow: SliceContent[];
  /** The slices that are left without endpoints. */
  readonly spare: EndpointSlice[];
}

/** Room for endpoints, in an existing slice or a future one. */
interface Bin {
  readonly slice?: EndpointSlice;
  endpoints: readonly Endpoint[];
}

/** Assigns each endpoint to a slice with the same ports. Changes the groups' maps. */
export function packEndpoints(
  groups: readonly PortGroup[],
  slices: readonly EndpointSlice[],
  settled: ReadonlySet<EndpointSlice>,
): Packing {
  const packing: Packing = { assigned: new Map(), overflow: [], spare: [] };
  const groupOf = slices.map(({ ports }) =>
    groups.find((group) => isDeepEqual(group.ports, ports ?? [])),
  );
  for (const group of groups) {
    const { ports, endpoints: unplaced } = group;
    const bins = slices
      .filter((_, index) => groupOf[index] === group)
      .map((slice) => ({
        slice,
        endpoints: settled.has(slice) ? (slice.endpoints ?? []) : takeListed(slice, unplaced),
      }));
    for (const { slice, endpoints } of fill(bins, [...unplaced.values()])) {
      if (slice === undefined) packing.overflow.push({ ports, endpoints });
      else if (endpoints.length === 0) packing.spare.push(slice);
      else if (endpoints !== slice.endpoints) packing.assigned.set(slice, { ports, endpoints });
    }
  }
  packing.spare.push(...slices.filter((_, index) => groupOf[index] === undefined));
  return packing;
}

/** Removes the endpoints that a slice lists from `unplaced`, and returns them in its order. */
function takeListed(slice: EndpointSlice, unplaced: Map<string, Endpoint>): Endpoint[] {
  const taken: Endpoint[] = [];
  for (const listed of slice.endpoints ?? []) {
    const uid = listed.targetRef?.uid ?? '';
    const wanted = unplaced.get(uid);
    unplaced.delete(uid);
    // The API server does not validate again an object that it has stored.
    if (wanted !== undefined) taken.push(isDeepEqual(wanted, listed) ? listed : wanted);
  }
  return taken;
}

/** Moves the endpoints into the bins, the fullest first, and appends bins as needed. */
function fill(bins: Bin[], endpoints: Endpoint[]): readonly Bin[] {
  const withRoom = bins
    .filter((bin) => bin.endpoints.length < endpointsMax)
    .sort((a, b) => b.endpoints.length - a.endpoints.length);
  while (endpoints.length > 0) {
    const bin: Bin = withRoom.shift() ?? { endpoints: [] };
    if (bin.slice === undefined) bins.push(bin);
    bin.endpoints = [...bin.endpoints, ...endpoints.splice(0, endpointsMax - bin.endpoints.length)];
  }
  return bins;
}
