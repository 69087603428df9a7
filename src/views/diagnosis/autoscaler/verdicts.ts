/** Reads what the cluster autoscaler has decided about an object from the NodePool's status. */
import type { AutoscalerReport } from '../../../api/autoscaler-report.ts';
import { isNodePool, type NodePool, nodePools, poolName } from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { isValidSpec } from '../../../programs/cloud/node-pool/definition.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { Cause } from '../diagnosis.ts';

export interface Verdict {
  readonly about: ApiObject;
  readonly cause: Extract<Cause, { is: 'scaleUpVerdict' | 'scaleDownVerdict' }>;
}

/** Returns the pool, if the cluster has one with an autoscaler. */
export function autoscaledPoolOf(cluster: ClusterState): NodePool | undefined {
  const pool = cluster.find<NodePool>(nodePools.kind, poolName);
  // Anyone may write the object.
  const { nodes, pods } = pool?.status?.autoscaler ?? {};
  const isValid =
    pool &&
    isNodePool(pool) &&
    isValidSpec(pool.spec) &&
    Array.isArray(nodes) &&
    Array.isArray(pods);
  return isValid ? pool : undefined;
}

/** Returns the verdict of a Pod or a Node. The pool has all of them, but each kind for one Pod only. */
export function verdictsOn(object: ApiObject, cluster: ClusterState, nowMs: number): Verdict[] {
  const pool = autoscaledPoolOf(cluster);
  if (pool === undefined) return [];
  const { pods, nodes } = pool.status?.autoscaler as AutoscalerReport;
  const { min, max } = pool.spec.autoscaling;
  const isPool = object.metadata.uid === pool.metadata.uid;
  const ofPods = pods
    .filter(({ uid, verdict }, index) =>
      isPool
        ? pods.findIndex((one) => one.verdict === verdict) === index
        : uid === object.metadata.uid,
    )
    .flatMap(({ uid, pod: _, ...values }): Verdict[] => {
      const about = cluster.objects.get(uid) as Pod | undefined;
      // The report is up to one scan old.
      if (about === undefined || about.spec.nodeName) return [];
      return [{ about, cause: { is: 'scaleUpVerdict', ...values, max } }];
    });
  const ofNodes = nodes
    .filter(({ name }) => isPool || (object.kind === 'Node' && name === object.metadata.name))
    .flatMap(({ name, ...values }): Verdict[] => {
      const about = cluster.find('Node', name);
      const seconds = Math.max(0, Math.ceil((Date.parse(values.until ?? '') - nowMs) / 1000) || 0);
      return about ? [{ about, cause: { is: 'scaleDownVerdict', ...values, min, seconds } }] : [];
    });
  return [...ofPods, ...ofNodes];
}
