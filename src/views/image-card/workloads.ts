/** Finds the workloads that use an image. */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { specOf, workloadOf } from '../../lesson/review/objects.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { CardWorkload } from './card-data.ts';

const restartableKinds = ['Deployment', 'StatefulSet', 'DaemonSet'];

export function imagesOf(object: ApiObject): string[] {
  const spec = specOf(object);
  return spec === undefined ? [] : allContainersOf(spec).flatMap(({ image }) => image ?? []);
}

/** Returns the Pods, and the workloads that no other one controls. Old ReplicaSets are thus left out. */
export const podsAndWorkloads = (cluster: ClusterState): ApiObject[] =>
  [...restartableKinds, 'CronJob', 'Job', 'ReplicaSet', 'Pod'].flatMap((kind) =>
    [...cluster.of(kind).values()].filter(
      (object) => kind === 'Pod' || workloadOf(object, cluster) === object,
    ),
  );

export interface ImageUse {
  readonly workload: ApiObject;
  readonly pods: Pod[];
}

export function findUses(cluster: ClusterState, isImage: (image: string) => boolean): ImageUse[] {
  const uses = new Map<ApiObject, ImageUse>();
  for (const object of podsAndWorkloads(cluster)) {
    if (!imagesOf(object).some(isImage)) continue;
    const workload = workloadOf(object, cluster);
    const use = uses.get(workload) ?? { workload, pods: [] };
    if (object.kind === 'Pod') use.pods.push(object as Pod);
    uses.set(workload, use);
  }
  return [...uses.values()];
}

export const workloadLabel = ({ kind, metadata: { namespace, name } }: ApiObject): string =>
  `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`;

export function cardWorkloadOf(cluster: ClusterState, { workload, pods }: ImageUse): CardWorkload {
  const { kind, metadata } = workload;
  const context = cluster.clusterOf(workload);
  const command = [
    `kubectl rollout restart ${kind.toLowerCase()}/${metadata.name}`,
    ...(metadata.namespace === 'default' ? [] : ['-n', metadata.namespace]),
    ...(context === undefined ? [] : ['--context', context]),
  ];
  return {
    uid: metadata.uid,
    name: workloadLabel(workload),
    runningPods: pods.filter((pod) =>
      pod.status?.containerStatuses?.some(({ state }) => state?.running !== undefined),
    ).length,
    restartCommand: restartableKinds.includes(kind) ? command.join(' ') : undefined,
  };
}
