/**
 * IPAddress objects and ServiceCIDR ranges. Each allocated cluster IP has an IPAddress named after
 * it, so etcd itself prevents a double allocation. Follows
 * pkg/registry/core/service/ipallocator/{ipallocator,cidrallocator}.go.
 */
import type { JsonObject } from '../../lib/json.ts';
import { StatusError } from '../../api/status.ts';
import type { ServiceCIDR } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Reason } from '../client/reason.ts';
import { loopbackContext, plainDeletion } from './crd/loopback-context.ts';
import { loopbackOptions } from './write-options.ts';
import { createObject } from './creation.ts';
import { deleteObject } from './deletion.ts';
import type { RequestContext, Server } from './request-context.ts';
import { Ipv4Range } from './ipv4-range.ts';
import { decodeObject } from './read-body.ts';
import type { Resource } from './resource.ts';

const addressesName = 'ipaddresses.networking.k8s.io';
const rangesName = 'servicecidrs.networking.k8s.io';

/** The value of the managed-by label on the allocator's IPAddresses. */
export const allocatorName = 'ipallocator.k8s.io';

interface ServiceName {
  readonly namespace?: string;
  readonly name: string;
}

/** Returns the IPAddress object for a Service's address. */
const addressObject = ({ namespace = '', name }: ServiceName, ip: string): JsonObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IPAddress',
  metadata: {
    name: ip,
    labels: {
      'ipaddress.kubernetes.io/ip-family': 'IPv4',
      'ipaddress.kubernetes.io/managed-by': allocatorName,
    },
  },
  spec: { parentRef: { resource: 'services', namespace, name } },
});

export const addressResource = ({ registry }: Server): Resource | undefined =>
  registry.named(addressesName);

/** Whether the cache has an IPAddress with this name. */
export function hasAddress({ server }: RequestContext, ip: string): boolean {
  const resource = addressResource(server);
  return resource?.cache.get(resource.key('', ip)) !== undefined;
}

/** Creates the IPAddress. Returns false if it already exists. */
export function* createIpAddress(
  context: RequestContext,
  owner: ServiceName,
  ip: string,
): Coroutine<boolean> {
  const resource = addressResource(context.server);
  if (resource === undefined) return true;
  const because: Reason = ['{}/{} takes {}', owner.namespace as string, owner.name, ip];
  const own = loopbackContext(context.server, resource, { name: ip }, because);
  try {
    const body = decodeObject(own, resource, addressObject(owner, ip), loopbackOptions);
    yield* createObject(own, resource, body, loopbackOptions);
    return true;
  } catch (problem) {
    if (problem instanceof StatusError && problem.status.reason === 'AlreadyExists') return false;
    throw problem;
  }
}

/** Deletes the IPAddress, if it exists. */
export function* deleteIpAddress(context: RequestContext, ip: string): Coroutine {
  const resource = addressResource(context.server);
  if (resource === undefined) return;
  const own = loopbackContext(context.server, resource, { name: ip }, [
    'nobody has {} any more',
    ip,
  ]);
  const key = resource.key('', ip);
  try {
    yield* deleteObject(own, resource, { key, name: ip }, plainDeletion);
  } catch (problem) {
    if (!(problem instanceof StatusError)) throw problem;
  }
}

/** Returns the IPv4 ranges of the ready ServiceCIDRs, or undefined if there is no ServiceCIDR. */
export function serviceRanges({ registry }: Server): readonly Ipv4Range[] | undefined {
  const resource = registry.named(rangesName);
  const all = resource?.cache.range(resource.prefix, resource.prefixEnd) ?? [];
  if (all.length === 0) return undefined;
  const texts = all
    .map(({ object }) => object as ServiceCIDR)
    .filter(isReady)
    .flatMap(({ spec }) => spec?.cidrs ?? [])
    .filter((cidr) => !cidr.includes(':'));
  return [...new Set(texts)].map((cidr) => new Ipv4Range(cidr));
}

/**
 * A ServiceCIDR without a condition counts as ready, because the controller manager may not be
 * running.
 */
function isReady({ metadata, status }: ServiceCIDR): boolean {
  if (metadata.deletionTimestamp !== undefined) return false;
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready === undefined || ready.status === 'True';
}
