/**
 * Keeps several API servers from allocating one node port to two Services. Upstream stores the
 * allocated ports under one etcd key (pkg/registry/core/service/portallocator). Here each server
 * reads them from its cache, and writes a Service only if that cache has seen all other Service
 * writes.
 */
import { invalid } from '../../api/field.ts';
import { StatusError, invalidObject } from '../../api/status.ts';
import type { Service } from '../../api/types.gen.ts';
import type { Compare } from '../etcd/index.ts';
import type { Resource } from './resource.ts';

const nodePortsOf = ({ spec }: Service) => (spec?.ports ?? []).map(({ nodePort }) => nodePort);

/**
 * Returns the etcd conditions for writing this Service.
 * @throws StatusError if a port is taken.
 */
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
