/**
 * Several API servers must not give one node port to two Services. Upstream keeps the taken ports in
 * a key of etcd (pkg/registry/core/service/portallocator); here each server knows them from its
 * cache, and writes a Service only if no other one was written that this cache has not seen.
 */
import { invalid } from '../../api/field.ts';
import { StatusError, invalidObject } from '../../api/status.ts';
import type { Service } from '../../api/types.gen.ts';
import type { Compare } from '../etcd/index.ts';
import type { Resource } from './resource.ts';

const nodePortsOf = ({ spec }: Service) => (spec?.ports ?? []).map(({ nodePort }) => nodePort);

/** What must hold for this Service to be written. @throws StatusError when a port is another's. */
export function nodePortGuard(resource: Resource, key: string, service: Service): Compare[] {
  const { cache, prefix, prefixEnd, kind } = resource;
  const wanted = nodePortsOf(service);
  if (!wanted.some(Boolean)) return [];
  const others = cache.range(prefix, prefixEnd).filter((entry) => entry.key !== key);
  const taken = new Set(others.flatMap(({ object }) => nodePortsOf(object as Service)));
  for (const [i, port] of wanted.entries()) {
    if (!port || !taken.has(port)) continue;
    const error = invalid(`spec.ports[${i}].nodePort`, port, 'provided port is already allocated');
    throw new StatusError(invalidObject(kind, service.metadata.name, [error]));
  }
  return [{ key: prefix, end: prefixEnd, target: 'modRevision', atMost: cache.revision }];
}
