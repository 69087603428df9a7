/**
 * Assigns each node a part of the cluster's Pod network: a /24 from --cluster-cidr. Upstream:
 * pkg/controller/nodeipam/ipam/range_allocator.go.
 *
 * Simplified (Pod network): A node's Pod CIDR is always IPv4.
 */
import { cidrText, contains, parseCidr } from '../../host/net/address.ts';
import { keyOf } from '../../api/object.ts';
import type { Node } from '../../api/types.gen.ts';
import {
  defineController,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
} from '../client/index.ts';
import type { MakeController } from './options.ts';

export const nodeIpamController: MakeController = ({
  allocateNodeCidrs,
  clusterCidr,
  nodeMaskSize = 24,
}) => {
  if (!allocateNodeCidrs || clusterCidr === undefined) return undefined;
  const ranges = new CidrSet(clusterCidr, nodeMaskSize);
  return defineController({
    name: 'node-ipam-controller',
    workers: 1,
    // One key for all nodes, so that two can never get the same range.
    watches: { Node: () => ['nodes'] },
    indexes: { Node: { podCIDR: ({ spec }) => (spec.podCIDR ? [] : ['missing']) } },
    reconcile: (view) => allocate(view, ranges),
  });
};

function allocate(view: ReconcileView, ranges: CidrSet): ReconcileResult {
  const without = view.of('Node').byIndex('podCIDR', 'missing');
  if (without.length === 0) return nothingToDo;
  const nodes = view.of('Node').list();
  // A range that was just assigned may not be in the cache yet.
  const used = new Set(
    nodes.flatMap(({ metadata, spec }) => spec.podCIDR ?? ranges.givenTo(metadata.uid) ?? []),
  );
  const writes: ApiWrite[] = [];
  const left: Node[] = [];
  for (const node of without) {
    const podCIDR = ranges.rangeFor(node.metadata.uid, used);
    if (podCIDR === undefined) left.push(node);
    else {
      used.add(podCIDR);
      writes.push(assign(node, podCIDR));
    }
  }
  return {
    writes,
    events: left.map((about) => ({
      about,
      draft: {
        type: 'Normal',
        reason: 'CIDRNotAvailable',
        message: `Node ${about.metadata.name} status is now: CIDRNotAvailable`,
      },
    })),
  };
}

const assign = (node: Node, podCIDR: string): ApiWrite => ({
  verb: 'patch',
  kind: 'Node',
  key: keyOf(node),
  body: { spec: { podCIDR, podCIDRs: [podCIDR] } },
  because: ['{} has no Pod network yet', node.metadata.name],
});

/**
 * Allocates the subnets of the cluster's range in order. A released range is reused only after all
 * others. Upstream: ipam/cidrset/cidr_set.go.
 */
class CidrSet {
  private readonly base: number;
  private readonly count: number;
  private readonly maskSize: number;
  private candidate = 0;
  /** By Node UID, so that a reconcile on a stale cache does not assign a second range. */
  private readonly given = new Map<string, string>();

  constructor(clusterCidr: string, maskSize: number) {
    const { base = 0, prefix = 16 } = parseCidr(clusterCidr) ?? {};
    this.base = base;
    this.maskSize = maskSize;
    this.count = 2 ** Math.max(0, maskSize - prefix);
  }

  givenTo(uid: string): string | undefined {
    return this.given.get(uid);
  }

  rangeFor(uid: string, used: ReadonlySet<string>): string | undefined {
    const range = this.given.get(uid) ?? this.next(used);
    if (range !== undefined) this.given.set(uid, range);
    return range;
  }

  private next(used: ReadonlySet<string>): string | undefined {
    // Ranges of another size were assigned before the mask size was changed.
    const others = [...used]
      .filter((range) => !range.endsWith(`/${this.maskSize}`))
      .flatMap((range) => parseCidr(range) ?? []);
    for (let tried = 0; tried < this.count; tried++) {
      const base = this.base + this.candidate * 2 ** (32 - this.maskSize);
      this.candidate = (this.candidate + 1) % this.count;
      const cidr = { base, prefix: this.maskSize };
      const overlaps = others.some((other) => contains(other, base) || contains(cidr, other.base));
      if (!overlaps && !used.has(cidrText(cidr))) return cidrText(cidr);
    }
    return undefined;
  }
}
