import type { Lease, Node } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { LivenessInvariant } from './invariant.ts';

/** A running kubelet that reaches the API server keeps its node's Lease fresh. */
export const leasesFresh: LivenessInvariant = {
  holds: 'settles',
  name: 'node Leases are renewed',
  withinMs: 20_000,
  check(view) {
    const wrong: string[] = [];
    for (const { metadata } of view.of<Node>('Node').values()) {
      const lease = view.find<Lease>('Lease', metadata.name, 'kube-node-lease');
      const renewed = parseTime(lease?.spec?.renewTime ?? '') ?? 0;
      // A kubelet renews after a quarter of this time.
      const leaseMs = (lease?.spec?.leaseDurationSeconds ?? 0) * 1000;
      if (view.clock - renewed > leaseMs) wrong.push(`the Lease of ${metadata.name} is stale`);
    }
    return wrong;
  },
};

/** A node whose kubelet runs and reaches the API server is Ready. */
export const nodesReady: LivenessInvariant = {
  holds: 'settles',
  name: 'nodes are Ready',
  withinMs: 90_000,
  check: (view) =>
    [...view.of<Node>('Node').values()]
      .filter(
        ({ status }) => status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True',
      )
      .map(({ metadata }) => `Node ${metadata.name} is not Ready`),
};
