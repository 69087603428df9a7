/** Reads the scheduler's verdicts on a Pod. It has no rules of its own. */
import { isPodFinished } from '../../../../api/kinds/pod/queries.ts';
import type { Node, Pod } from '../../../../api/types.gen.ts';
import { FixedView } from '../../../../k8s/client/index.ts';
import { SchedulerCache } from '../../../../k8s/scheduler/cache.ts';
import { podInfo } from '../../../../k8s/scheduler/node-info.ts';
import { type NodeReport, prepareReport } from '../../../../k8s/scheduler/node-report.ts';
import { plugins } from '../../../../k8s/scheduler/plugins/index.ts';
import type { Observer } from '../../../observer/observer.ts';

/** The other kinds that the filters read. */
const readKinds =
  'Namespace PersistentVolume PersistentVolumeClaim StorageClass ReplicaSet Service';

/** Returns the cache that a scheduler has once it has seen all present objects. */
export function presentCache({ cluster }: Observer): SchedulerCache {
  const cache = new SchedulerCache();
  for (const node of cluster.of<Node>('Node').values()) cache.putNode(node);
  for (const pod of cluster.of<Pod>('Pod').values()) {
    if (isPodFinished(pod)) continue;
    if (pod.spec.nodeName) cache.addPod(pod, pod.spec.nodeName);
    else cache.nominations.set(pod, pod.status?.nominatedNodeName);
  }
  return cache;
}

/**
 * Returns a function that gives the scheduler's report on a node. If it has none, or the node has
 * changed since, the scheduler's filters run on the present objects.
 */
export function verdictsOn(
  pod: Pod,
  cache: SchedulerCache,
  observer: Observer,
): (node: string) => NodeReport | undefined {
  const { reports, filters } = observer.decisionOf(pod)?.table ?? {};
  const used = plugins.filter(({ name }) => filters?.includes(name) ?? true);
  const profiles = new Map([[pod.spec.schedulerName ?? '', used]]);
  const objects = readKinds.split(' ').flatMap((kind) => [...observer.cluster.of(kind).values()]);
  const report = prepareReport(
    podInfo(pod),
    { ...cache.snapshot, profiles },
    new FixedView(objects),
  );
  return (name) => {
    const node = cache.node(name);
    const present = node && report(node);
    return reports?.find((one) => one.node === name && one.basis === present?.basis) ?? present;
  };
}
