/**
 * Asks each member for its health, version and nodes, and sets its Ready condition. Upstream: karmada
 * pkg/controllers/status/cluster_status_controller.go.
 *
 * Simplified (Federation): A Cluster's status has no `resourceSummary` and no `apiEnablements`.
 */
import { keyOf } from '../../../api/object.ts';
import type { Node } from '../../../api/types.gen.ts';
import { type ApiClient, isOk, nothingToDo } from '../../../k8s/client/index.ts';
import { type Cluster, type Condition, clusters } from '../api.ts';
import { conditionOf, withCondition } from '../conditions.ts';
import { type Caches, Runner } from '../runner.ts';
import { statusWrites } from '../view.ts';
import type { Members } from './members.ts';

export interface StatusTimings {
  readonly periodMs: number;
  readonly failureThresholdMs: number;
  readonly successThresholdMs: number;
}

type Observation = Omit<Cluster['status'] & {}, 'conditions'> & { readonly ready: Condition };

const readyCondition = (reason: string, message: string): Condition => ({
  type: 'Ready',
  status: reason === 'ClusterReady' ? 'True' : 'False',
  reason,
  message,
});

function observe(client: ApiClient | string, then: (observation: Observation) => void): void {
  const failed = (reason: string, message: string) =>
    then({ ready: readyCondition(reason, message) });
  if (typeof client === 'string')
    return failed('StatusCollectionFailed', `failed to create a ClusterClient: ${client}`);
  client.request({ method: 'GET', path: '/readyz' }, (health) => {
    if (!isOk(health)) return failed('ClusterNotReachable', 'cluster is not reachable');
    const ready = readyCondition(
      'ClusterReady',
      'cluster is healthy and ready to accept workloads',
    );
    client.request({ method: 'GET', path: '/version' }, (version) => {
      const nodes = {
        method: 'GET',
        path: '/api/v1/nodes',
        query: { resourceVersion: '0' },
      } as const;
      client.request(nodes, (list) => {
        if (!isOk(version) || !isOk(list)) return then({ ready });
        const { items } = list.body as unknown as { items: readonly Node[] };
        const isReady = ({ status }: Node) =>
          status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True');
        then({
          ready,
          kubernetesVersion: (version.body as { gitVersion: string }).gitVersion,
          nodeSummary: { readyNum: items.filter(isReady).length, totalNum: items.length },
        });
      });
    });
  });
}

export function runClusterStatus(caches: Caches, members: Members, timings: StatusTimings): void {
  /** The status of each member's latest probes, and the time from which it is trusted, by uid. */
  const streaks = new Map<string | undefined, { status: string; trustedAtMs: number }>();

  /** Returns the probe's condition, or the stored one while a new status has not lasted long enough. */
  function conditionToReport(cluster: Cluster, probed: Condition): Condition {
    const { status } = probed;
    let streak = streaks.get(cluster.metadata.uid);
    if (streak?.status !== status) {
      const delayMs = status === 'True' ? timings.successThresholdMs : timings.failureThresholdMs;
      streak = { status, trustedAtMs: streak ? caches.nowMs + delayMs : -Infinity };
      streaks.set(cluster.metadata.uid, streak);
    }
    const stored = conditionOf(cluster, 'Ready') ?? probed;
    return stored.status === status || caches.nowMs >= streak.trustedAtMs ? probed : stored;
  }

  const runner = new Runner(caches, 'cluster-status-controller', (name, perform) => {
    const asked = caches.get<Cluster>(clusters, name);
    if (asked?.spec.syncMode !== 'Push') return perform(nothingToDo);
    observe(members.clientOf(asked), ({ ready, ...facts }) => {
      const cluster = caches.get<Cluster>(clusters, name);
      if (cluster?.metadata.uid !== asked.metadata.uid) return perform(nothingToDo);
      const condition = conditionToReport(cluster, ready);
      const conditions = withCondition(cluster, condition, caches.nowMs);
      const status = { ...cluster.status, ...facts, conditions };
      const writes = statusWrites(clusters, cluster, status, ['{}: {}', name, condition.message]);
      perform({ writes, requeueAfterMs: timings.periodMs });
    });
  });
  runner.watch({
    resource: clusters,
    keysOf: (cluster: Cluster) => [keyOf(cluster)],
    partOf: ({ spec }: Cluster) => [spec.apiEndpoint, spec.secretRef, spec.syncMode],
  });
}
