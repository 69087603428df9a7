/**
 * Computes the subsets of a Service's Endpoints. They list only the first thousand Pods, so a change
 * of a later Pod costs nothing.
 */
import { keyOf } from '../../../api/object.ts';
import type { EndpointAddress, EndpointSubset, Pod, Service } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import type { ChangeReader } from '../../client/store.ts';
import { backendOf, type ResolvedPort, selects } from './backends.ts';

const addressesMax = 1_000;

interface Member {
  readonly address: EndpointAddress;
  readonly isReady: boolean;
  readonly ports: readonly ResolvedPort[];
  /** The ports as one string. */
  readonly portsId: string;
}

/** Valid for one version of a Service. */
export class AddressTracker {
  private readonly view: ReconcileView;
  private readonly service: Service;
  private readonly podChanges: ChangeReader<Pod>;
  /** The listed Pods, in the order of the cache. */
  private members = new Map<Pod, Member>();
  private subsets: readonly EndpointSubset[] = [];

  constructor(view: ReconcileView, service: Service) {
    this.view = view;
    this.service = service;
    this.podChanges = view.of('Pod').follow();
  }

  update(): readonly EndpointSubset[] {
    if (!this.isAffectedBy(this.podChanges())) return this.subsets;
    const members = new Map<Pod, Member>();
    for (const pod of this.view.of('Pod').inNamespace(this.service.metadata.namespace ?? '')) {
      const member = this.members.get(pod) ?? memberOf(this.service, pod);
      if (member !== undefined && members.set(pod, member).size === addressesMax) break;
    }
    this.members = members;
    return (this.subsets = subsetsOf(members.values()));
  }

  private isAffectedBy(changed: readonly Pod[] | undefined): boolean {
    const { members, service } = this;
    if (changed === undefined || changed.some((pod) => members.has(pod))) return true;
    const added = changed.filter((pod) => selects(service, pod) && memberOf(service, pod));
    if (added.length === 0) return false;
    if (members.size < addressesMax) return true;
    const last = [...members.keys()].at(-1) as Pod;
    return this.view.of('Pod').inOrder([last, ...added].map(keyOf))[0] !== last;
  }
}

function memberOf(service: Service, pod: Pod): Member | undefined {
  const backend = backendOf(service, pod);
  if (backend === undefined) return undefined;
  const { ip, hostname, ports, isReady, isTerminating } = backend;
  if (isTerminating && !service.spec.publishNotReadyAddresses) return undefined;
  // A Pod with none of the Service's ports is listed in EndpointSlices, but not here.
  if (ports.length === 0 && (service.spec.ports ?? []).length > 0) return undefined;
  const { name, namespace = '', uid } = pod.metadata;
  const { nodeName } = pod.spec;
  const address = {
    ip,
    ...(hostname ? { hostname } : {}),
    ...(nodeName ? { nodeName } : {}),
    targetRef: { kind: 'Pod', name, namespace, uid },
  };
  return { address, isReady, ports, portsId: JSON.stringify(ports) };
}

/** One subset for each set of ports; addresses in order of IP, as upstream repacks them. */
function subsetsOf(members: Iterable<Member>): readonly EndpointSubset[] {
  const groups = new Map<string, Member[]>();
  for (const member of members) {
    const group = groups.get(member.portsId);
    if (group === undefined) groups.set(member.portsId, [member]);
    else group.push(member);
  }
  return [...groups.values()].map((group) => {
    const { ports } = group[0] as Member;
    group.sort(({ address: a }, { address: b }) => (a.ip < b.ip ? -1 : a.ip > b.ip ? 1 : 0));
    const addresses = group.filter(({ isReady }) => isReady).map(({ address }) => address);
    const notReady = group.filter(({ isReady }) => !isReady).map(({ address }) => address);
    return {
      ...(addresses.length === 0 ? {} : { addresses }),
      ...(notReady.length === 0 ? {} : { notReadyAddresses: notReady }),
      ...(ports.length === 0
        ? {}
        : { ports: ports.map(({ name, ...port }) => (name === '' ? port : { name, ...port })) }),
    };
  });
}
