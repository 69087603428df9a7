/** Tests whether a repair lasts. The tests change the world, so they run only in a replay. */
import type { ApiObject } from '../../api/object.ts';
import type { Event, Pod, Probe } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { World } from '../../world/index.ts';
import { adminRequests } from '../check/admin-requests.ts';
import { controllerOf, isDeleting, isHealthy, subjectOf, workloadOf } from './objects.ts';
import { without } from './pod-rules.ts';
import type { Relapse } from './review.ts';

const longestProbeMs: Ms = 10 * 60_000;
/** The time for the kubelet to act on a failed probe, and to report that. */
const probeMarginMs: Ms = 10_000;
/** Allows for a slow start, and for some crashes of a Pod that needs another. */
const replacementLimitMs: Ms = 4 * 60_000;
/** Covers the cache of CoreDNS, which still has the old Pods' addresses. */
const propagationMs: Ms = 35_000;
const pollMs: Ms = 1_000;
/** The time after which a node that does not report is no longer ready. */
const nodeTimeoutMs: Ms = 60_000;
const clusterDaemons = [
  ...['containerd', 'kubelet', 'etcd'],
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
];

/** Returns how long the probes need to fail, except in containers that have run since before a time. */
export function probeThresholdMs({ plan }: World, cluster: ClusterState, since: Ms): Ms {
  const thresholds = [...cluster.of<Pod>('Pod').values()].flatMap(({ spec, status }) =>
    spec.containers.flatMap(({ name, livenessProbe, readinessProbe }) => {
      const { state } = status?.containerStatuses?.find((each) => each.name === name) ?? {};
      if (Date.parse(state?.running?.startedAt ?? '') - plan.epoch < since - pollMs) return [];
      // A container that ignores SIGTERM stays ready until it is killed.
      return [
        thresholdOf(livenessProbe, spec.terminationGracePeriodSeconds),
        thresholdOf(readinessProbe),
      ];
    }),
  );
  return Math.min(longestProbeMs, Math.max(0, ...thresholds));
}

function thresholdOf(probe: Probe | undefined, graceSeconds = 0): Ms {
  if (probe === undefined) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
  const seconds = initialDelaySeconds + periodSeconds * failureThreshold + graceSeconds;
  return 1_000 * seconds + probeMarginMs;
}

/** Returns the workloads in whose present Pods a probe has restarted a container since a time. */
export function probeRestarts({ plan }: World, cluster: ClusterState, since: Ms): Relapse[] {
  return [...cluster.of<Event>('Event').values()].flatMap((event) => {
    const { reason, message = '', involvedObject, lastTimestamp } = event;
    const pod = cluster.objects.get(involvedObject.uid ?? '');
    const isNew = Date.parse(lastTimestamp ?? '') - plan.epoch > since;
    return pod && !isDeleting(pod) && isNew && reason === 'Killing' && message.includes(' probe')
      ? { is: 'restarts', subject: subjectOf(workloadOf(pod, cluster)) }
      : [];
  });
}

/**
 * Deletes the Pods that a controller replaces, and waits for the new ones and for the goals.
 * Returns the workloads that did not recover, or undefined if the API server deleted nothing.
 */
export function replacePods(
  world: World,
  cluster: ClusterState,
  areGoalsMet: () => boolean,
): Relapse[] | undefined {
  const pods = replaceablePods(cluster);
  const workloads = healthyWorkloadsOf(pods, cluster);
  const end = world.now + replacementLimitMs;
  const send = adminRequests(
    { world, state: cluster, enter: (input) => world.enter({ at: world.now + 1, input }) },
    undefined,
  );
  for (const pod of pods) send('DELETE', pod, { gracePeriodSeconds: 2 });
  world.runUntil(world.now + probeMarginMs);
  if (current(pods, cluster).filter((pod) => !isDeleting(pod)).length === pods.length)
    return undefined;
  const unready = awaitRecovery(world, end, () => unhealthy(workloads, cluster), areGoalsMet);
  return unready.map((subject) => ({ is: 'no-new-pods', subject }));
}

/** Reboots machines. Returns their daemons, or else the nodes and workloads, that did not come back. */
export function rebootMachines(
  world: World,
  cluster: ClusterState,
  machines: readonly string[],
): Relapse[] {
  const objects = [
    ...[...cluster.of('Node').values()].filter(isHealthy),
    ...healthyWorkloadsOf(replaceablePods(cluster), cluster),
  ];
  const running = (): string[] =>
    clusterDaemons.flatMap((daemon) =>
      machines
        .filter((machine) =>
          Object.values(cluster.facts.get(machine)?.daemons ?? {}).includes(daemon),
        )
        .map((machine) => `${daemon} (${machine})`),
    );
  const before = running();
  for (const fault of ['power-off', 'power-on'] as const) {
    for (const machine of machines)
      world.enter({ at: world.now + 1, input: { type: 'fault', fault: { do: fault, machine } } });
    world.runUntil(world.now + pollMs);
  }
  // Until then, the objects may still have their status from before the reboot.
  world.runUntil(world.now + nodeTimeoutMs);
  const missing = (): string[] => {
    const stopped = without(before, running());
    return stopped.length > 0 ? stopped : unhealthy(objects, cluster);
  };
  const lost = awaitRecovery(world, world.now + replacementLimitMs, missing, () => true);
  return lost.map((subject) => ({ is: 'not-back', subject }));
}

/** Runs until nothing is missing and the goals are met, at most until `end`. Returns what is still missing. */
function awaitRecovery(
  world: World,
  end: Ms,
  missing: () => string[],
  areGoalsMet: () => boolean,
): string[] {
  const runUntil = (condition: () => boolean): void => {
    while (!condition() && world.now < end) world.runUntil(world.now + pollMs);
  };
  runUntil(() => missing().length === 0);
  world.runUntil(world.now + propagationMs);
  runUntil(() => missing().length === 0 && areGoalsMet());
  return missing();
}

const replaceablePods = (cluster: ClusterState): Pod[] =>
  [...cluster.of<Pod>('Pod').values()].filter((pod) =>
    /Set$/.test(controllerOf(pod, cluster)?.kind ?? ''),
  );

const healthyWorkloadsOf = (pods: readonly Pod[], cluster: ClusterState): ApiObject[] =>
  [...new Set(pods.map((pod) => workloadOf(pod, cluster)))].filter(isHealthy);

const current = (objects: readonly ApiObject[], cluster: ClusterState): ApiObject[] =>
  objects.flatMap(({ metadata }) => cluster.objects.get(metadata.uid) ?? []);

const unhealthy = (objects: readonly ApiObject[], cluster: ClusterState): string[] =>
  current(objects, cluster).flatMap((each) => (isHealthy(each) ? [] : subjectOf(each)));
