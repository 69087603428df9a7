/**
 * Keeps a Service's endpoints, and remembers which of its EndpointSlices are up to date. So a change
 * of one Pod costs one slice and not all of them.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import type { Endpoint, EndpointSlice, Node, Pod, Service } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { ReconcileView } from '../../client/index.ts';
import type { ChangeReader } from '../../client/store.ts';
import { backendOf, type ResolvedPort, selects, type ServiceBackend } from './backends.ts';

/** Endpoints that have the same ports, by the UIDs of their Pods. They share slices. */
export interface PortGroup {
  readonly ports: readonly ResolvedPort[];
  readonly endpoints: Map<string, Endpoint>;
}

/** A Pod behind the Service. */
interface Member {
  readonly key: string;
  readonly endpoint: Endpoint;
  readonly ports: readonly ResolvedPort[];
  /** The ports as one string. */
  readonly portsId: string;
  /** The settled slice that lists it. */
  slice: EndpointSlice | undefined;
}

/** Valid for one version of a Service. */
export class SliceTracker {
  /** The slices that are up to date. All have the same ports. */
  readonly settled = new Set<EndpointSlice>();
  private readonly view: ReconcileView;
  private readonly service: Service;
  private readonly podChanges: ChangeReader<Pod>;
  private readonly nodeChanges: ChangeReader<Node>;
  /** By the Pod's UID. */
  private readonly members = new Map<string, Member>();
  /** The members that no settled slice lists. */
  private readonly open = new Set<Member>();

  constructor(view: ReconcileView, service: Service) {
    this.view = view;
    this.service = service;
    this.podChanges = view.of('Pod').follow();
    this.nodeChanges = view.of('Node').follow();
  }

  /**
   * Returns the endpoints that no settled slice lists, by their ports.
   * @param slices the Service's current slices.
   */
  update(slices: readonly EndpointSlice[]): readonly PortGroup[] {
    this.readChanges();
    const current = new Set(slices);
    for (const slice of this.settled) if (!current.has(slice)) this.reopen(slice);
    // A changed slice may list a Pod that a settled one lists too.
    for (const slice of slices.filter((one) => !this.settled.has(one))) {
      for (const member of this.membersOf(slice)) this.reopen(member.slice);
    }
    const groups = this.openGroups();
    const [first] = this.settled;
    if (first === undefined) return groups;
    const ports = (first.ports ?? []) as readonly ResolvedPort[];
    if (groups.length === 0) return [{ ports, endpoints: new Map() }];
    if (groups.every((group) => isDeepEqual(group.ports, ports))) return groups;
    // With several sets of ports, the order of the writes depends on all Pods.
    for (const slice of this.settled) this.reopen(slice);
    return this.openGroups();
  }

  /** Marks a slice as up to date. */
  settle(slice: EndpointSlice): void {
    this.settled.add(slice);
    for (const member of this.membersOf(slice)) {
      member.slice = slice;
      this.open.delete(member);
    }
  }

  private reopen(slice: EndpointSlice | undefined): void {
    if (slice === undefined || !this.settled.delete(slice)) return;
    for (const member of this.membersOf(slice)) {
      member.slice = undefined;
      this.open.add(member);
    }
  }

  private membersOf({ endpoints }: EndpointSlice): readonly Member[] {
    return (endpoints ?? [])
      .map(({ targetRef }) => this.members.get(targetRef?.uid ?? ''))
      .filter((member) => member !== undefined);
  }

  private readChanges(): void {
    const pods = this.view.of('Pod');
    const [changed, nodes] = [this.podChanges(), this.nodeChanges()];
    if (changed === undefined || nodes === undefined) {
      for (const known of [this.settled, this.members, this.open]) known.clear();
      for (const pod of pods.inNamespace(this.service.metadata.namespace ?? '')) this.refresh(pod);
      return;
    }
    for (const pod of changed) this.refresh(pod);
    // An endpoint names the zone of its node.
    for (const { metadata } of nodes)
      for (const pod of pods.byIndex('onNode', metadata.name)) this.refresh(pod);
  }

  /** Updates the member of a Pod, given any version of it. */
  private refresh(version: Pod): void {
    if (!version.status?.podIP || !selects(this.service, version)) return;
    const { uid } = version.metadata;
    const key = keyOf(version);
    const pod = this.view.get('Pod', key);
    const backend = pod?.metadata.uid === uid ? backendOf(this.service, pod) : undefined;
    const member = backend && {
      key,
      endpoint: this.withHints(endpointOf(backend, this.view)),
      ports: backend.ports,
      portsId: JSON.stringify(backend.ports),
      slice: undefined,
    };
    const old = this.members.get(uid);
    if (old?.portsId === member?.portsId && isDeepEqual(old?.endpoint, member?.endpoint)) return;
    if (old !== undefined) {
      this.reopen(old.slice);
      this.open.delete(old);
      this.members.delete(uid);
    }
    if (member === undefined) return;
    this.members.set(uid, member);
    this.open.add(member);
  }

  /** Adds the hints with which kube-proxy follows the Service's `trafficDistribution`. */
  private withHints(endpoint: Endpoint): Endpoint {
    const { trafficDistribution } = this.service.spec;
    if (!trafficDistribution || !releaseHas(this.view.release, 'preferSameTraffic'))
      return endpoint;
    const { zone, nodeName, conditions } = endpoint;
    const hints = {
      ...(nodeName && trafficDistribution === 'PreferSameNode'
        ? { forNodes: [{ name: nodeName }] }
        : {}),
      ...(zone ? { forZones: [{ name: zone }] } : {}),
    };
    return conditions?.ready && Object.keys(hints).length > 0 ? { ...endpoint, hints } : endpoint;
  }

  /** Groups the open members, in the order of the cache. */
  private openGroups(): readonly PortGroup[] {
    const groups = new Map<string, PortGroup>();
    for (const { metadata } of this.view.of('Pod').inOrder([...this.open].map(({ key }) => key))) {
      const { ports, portsId, endpoint } = this.members.get(metadata.uid) as Member;
      let group = groups.get(portsId);
      if (group === undefined) groups.set(portsId, (group = { ports, endpoints: new Map() }));
      group.endpoints.set(metadata.uid, endpoint);
    }
    return [...groups.values()];
  }
}

function endpointOf(
  { pod, ip, isReady, isServing, isTerminating, hostname }: ServiceBackend,
  view: ReconcileView,
): Endpoint {
  const { name, namespace = '', uid } = pod.metadata;
  const { nodeName } = pod.spec;
  const zone = view.get('Node', nodeName ?? '')?.metadata.labels?.['topology.kubernetes.io/zone'];
  return {
    addresses: [ip],
    conditions: { ready: isReady, serving: isServing, terminating: isTerminating },
    ...(hostname ? { hostname } : {}),
    ...(nodeName ? { nodeName } : {}),
    targetRef: { kind: 'Pod', name, namespace, uid },
    ...(zone === undefined ? {} : { zone }),
  };
}
