/**
 * Remembers which of a Service's EndpointSlices are up to date, so that a change of one Pod costs
 * one slice and not all of them.
 */
import { keyOf } from '../../../api/object.ts';
import type { EndpointSlice, Node, Pod, Service } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import type { ChangeReader } from '../../client/store.ts';
import { backendOf, selects, type ServiceBackend } from './backends.ts';

/** Returns the keys of the Pods that a slice lists. */
const podKeysOf = ({ endpoints }: EndpointSlice): readonly string[] =>
  (endpoints ?? []).map(({ targetRef }) => `${targetRef?.namespace}/${targetRef?.name}`);

/** Valid for one version of a Service. */
export class SliceTracker {
  /** The slices that are up to date. All have the same ports. */
  readonly settled = new Set<EndpointSlice>();
  private readonly view: ReconcileView;
  private readonly service: Service;
  private readonly podChanges: ChangeReader<Pod>;
  private readonly nodeChanges: ChangeReader<Node>;
  /** The settled slice of a Pod, by the Pod's key. */
  private readonly sliceOf = new Map<string, EndpointSlice>();
  /** The keys of the other Pods that may be backends. */
  private readonly open = new Set<string>();

  constructor(view: ReconcileView, service: Service) {
    this.view = view;
    this.service = service;
    this.podChanges = view.of('Pod').follow();
    this.nodeChanges = view.of('Node').follow();
  }

  /** Reads the changes, given the Service's current slices. */
  update(slices: readonly EndpointSlice[]): void {
    const pods = this.view.of('Pod');
    const [changed, nodes] = [this.podChanges(), this.nodeChanges()];
    if (changed === undefined || nodes === undefined) {
      this.reopenAll();
      this.reopenPods(pods.inNamespace(this.service.metadata.namespace ?? ''));
      return;
    }
    this.reopenPods(changed);
    // An endpoint names the zone of its node.
    for (const { metadata } of nodes) this.reopenPods(pods.byIndex('onNode', metadata.name));
    const current = new Set(slices);
    for (const slice of this.settled) if (!current.has(slice)) this.reopen(slice);
    // A changed slice may list a Pod that a settled one lists too.
    for (const slice of slices.filter((one) => !this.settled.has(one))) {
      for (const key of podKeysOf(slice)) this.reopen(this.sliceOf.get(key));
    }
  }

  /** Returns the backends that are not in a settled slice, in the order of the cache. */
  openBackends(): readonly ServiceBackend[] {
    const pods = this.view.of('Pod').inOrder(this.open);
    const backends = pods.flatMap((pod) => backendOf(this.service, pod) ?? []);
    this.open.clear();
    for (const { pod } of backends) this.open.add(keyOf(pod));
    return backends;
  }

  /** Marks a slice as up to date. */
  settle(slice: EndpointSlice): void {
    this.settled.add(slice);
    for (const key of podKeysOf(slice)) {
      this.sliceOf.set(key, slice);
      this.open.delete(key);
    }
  }

  reopenAll(): void {
    for (const slice of this.settled) this.reopen(slice);
  }

  private reopenPods(pods: readonly Pod[]): void {
    for (const pod of pods) {
      if (!pod.status?.podIP || !selects(this.service, pod)) continue;
      this.open.add(keyOf(pod));
      this.reopen(this.sliceOf.get(keyOf(pod)));
    }
  }

  private reopen(slice: EndpointSlice | undefined): void {
    if (slice === undefined || !this.settled.delete(slice)) return;
    for (const key of podKeysOf(slice)) {
      this.sliceOf.delete(key);
      this.open.add(key);
    }
  }
}
