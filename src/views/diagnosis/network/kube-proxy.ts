/** Finds nodes that have no rules for a Service because kube-proxy does not run there. */
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod, Service } from '../../../api/types.gen.ts';
import { type Examination, type Findings, linkTo } from '../examination.ts';
import { podsWithLabel, selectedPods } from '../objects.ts';

/** A new node or Service gets its rules within this many simulated ms. */
const setUpMs = 3_000;

interface NodeWithoutProxy {
  readonly name: string;
  readonly pod: Pod | undefined;
  /** The Services whose rules remain from earlier. */
  readonly services: readonly string[];
}

async function nodesWithoutProxy(examination: Examination): Promise<NodeWithoutProxy[]> {
  const { observer, world } = examination;
  const pods = new Map(
    podsWithLabel(examination, 'k8s-app=kube-proxy').map((pod) => [observer.machineOf(pod), pod]),
  );
  const found: NodeWithoutProxy[] = [];
  for (const name of observer.machines.keys()) {
    const pod = pods.get(name);
    const isSetUp = examination.since(observer.nodeOn(name)?.metadata.creationTimestamp) > setUpMs;
    if (!isSetUp || (pod && isPodReady(pod))) continue;
    const { network } = (await world.queryMachine(name, { type: 'network' })) ?? {};
    if (network) found.push({ name, pod, services: network.services });
  }
  return found;
}

/** @param machine the node that a request enters; without it, any node counts. */
export async function checkKubeProxy(
  service: Service,
  examination: Examination,
  machine?: string,
): Promise<Findings> {
  const node = (await examination.once(nodesWithoutProxy)).find(
    ({ name, services }) => name === (machine ?? name) && !services.includes(keyOf(service)),
  );
  if (
    !node ||
    service.spec.clusterIP === 'None' ||
    !selectedPods(service, examination).some(isPodReady)
  )
    return [];
  const link = { kind: 'DaemonSet', name: 'kube-proxy', namespace: 'kube-system' };
  const owner = node.pod ?? examination.cluster.find(link.kind, link.name, link.namespace);
  const found = owner ? await examination.follow(owner) : [];
  const mayCome =
    owner !== undefined || examination.since(service.metadata.creationTimestamp) < setUpMs;
  if (found.length > 0 || (mayCome && machine === undefined)) return found;
  return [
    {
      cause: { is: 'kubeProxyNotRunning', node: node.name },
      command: 'kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide',
      chain: [owner ? linkTo(owner) : link],
    },
  ];
}
