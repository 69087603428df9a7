/** Maps the Pod names, IP addresses and node ports of one branch to those of another. */
import { isPodTerminating } from '../../api/kinds/pod/queries.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { ownerOf } from '../../session/migration/typed-words.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

export class GeneratedNames {
  /** The Pods that have been matched, by uid, so that a name keeps its meaning. */
  private readonly matches = new Map<string, Pod>();
  private readonly source: ClusterState;
  private readonly target: ClusterState;

  constructor(source: ClusterState, target: ClusterState) {
    this.source = source;
    this.target = target;
  }

  /** Returns a word for the target branch, or undefined if it names a Pod without a counterpart. */
  translate(word: string): string | undefined {
    for (const pod of this.source.of<Pod>('Pod').values()) {
      if (pod.metadata.name === word) return this.counterpartOf(pod)?.metadata.name;
      if (pod.status?.podIP === word && pod.spec?.hostNetwork !== true)
        return this.counterpartOf(pod)?.status?.podIP;
    }
    for (const service of this.source.of<Service>('Service').values()) {
      const index = addressesOf(service).indexOf(word);
      if (index < 0) continue;
      const { name, namespace } = service.metadata;
      const cluster = this.target.forCluster(this.source.clusterOf(service));
      return addressesOf(cluster.find<Service>('Service', name, namespace))[index] ?? word;
    }
    return word;
  }

  /** Returns the Pod of the same name, or else one of the same workload, preferably on the same node. */
  private counterpartOf(pod: Pod): Pod | undefined {
    const { uid, name, namespace } = pod.metadata;
    const cluster = this.target.forCluster(this.source.clusterOf(pod));
    const known = cluster.find<Pod>('Pod', this.matches.get(uid)?.metadata.name ?? name, namespace);
    if (known && (!isPodTerminating(known) || isPodTerminating(pod))) return known;
    const workload = workloadOf(pod);
    const taken = new Set([...this.matches.values()].map(({ metadata }) => metadata.uid));
    const cost = ({ metadata, spec }: Pod): number =>
      2 * Number(this.source.objects.has(metadata.uid)) +
      Number(spec?.nodeName !== pod.spec?.nodeName);
    const [match] = [...cluster.of<Pod>('Pod').values()]
      .filter((other) => workload !== undefined && workloadOf(other) === workload)
      .filter((other) => !isPodTerminating(other) && !taken.has(other.metadata.uid))
      .sort((a, b) => cost(a) - cost(b));
    if (match !== undefined) this.matches.set(uid, match);
    return match ?? known;
  }
}

/** Returns a key that interchangeable Pods share. A Pod with a fixed name has none. */
function workloadOf({ metadata, spec }: Pod): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined || owner.kind === 'StatefulSet' || owner.kind === 'Node')
    return undefined;
  const node = owner.kind === 'DaemonSet' ? spec?.nodeName : '';
  return [metadata.namespace, owner.kind, ownerOf(`${owner.name}-`), node].join(' ');
}

const addressesOf = (service: Service | undefined): (string | undefined)[] => [
  service?.spec?.clusterIP,
  ...(service?.spec?.ports ?? []).map(({ nodePort }) => nodePort?.toString()),
];
