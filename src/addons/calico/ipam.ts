/** Calico's address management: the default pool, and the blocks that nodes claim from pools. */
import type { ConfigMap } from '../../api/types.gen.ts';
import { type Cidr, cidrText, contains, parseCidr } from '../../host/net/address.ts';
import { objectPath, resources } from '../../k8s/client/index.ts';
import { fnv1a, fnvOffsetBasis } from '../../kernel/fnv.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ControlLoop } from '../control-loop.ts';
import { type IPAMBlock, type IPPool, blockAffinities, ipamBlocks } from './resources.ts';

export const defaultPoolName = 'default-ipv4-ippool';

export const rangeOf = ({ spec }: IPPool | IPAMBlock): Cidr | undefined =>
  parseCidr(String(spec?.cidr));

export const nodeOf = ({ spec }: IPAMBlock): string => String(spec?.affinity).replace('host:', '');

export const isWithin = (inner: Cidr | undefined, outer: Cidr | undefined): boolean =>
  inner !== undefined &&
  outer !== undefined &&
  inner.prefix >= outer.prefix &&
  contains(outer, inner.base);

/** Returns kubeadm's `--pod-network-cidr`, if it was given. */
export function* readPodSubnet(loop: ControlLoop): Coroutine<string | undefined> {
  const path = objectPath(resources.ConfigMap, 'kube-system/kubeadm-config');
  const config = yield* loop.call<ConfigMap>(
    { method: 'GET', path, because: ['Pods need addresses'] },
    [403, 404],
  );
  return /podSubnet: "?([\d./]+)/.exec(config?.data?.['ClusterConfiguration'] ?? '')?.[1];
}

/** Returns a block of a pool that overlaps no `taken` range. Each node starts its search elsewhere. */
export function findFreeBlock(
  pool: IPPool,
  node: string,
  taken: readonly Cidr[],
): Cidr | undefined {
  const range = rangeOf(pool);
  const prefix = pool.spec?.blockSize ?? 26;
  if (range === undefined || !Number.isInteger(prefix) || prefix < range.prefix || prefix > 32)
    return undefined;
  const count = 2 ** (prefix - range.prefix);
  const start = fnv1a(node, fnvOffsetBasis) >>> 0;
  for (let i = 0; i < Math.min(count, 65_536); i++) {
    const block = { base: range.base + ((start + i) % count) * 2 ** (32 - prefix), prefix };
    if (!taken.some((other) => isWithin(block, other) || isWithin(other, block))) return block;
  }
  return undefined;
}

/** Claims a block for a node. Its name is its range, so only one node can succeed. */
export function* claimBlock(loop: ControlLoop, block: Cidr, node: string): Coroutine {
  const cidr = cidrText(block);
  const name = cidr.replaceAll(/[./]/g, '-');
  // The real definition requires these fields.
  const required = { allocations: [], attributes: [], unallocated: [], strictAffinity: false };
  // That of v3.15 also requires this one.
  const state = { deleted: false };
  const spec = { cidr, affinity: `host:${node}`, ...required, ...state };
  const created = yield* loop.create(ipamBlocks, { metadata: { name }, spec }, [
    'Pods need addresses',
  ]);
  if (created === undefined) return;
  const affinity = { cidr, node, state: 'confirmed', deleted: 'false' };
  yield* loop.create(blockAffinities, { metadata: { name: `${node}-${name}` }, spec: affinity }, [
    'Pods need addresses',
  ]);
}
