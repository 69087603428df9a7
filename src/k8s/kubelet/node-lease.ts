/**
 * The node's heartbeat: a Lease that is renewed every ten seconds. Upstream:
 * component-helpers/apimachinery/lease/controller.go.
 */
import { withField } from '../../lib/copy.ts';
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
import { formatRequestError } from './request-error.ts';
import { leaseChart, type leaseMachine, retryDelay } from './lease-chart.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const maxUpdateRetries = 5;
const retriesExhaustedError = `err="failed ${maxUpdateRetries} attempts to update lease"`;

export class NodeLease {
  private readonly kubelet: NodeContext;
  private readonly client: ApiClient;
  private readonly path: string;
  private readonly owner: () => Node | undefined;
  private readonly actor: Actor<typeof leaseMachine>;
  /** The Lease from the last response. */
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

  /** Updates the cached Lease, or fetches it first if there is none. */
  private renew(): void {
    const { latest } = this;
    if (latest === undefined) return this.ensure(1);
    this.put(latest, 1, () => {
      const what = 'failed to update lease using latest lease, fallback to ensure lease';
      this.kubelet.log('I', 'controller.go:115', `"${what}" ${retriesExhaustedError}`);
      this.ensure(1);
    });
  }

  /**
   * Updates the Lease, with a few immediate retries.
   * @param onExhausted called if all fail.
   */
  private put(lease: Json, attempt: number, onExhausted: () => void): void {
    const body = withField(lease as { spec: Json }, 'spec', this.spec());
    this.client.request({ method: 'PUT', path: this.path, body }, (response) => {
      if (isOk(response)) return this.renewed(response);
      const error = goQuote(formatRequestError(this.kubelet, 'Put', this.path, response));
      this.kubelet.log('E', 'controller.go:195', `"Failed to update lease" err=${error}`);
      if (attempt === maxUpdateRetries) onExhausted();
      else if (response.status === 409) this.ensure(attempt + 1);
      else this.put(lease, attempt + 1, onExhausted);
    });
  }

  /**
   * Fetches and renews the Lease, or creates it.
   * @param attempt the number of the update attempt.
   */
  private ensure(attempt: number): void {
    this.latest = undefined;
    this.client.request({ method: 'GET', path: this.path }, (found) => {
      if (isOk(found)) {
        return this.put(found.body, attempt, () =>
          this.failed('controller.go:129', 'Will retry updating lease', retriesExhaustedError),
        );
      }
      if (found.status !== 404) return this.ensureFailed('Get', this.path, found);
      this.client.request({ method: 'POST', path: leases, body: this.create() }, (made) => {
        if (isOk(made)) this.renewed(made);
        else this.ensureFailed('Post', leases, made);
      });
    });
  }

  private ensureFailed(verb: string, path: string, response: ApiResponse): void {
    const error = goQuote(formatRequestError(this.kubelet, verb, path, response));
    this.failed('controller.go:145', 'Failed to ensure lease exists, will retry', `err=${error}`);
  }

  private renewed({ body }: ApiResponse): void {
    this.latest = body;
    this.actor.send({ type: 'renewed' });
  }

  private failed(location: string, what: string, error: string): void {
    this.actor.send({ type: 'failed' });
    const interval = formatGoDuration(retryDelay(this.actor.context));
    this.kubelet.log('E', location, `"${what}" ${error} interval="${interval}"`);
  }

  private spec(): Json {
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
