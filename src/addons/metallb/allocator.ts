/**
 * Chooses the address of each Service. The rules and Events are those of controller/service.go and
 * internal/allocator.
 */
import type { Labels } from '../../api/selectors.ts';
import type { Service } from '../../api/types.gen.ts';
import { ipText } from '../../host/net/address.ts';
import type { EventDraft } from '../../k8s/client/index.ts';
import { goQuote } from '../../lib/go/text.ts';
import { type AddressRequest, readRequest } from './address-request.ts';
import { type Pool, avoids, poolOf, sizeOf } from './pools.ts';

export interface Allocation {
  readonly service: Service;
  /** Both are undefined if the Service gets no address. */
  readonly ip?: string;
  readonly pool?: Pool;
  readonly events: readonly EventDraft[];
}

/** The pools, and the holders of the addresses that are already given out. */
interface AddressSpace {
  readonly pools: readonly Pool[];
  readonly holders: Map<string, readonly AddressRequest[]>;
}

/** The result of one attempt to give a Service an address. */
interface Attempt {
  readonly ip?: string;
  readonly event?: EventDraft;
}

export const addressOf = ({ status }: Service): string | undefined =>
  status?.loadBalancer?.ingress?.[0]?.ip;

/** Returns the address of each LoadBalancer Service. Those that have a valid address keep it. */
export function allocateAddresses(
  services: readonly Service[],
  pools: readonly Pool[],
  labelsOf: (namespace: string) => Labels,
): Allocation[] {
  const space: AddressSpace = { pools, holders: new Map() };
  let allocations = services.map((service): Allocation => ({ service, events: [] }));
  if (pools.length === 0) return allocations;
  for (const attempt of [keepAddress, takeNewAddress]) {
    allocations = allocations.map((before) => {
      if (before.ip !== undefined) return before;
      const { service } = before;
      const request = readRequest(service, labelsOf);
      const { ip, event } = attempt(space, request, addressOf(service));
      const events = before.events.concat(event ?? []);
      if (ip === undefined) return { service, events };
      space.holders.set(ip, [...(space.holders.get(ip) ?? []), request]);
      return { service, ip, pool: poolOf(pools, ip) as Pool, events };
    });
  }
  return allocations;
}

function keepAddress(
  space: AddressSpace,
  request: AddressRequest,
  ip: string | undefined,
): Attempt {
  if (ip === undefined) return {};
  const objection = objectionTo(space, request, ip);
  if (objection !== undefined) {
    const message = `current IP for "${request.key}" not allowed by config, will attempt for new IP assignment: ${objection}`;
    return { event: { type: 'Normal', reason: 'ClearAssignment', message } };
  }
  if ((request.ip ?? ip) !== ip || poolMismatch(space, request, ip)) return {};
  if (request.error === undefined) return { ip };
  const message = `invalid requested loadbalancer IPs: ${request.error}`;
  return { ip, event: { type: 'Warning', reason: 'LoadBalancerFailed', message } };
}

/** Picks one address, the requested or the first free one, and then checks it. */
function takeNewAddress(space: AddressSpace, request: AddressRequest): Attempt {
  const pools = poolsToSearch(space, request);
  const ip = request.ip ?? firstFree(space, request, pools);
  const problem =
    request.error ??
    (ip === undefined
      ? shortageText(request, pools)
      : (objectionTo(space, request, ip) ?? poolMismatch(space, request, ip)));
  if (ip !== undefined && problem === undefined)
    return {
      ip,
      event: { type: 'Normal', reason: 'IPAllocated', message: `Assigned IP ["${ip}"]` },
    };
  const message = `Failed to allocate IP for "${request.key}": ${problem}`;
  return { event: { type: 'Warning', reason: 'AllocationFailed', message } };
}

/** Ranks pools with a priority first, then the other reserved ones, and then those for everyone. */
function rankOf({ object }: Pool): number {
  const reserved = object.spec.serviceAllocation;
  return reserved ? reserved.priority || Number.MAX_VALUE / 2 : Number.MAX_VALUE;
}

const poolsToSearch = ({ pools }: AddressSpace, { poolName, mayUse }: AddressRequest): Pool[] =>
  pools
    .filter((pool) =>
      poolName ? pool.name === poolName : pool.object.spec.autoAssign !== false && mayUse(pool),
    )
    .sort((a, b) => rankOf(a) - rankOf(b));

function firstFree(
  space: AddressSpace,
  request: AddressRequest,
  pools: readonly Pool[],
): string | undefined {
  for (const pool of pools) {
    for (const block of pool.blocks) {
      for (let ip = block.base; ip < block.base + sizeOf(block); ip++)
        if (!avoids(pool, ip) && !sharingConflict(space, request, ipText(ip))) return ipText(ip);
    }
  }
  return undefined;
}

function shortageText({ poolName }: AddressRequest, searched: readonly Pool[]): string {
  if (poolName === undefined) return 'no available IPs';
  return searched.length === 0
    ? `unknown pool ${goQuote(poolName)}`
    : `no available IPs in pool ${poolName} for ipv4 IPFamily`;
}

/** Returns the reason why a Service cannot have an address, or undefined if the check passes. */
type AddressCheck = (
  space: AddressSpace,
  request: AddressRequest,
  ip: string,
) => string | undefined;

const objectionTo: AddressCheck = (space, request, ip) => {
  const pool = poolOf(space.pools, ip);
  if (pool === undefined) return `["${ip}"] is not allowed in config`;
  return request.mayUse(pool)
    ? sharingConflict(space, request, ip)
    : `pool ${pool.name} not compatible for ip assignment`;
};

const sharingConflict: AddressCheck = ({ holders }, { key, sharingGroup, ports }, ip) => {
  const others = holders.get(ip) ?? [];
  if (others.some((other) => !sharingGroup || other.sharingGroup !== sharingGroup)) {
    const keys = others.map((other) => other.key).join(',');
    return `can't change sharing key for "${key}", address also in use by ${keys}`;
  }
  const used = ports.find((port) => others.some((other) => other.ports.includes(port)));
  return used && `port ${used} is already in use on "${ip}"`;
};

const poolMismatch: AddressCheck = ({ pools }, { poolName }, ip) =>
  poolName === undefined || poolName === poolOf(pools, ip)?.name
    ? undefined
    : `requested loadBalancer IP(s) ["${ip}"] is not compatible with requested address pool ${poolName}`;
