/**
 * One hollow node: it registers its Node, renews its Lease, and reports that it is Ready.
 *
 * Simplified (Nodes): A hollow node renews its Lease every 30 seconds instead of 10, so it becomes
 * NotReady 20 to 55 seconds after it fails. It registers with its Pod range, writes its status only
 * to become Ready again, and records no Events about itself.
 */
import type { Lease, Node } from '../../api/types.gen.ts';
import type { HollowNodeDescription } from '../../host/fleet/fleet.ts';
import {
  type ApiRequest,
  type ApiResponse,
  collectionPath,
  isOk,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import type { Json } from '../../lib/json.ts';
import { type HollowContext, retryMs } from './context.ts';
import type { HollowPod, PodHost } from './hollow-pod.ts';
import { leaseDurationSeconds, newConditions, newNode, renewedLease } from './node-object.ts';

/** A kubelet renews its Lease after a quarter of its duration. */
const renewMs = (leaseDurationSeconds * 1000) / 4;
const leases = collectionPath(resources.Lease, 'kube-node-lease');

const isReady = ({ status }: Node): boolean =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';

export class HollowNode implements PodHost {
  /** The Pods that are bound to it, by namespace and name. */
  readonly pods = new Map<string, HollowPod>();
  readonly name: string;
  isRunning = false;
  private readonly context: HollowContext;
  private readonly description: HollowNodeDescription;
  private timer: number | undefined;
  private requestId: number | undefined;
  private lease: Lease | undefined;
  /** The last number of the address that a Pod got most recently. The first is the gateway's. */
  private lastHost = 1;

  constructor(context: HollowContext, description: HollowNodeDescription) {
    this.context = context;
    this.description = description;
    this.name = description.name;
  }

  get object(): Node | undefined {
    return this.context.nodes.store.get(this.name);
  }

  /** Starts the node after a delay, such as its boot. */
  start(delayMs: number): void {
    this.after(delayMs, () => this.register());
  }

  /** Stops the node at once. Nothing tells the cluster. */
  stop(): void {
    this.isRunning = false;
    this.context.timers.cancel(this.timer);
    if (this.requestId !== undefined) this.context.client.cancel(this.requestId);
    this.requestId = undefined;
    for (const pod of this.pods.values()) pod.stop();
  }

  /** Reports at once if the control plane has marked the running node as not ready. */
  onNodeChanged(node: Node): void {
    if (this.isRunning && this.requestId === undefined && !isReady(node))
      this.after(retryMs, () => this.heartbeat());
  }

  /** Returns the next free address of the node's range, as the CNI plugin host-local does. */
  allocateIp(): string {
    const range = this.object?.spec.podCIDR ?? this.description.podCidr;
    const network = range.slice(0, range.lastIndexOf('.'));
    const pods = [...this.pods.values()];
    // Admission allows fewer active Pods than the range has addresses.
    for (;;) {
      this.lastHost = this.lastHost === 254 ? 2 : this.lastHost + 1;
      const ip = `${network}.${this.lastHost}`;
      if (!pods.some((pod) => pod.ipInUse === ip)) return ip;
    }
  }

  private register(): void {
    if (this.object !== undefined) return this.run(this.object);
    const body = newNode(this.context, this.description) as unknown as Json;
    const because = ['the hollow node {} started', this.name] as const;
    this.send({ method: 'POST', path: '/api/v1/nodes', body, because }, (response) => {
      if (!isOk(response)) return this.start(retryMs);
      this.lease = undefined;
      this.run(response.body as unknown as Node);
    });
  }

  private run(node: Node): void {
    this.isRunning = true;
    // A random first period spreads the renewals of nodes that start together.
    this.report(
      node,
      this.context.process.site
        .randomFor('boot time', node.metadata.name)
        .between(10_000, 10_000 + renewMs),
    );
    for (const pod of this.pods.values()) pod.resume();
  }

  /** Like a kubelet, a node whose Node was deleted registers again only when it restarts. */
  private heartbeat(): void {
    const node = this.object;
    if (node === undefined) this.after(renewMs, () => this.heartbeat());
    else this.report(node, renewMs);
  }

  /** Renews the Lease, sets the Node's conditions if it is not Ready, and waits for `nextMs`. */
  private report(node: Node, nextMs: number): void {
    const next = (response: ApiResponse): void =>
      this.after(isOk(response) ? nextMs : retryMs, () => this.heartbeat());
    this.renewLease(node, (response) => {
      if (!isOk(response) || isReady(node)) return next(response);
      const conditions = newConditions(this.context.process.site.clock);
      const request: ApiRequest = {
        method: 'PATCH',
        path: objectPath(resources.Node, this.name, 'status'),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { status: { conditions } } as unknown as Json,
        because: ['{} is ready again', this.name],
      };
      this.send(request, next);
    });
  }

  private renewLease(node: Node, done: (response: ApiResponse) => void): void {
    const { lease } = this;
    const path = `${leases}/${this.name}`;
    const body = renewedLease(node, this.context.process.site.clock, lease) as unknown as Json;
    const request: ApiRequest = lease
      ? { method: 'PUT', path, body }
      : { method: 'POST', path: leases, body };
    this.send(request, (response) => {
      this.lease = isOk(response) ? (response.body as unknown as Lease) : undefined;
      if (response.status !== 409) return done(response);
      this.send({ method: 'GET', path }, (found) => {
        if (!isOk(found)) return done(found);
        this.lease = found.body as unknown as Lease;
        this.renewLease(node, done);
      });
    });
  }

  private send(request: ApiRequest, onResponse: (response: ApiResponse) => void): void {
    this.requestId = this.context.client.request(request, (response) => {
      this.requestId = undefined;
      onResponse(response);
    });
  }

  /** Replaces the node's only timer. */
  private after(ms: number, callback: () => void): void {
    const { timers } = this.context;
    timers.cancel(this.timer);
    this.timer = timers.after(ms, this.name, callback);
  }
}
