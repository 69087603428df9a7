/** Explains why a packet was dropped or refused, from the objects of that time. */
import { isolatingPolicies } from '../../../addons/policy-rules.ts';
import { isPodActive } from '../../../api/kinds/pod/queries.ts';
import { formatLabels } from '../../../api/selectors.ts';
import type { NetworkPolicy, Pod, Service } from '../../../api/types.gen.ts';
import { hasSelector, selects } from '../../../k8s/controllers/endpoints/backends.ts';
import type { PacketDrop } from '../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { linkTo } from '../../diagnosis/examination.ts';
import { causeAt, causeOn, listOf } from '../../diagnosis/findings.ts';
import { diagnoseDrop } from '../../diagnosis/requests/drop.ts';
import type { Observer } from '../../observer/observer.ts';
import {
  type CalledService,
  hasReadyEndpoints,
  ipOf,
  podWithIp,
  portOf,
  portsOf,
} from './services.ts';
import { type Hop, isLoopback } from './tracker.ts';

export interface DroppedPacket {
  readonly drop: PacketDrop;
  readonly last: Hop;
  readonly cluster: ClusterState;
  /** The Service that it was addressed to, if no rule has sent it on to an endpoint. */
  readonly called: CalledService | undefined;
  readonly observer: Observer;
}

export function explainDrop(packet: DroppedPacket): Diagnosis {
  const { drop, last, cluster, called, observer } = packet;
  const { machine, reason } = drop;
  if (last.where.startsWith('filter ')) return explainFilter(packet);
  if (!/^(nobody is|no neighbour|ICMP network)/.test(reason)) return diagnoseDrop(drop, observer);
  const ip = ipOf(last.dst);
  const isOnNode = observer.nodeOn(last.machine) !== undefined;
  const owner = called?.service ?? podWithIp(cluster, ip);
  if (owner && !isOnNode && called?.by !== 'LoadBalancer')
    return causeAt(owner, { is: 'addressOnlyInCluster', ip });
  if (called && isOnNode) {
    const { service } = called;
    if (last.protocol === 'icmp') return causeAt(service, { is: 'serviceIgnoresPing' });
    const wanted = portOf(last.dst) + (last.protocol === 'udp' ? '/UDP' : '');
    const ports = portsOf(service);
    return ports.includes(wanted)
      ? noServiceRule(machine)
      : causeAt(service, { is: 'servicePortUnknown', wanted, found: listOf(ports) });
  }
  return owner?.kind === 'Pod' || reason.startsWith('ICMP')
    ? diagnoseDrop(drop, observer, ip)
    : causeOn(machine, { is: 'addressUnused', ip, host: ip }, `ping -c 1 ${ip}`);
}

function explainFilter({ drop, last, cluster, called, observer }: DroppedPacket): Diagnosis {
  const { chain, comment = '' } = last.detail ?? {};
  if (called && comment.endsWith('has no endpoints'))
    return noEndpoints(cluster, called.service, false);
  if (called && comment.endsWith('has no local endpoints')) {
    const field = `${called.by === 'ClusterIP' ? 'in' : 'ex'}ternalTrafficPolicy`;
    return causeAt(called.service, { is: 'noLocalEndpoint', node: drop.machine, field });
  }
  const [, direction, ip = ''] = /^KNP-(IN|OUT)-(.+)/.exec(chain ?? '') ?? [];
  const pod = podWithIp(cluster, ip);
  const all = [...cluster.of<NetworkPolicy>('NetworkPolicy').values()];
  const policies = pod
    ? isolatingPolicies(all, pod, direction === 'IN' ? 'Ingress' : 'Egress')
    : [];
  const policy = policies.at(-1);
  if (!policy) return diagnoseDrop({ ...drop, reason: last.where, chain }, observer);
  const [from = '', to = ''] = [last.src, last.dst]
    .map(ipOf)
    .map((end) => podWithIp(cluster, end)?.metadata.name ?? end);
  const side = direction === 'IN' ? 'ingress' : 'egress';
  const port = Number(portOf(last.dst));
  return {
    ...causeAt(policy, { is: 'policyBlocksRequest', side, from, to, port }),
    chain: policies.map(linkTo),
  };
}

export const noServiceRule = (node: string): Diagnosis =>
  causeOn(node, { is: 'serviceRuleMissing' }, `ssh ${node} sudo iptables -t nat -S KUBE-SERVICES`);

/** Explains why a node or a proxy had no endpoint for a Service. */
export function noEndpoints(
  cluster: ClusterState,
  service: Service,
  isProxied: boolean,
): Diagnosis {
  if (hasReadyEndpoints(cluster, service))
    return causeAt(service, {
      is: 'endpointsNotApplied',
      service: service.metadata.name,
      isProxied,
    });
  if (!hasSelector(service.spec.selector))
    return causeAt(service, { is: 'serviceWithoutSelector' });
  const selector = formatLabels(service.spec.selector);
  const pods = [...cluster.of<Pod>('Pod').values()];
  return pods.some((pod) => isPodActive(pod) && selects(service, pod))
    ? causeAt(service, { is: 'noReadyEndpoint' })
    : causeAt(service, { is: 'selectorMatchesNothing', selector });
}

export function explainRefusal(
  { machine, dst }: Hop,
  pod: Pod | undefined,
  open: readonly number[] = [],
): Diagnosis {
  const port = Number(portOf(dst));
  if (!pod) return causeOn(machine, { is: 'machinePortClosed', port, nodePorts: '' }, 'ss -ltn');
  return open.includes(port) && !isLoopback(dst)
    ? causeAt(pod, { is: 'listensOnLoopback', port })
    : causeAt(pod, { is: 'podPortClosed', wanted: `${port}`, found: listOf(open) });
}
