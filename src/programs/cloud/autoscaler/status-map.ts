/**
 * The ConfigMap kube-system/cluster-autoscaler-status, in the real autoscaler's format.
 *
 * Simplified (Metrics and autoscaling): The cluster autoscaler writes its status ConfigMap when something changes, and
 * once a minute, not in every scan. Its conditions have no times.
 */
import type { AutoscalerReport } from '../../../api/autoscaler-report.ts';
import { maxNodesInZone, poolName, poolZones } from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import type { PoolState } from './pool-state.ts';

export const statusObject = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'cluster-autoscaler-status', namespace: 'kube-system' },
} as ApiObject;

/** Returns the name of a zone's node group. */
export const groupName = (zone: string): string => `${poolName}-${zone}`;

function conditionsOf(state: PoolState, { nodes }: AutoscalerReport, zones: readonly string[]) {
  const { view, pool, members, leaving, halt } = state;
  const machines = (pool.status?.machines ?? []).filter(({ zone }) => zones.includes(zone));
  const registered = machines.filter(({ name }) => view.get('Node', name));
  const staying = members.filter(
    ({ name, zone }) => zones.includes(zone) && !leaving.includes(name),
  );
  const ready = staying.filter(({ isReady }) => isReady).length;
  const beingDeleted = registered.filter(({ name }) => leaving.includes(name)).length;
  const unregistered = machines.filter(
    (one) => one.phase === 'Creating' && !registered.includes(one),
  );
  const longUnregistered = unregistered.filter((one) => state.overdue.includes(one)).length;
  const candidates = nodes.filter(
    ({ name, verdict }) => verdict === 'Unneeded' && machines.some((one) => one.name === name),
  ).length;
  const isGrowing = state.upcoming.some((zone) => zones.includes(zone));
  return {
    health: {
      status: halt === 'ClusterUnhealthy' ? 'Unhealthy' : 'Healthy',
      nodeCounts: {
        registered: {
          total: registered.length,
          ready,
          notStarted: registered.length - staying.length - beingDeleted,
          ...(beingDeleted > 0 && { beingDeleted }),
          ...(ready < staying.length && {
            unready: { total: staying.length - ready, resourceUnready: 0 },
          }),
        },
        longUnregistered,
        unregistered: unregistered.length - longUnregistered,
      },
    },
    scaleUp: { status: isGrowing ? 'InProgress' : 'NoActivity' },
    scaleDown:
      candidates > 0 ? { status: 'CandidatesPresent', candidates } : { status: 'NoCandidates' },
  };
}

/** Returns the status without its time. Without autoscaling, there are no node groups. */
export function statusText(state: PoolState, report: AutoscalerReport): string {
  const nodeGroups = poolZones.map((zone) => {
    const { health, ...others } = conditionsOf(state, report, [zone]);
    const cloudProviderTarget = state.pool.spec.sizes[zone] ?? 0;
    return {
      name: groupName(zone),
      health: { ...health, cloudProviderTarget, minSize: 0, maxSize: maxNodesInZone },
      ...others,
    };
  });
  return yamlText({
    autoscalerStatus: 'Running',
    clusterWide: conditionsOf(state, report, poolZones),
    ...(state.halt !== 'AutoscalingOff' && { nodeGroups }),
  });
}

export function statusMap(text: string, nowMs: number): object {
  const time = formatTime(nowMs).replace('T', ' ').replace('Z', ' +0000 UTC');
  const annotations = { 'cluster-autoscaler.kubernetes.io/last-updated': time };
  return {
    ...statusObject,
    metadata: { ...statusObject.metadata, annotations },
    data: { status: `time: ${time}\n${text}` },
  };
}
