/**
 * Assigns each node a part of the cluster's Pod network: a /24 from --cluster-cidr. Upstream:
 * pkg/controller/nodeipam/ipam/range_allocator.go.
 *
 * Simplified (Pod network): A node's Pod CIDR is always an IPv4 /24, so the usual /16 cluster range
 * has room for 256 nodes.
 */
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

const nodeMaskSize = 24;

export const nodeIpamController: MakeController = ({ allocateNodeCidrs, clusterCidr }) => {
  if (!allocateNodeCidrs || clusterCidr === undefined) return undefined;
  const ranges = new CidrSet(clusterCidr);
  return defineController({
    name: 'node-ipam-controller',
    workers: 1,
    // One key for all nodes, so that two can never get the same range.
    watches: { Node: () => ['nodes'] },
    reconcile: (view) => allocate(view, ranges),
  });
};

function allocate(view: ReconcileView, ranges: CidrSet): ReconcileResult {
  const nodes = view.of('Node').list();
  const without = nodes.filter(({ spec }) => !spec.podCIDR);
  if (without.length === 0) return nothingToDo;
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
 * Allocates the /24s of the cluster's range in order. A released range is reused only after all
 * others. Upstream: ipam/cidrset/cidr_set.go.
 */
class CidrSet {
  private readonly base: number;
  private readonly count: number;
  private candidate = 0;
  /** By Node UID, so that a reconcile on a stale cache does not assign a second range. */
  private readonly given = new Map<string, string>();

  constructor(clusterCidr: string) {
    const [address = '', bits = '16'] = clusterCidr.split('/');
    const [a = 0, b = 0, c = 0] = address.split('.').map(Number);
    this.base = (a << 16) | (b << 8) | c;
    this.count = 2 ** Math.max(0, nodeMaskSize - Number(bits));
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
    for (let tried = 0; tried < this.count; tried++) {
      const at = this.base + this.candidate;
      this.candidate = (this.candidate + 1) % this.count;
      const cidr = `${(at >> 16) & 255}.${(at >> 8) & 255}.${at & 255}.0/${nodeMaskSize}`;
      if (!used.has(cidr)) return cidr;
    }
    return undefined;
  }
}
