/**
 * The node's sign of life: a lease that is renewed every ten seconds.
 * Upstream: component-helpers/apimachinery/lease/controller.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import type { Json } from '../../lib/json.ts';
import type { Node } from '../../api/types.gen.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import { Actor } from '../../kernel/index.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { failedCall } from './failed-call.ts';
import { leaseChart, type leaseMachine, retryDelay } from './lease-chart.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const maxUpdateRetries = 5;
const overErr = `err="failed ${maxUpdateRetries} attempts to update lease"`;

export class NodeLease {
  private readonly kubelet: NodeContext;
  private readonly client: ApiClient;
  private readonly path: string;
  private readonly owner: () => Node | undefined;
  private readonly actor: Actor<typeof leaseMachine>;
  /** As the API last showed it. */
  private latest: Json | undefined;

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

  /** One that we know is renewed as we know it; else it is looked for first. */
  private renew(): void {
    const { latest } = this;
    if (latest === undefined) return this.ensure(1);
    this.put(latest, 1, () => {
      const what = 'failed to update lease using latest lease, fallback to ensure lease';
      this.kubelet.log('I', 'controller.go:115', `"${what}" ${overErr}`);
      this.ensure(1);
    });
  }

  /** Tries a few times at once. @param over what then, when it did not work. */
  private put(lease: Json, attempt: number, over: () => void): void {
    const body = { ...(lease as object), spec: this.spec() } as unknown as Json;
    this.client.request({ method: 'PUT', path: this.path, body }, (response) => {
      if (isOk(response)) return this.renewed(response);
      const error = goQuote(failedCall(this.kubelet, 'Put', this.path, response));
      this.kubelet.log('E', 'controller.go:195', `"Failed to update lease" err=${error}`);
      if (attempt === maxUpdateRetries) over();
      else if (response.status === 409) this.ensure(attempt + 1);
      else this.put(lease, attempt + 1, over);
    });
  }

  /** Looks for it, and makes it when it is not there. @param attempt at renewing it. */
  private ensure(attempt: number): void {
    this.latest = undefined;
    this.client.request({ method: 'GET', path: this.path }, (found) => {
      if (isOk(found)) {
        return this.put(found.body, attempt, () =>
          this.failed('controller.go:129', 'Will retry updating lease', overErr),
        );
      }
      if (found.status !== 404) return this.unsure('Get', this.path, found);
      this.client.request({ method: 'POST', path: leases, body: this.create() }, (made) => {
        if (isOk(made)) this.renewed(made);
        else this.unsure('Post', leases, made);
      });
    });
  }

  private unsure(verb: string, path: string, response: ApiResponse): void {
    const error = goQuote(failedCall(this.kubelet, verb, path, response));
    this.failed('controller.go:145', 'Failed to ensure lease exists, will retry', `err=${error}`);
  }

  private renewed({ body }: ApiResponse): void {
    this.latest = body;
    this.actor.send({ type: 'renewed' });
  }

  private failed(place: string, what: string, error: string): void {
    this.actor.send({ type: 'failed' });
    const interval = formatGoDuration(retryDelay(this.actor.context));
    this.kubelet.log('E', place, `"${what}" ${error} interval="${interval}"`);
  }

  private spec(): object {
    return {
      holderIdentity: this.kubelet.config.nodeName,
      leaseDurationSeconds: 40,
      renewTime: formatMicroTime(this.kubelet.machine.site.clock),
    };
  }

  private create(): Json {
    const owner = this.owner()?.metadata;
    const ownerReferences =
      owner === undefined
        ? undefined
        : [{ apiVersion: 'v1', kind: 'Node', name: owner.name, uid: owner.uid }];
    return {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: {
        name: this.kubelet.config.nodeName,
        namespace: 'kube-node-lease',
        ...(ownerReferences === undefined ? {} : { ownerReferences }),
      },
      spec: this.spec(),
    } as unknown as Json;
  }
}
