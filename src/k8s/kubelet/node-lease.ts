/**
 * The node's heartbeat: a Lease that is renewed every ten seconds. Upstream:
 * component-helpers/apimachinery/lease/controller.go.
 */
import { withField } from '../../lib/copy.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';
import { goQuote } from '../../lib/go/text.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Node } from '../../api/types.gen.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import { Actor } from '../../kernel/index.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiRequest, ApiResponse } from '../client/wire.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { leaseChart, type leaseMachine, retryDelay } from './lease-chart.ts';
import { formatRequestError } from './request-error.ts';

const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

type Verb = 'Get' | 'Put' | 'Post';
type Step = Verb | 'renewed' | 'failed';

/** The step of a renewal that follows a request, by the status of its response. */
const nextSteps: Record<Verb, { ok: Step; [status: number]: Step; other: Step }> = {
  Get: { ok: 'Put', 404: 'Post', other: 'failed' },
  Put: { ok: 'renewed', 409: 'Get', other: 'Put' },
  Post: { ok: 'renewed', other: 'failed' },
};

const maxFailedPuts = 5;
const outOfPuts = `err="failed ${maxFailedPuts} attempts to update lease"`;

export class NodeLease {
  private readonly kubelet: NodeContext;
  private readonly client: ApiClient;
  private readonly path: string;
  private readonly owner: () => Node | undefined;
  private readonly actor: Actor<typeof leaseMachine>;
  /** The Lease as it was last received. A failed renewal forgets it. */
  private lease: JsonObject | undefined;
  /** Whether the current renewal has asked for the Lease. */
  private hasRead = false;
  private failedPuts = 0;

  constructor(kubelet: NodeContext, client: ApiClient, owner: () => Node | undefined) {
    const { nodeName } = kubelet.config;
    this.kubelet = kubelet;
    this.client = client;
    this.path = `${leases}/${nodeName}`;
    this.owner = owner;
    const { site } = kubelet.machine;
    const input = { intervalMs: timing.nodeLeaseRenewInterval };
    this.actor = new Actor(site, leaseChart, `lease ${nodeName}`, input, () => this.renew());
  }

  stop(): void {
    this.actor.stop();
  }

  private renew(): void {
    this.hasRead = false;
    this.failedPuts = 0;
    this.send(this.lease === undefined ? 'Get' : 'Put');
  }

  private send(verb: Verb): void {
    const request = this.requestFor(verb);
    this.hasRead ||= verb === 'Get';
    this.client.request(request, (response) => this.receive(verb, request, response));
  }

  private requestFor(verb: Verb): ApiRequest {
    const { path, lease = {} } = this;
    if (verb === 'Get') return { method: 'GET', path };
    if (verb === 'Put')
      return { method: 'PUT', path, body: this.owned(withField(lease, 'spec', this.spec())) };
    return { method: 'POST', path: leases, body: this.owned(this.create()) };
  }

  private receive(verb: Verb, { path }: ApiRequest, response: ApiResponse): void {
    const steps = nextSteps[verb];
    if (isOk(response)) {
      this.lease = response.body as JsonObject;
      return this.take(steps.ok);
    }
    const error = `err=${goQuote(formatRequestError(this.kubelet, verb, path, response))}`;
    if (verb === 'Put') {
      this.kubelet.log('E', 'controller.go:195', `"Failed to update lease" ${error}`);
      if (++this.failedPuts === maxFailedPuts) return this.abandonPuts();
    }
    this.take(steps[response.status] ?? steps.other, error);
  }

  private take(step: Step, error = ''): void {
    if (step === 'renewed') this.actor.send({ type: 'renewed' });
    else if (step === 'failed')
      this.fail(145, `"Failed to ensure lease exists, will retry" ${error}`);
    else this.send(step);
  }

  /** Ends the renewal, or starts it again if it has used only a remembered Lease. */
  private abandonPuts(): void {
    if (this.hasRead) return this.fail(129, `"Will retry updating lease" ${outOfPuts}`);
    this.kubelet.log(
      'I',
      'controller.go:115',
      `"failed to update lease using latest lease, fallback to ensure lease" ${outOfPuts}`,
    );
    this.lease = undefined;
    this.renew();
  }

  private fail(line: number, message: string): void {
    this.lease = undefined;
    this.actor.send({ type: 'failed' });
    const interval = formatGoDuration(retryDelay(this.actor.context));
    this.kubelet.log('E', `controller.go:${line}`, `${message} interval="${interval}"`);
  }

  private spec(): Json {
    return {
      holderIdentity: this.kubelet.config.nodeName,
      leaseDurationSeconds: 40,
      renewTime: formatMicroTime(this.kubelet.machine.site.clock),
    };
  }

  private create(): JsonObject {
    const metadata = { name: this.kubelet.config.nodeName, namespace: 'kube-node-lease' };
    return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec: this.spec() };
  }

  /** Makes the Node the Lease's owner once it is registered, so that both are deleted together. */
  private owned(lease: JsonObject): JsonObject {
    const metadata = lease['metadata'] as JsonObject;
    const node = this.owner()?.metadata;
    if (node === undefined || metadata['ownerReferences'] !== undefined) return lease;
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: node.name, uid: node.uid }];
    return { ...lease, metadata: { ...metadata, ownerReferences } };
  }
}
