/** Reads the Services' endpoints from the kind that a release of the controller watches. */
import { keyOf } from '../../api/object.ts';
import type { EndpointSlice } from '../../api/types.gen.ts';
import type { InformerFactory } from '../../k8s/client/index.ts';
import { isAtLeast } from './releases.ts';

export type EndpointKind = 'EndpointSlice' | 'Endpoints';
export type EndpointGroup = Pick<EndpointSlice, 'endpoints' | 'ports'>;

/** Returns the kind that a release watches. The roles of the earlier manifests allow no other. */
export const endpointKindOf = (version: string): EndpointKind =>
  isAtLeast(version, 'v1.4.0') ? 'EndpointSlice' : 'Endpoints';

/** Returns the endpoints by their Service's key. */
export function readEndpoints(
  informers: InformerFactory,
  kind: EndpointKind,
): ReadonlyMap<string, readonly EndpointGroup[]> {
  const groups = new Map<string, readonly EndpointGroup[]>();
  const add = (key: string, group: EndpointGroup): void =>
    void groups.set(key, [...(groups.get(key) ?? []), group]);
  if (kind === 'EndpointSlice') {
    for (const slice of informers.of(kind).store.list()) {
      const { namespace, labels } = slice.metadata;
      add(`${namespace}/${labels?.['kubernetes.io/service-name']}`, slice);
    }
    return groups;
  }
  for (const object of informers.of(kind).store.list())
    for (const { addresses = [], ports = [] } of object.subsets ?? [])
      add(keyOf(object), { ports, endpoints: addresses.map(({ ip }) => ({ addresses: [ip] })) });
  return groups;
}
