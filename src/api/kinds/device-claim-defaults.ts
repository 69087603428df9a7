/** Defaults of a ResourceClaim's spec. Follows pkg/apis/resource/v1/defaults.go. */
import type { ResourceClaimSpec } from '../types.gen.ts';
import { mapField, mapItems } from './path-copy.ts';

/** A request asks for one device, unless it says otherwise. */
function countDefaults<T extends { readonly allocationMode?: string; readonly count?: number }>(
  request: T,
): T {
  const { allocationMode = 'ExactCount', count = 1 } = request;
  return allocationMode === 'ExactCount' ? { ...request, allocationMode, count } : request;
}

export const claimSpecDefaults = (spec: ResourceClaimSpec): ResourceClaimSpec =>
  mapField(spec, 'devices', (devices) =>
    mapField(devices, 'requests', (requests) =>
      mapItems(requests, (request) =>
        mapField(
          mapField(request, 'exactly', (exactly) => countDefaults(exactly)),
          'firstAvailable',
          (choices) => mapItems(choices, countDefaults),
        ),
      ),
    ),
  );
