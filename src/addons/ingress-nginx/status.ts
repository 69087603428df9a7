/**
 * Writes the controller's addresses into the status of Ingresses, with the same effect as
 * internal/ingress/status/status.go.
 */
import { keyOf } from '../../api/object.ts';
import type { Ingress, Pod } from '../../api/types.gen.ts';
import {
  type ApiClient,
  type ApiRequest,
  type InformerFactory,
  klog,
  mapMatches,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import { type Addresses, publishedAddresses } from './published-addresses.ts';

const textOf = (addresses: Addresses = []): string =>
  addresses.map(({ ip, hostname }) => ip ?? hostname).join(' ');

/** Returns a request for each Ingress that does not show these addresses. */
function planUpdates(ingresses: readonly Ingress[], addresses: Addresses): ApiRequest[] {
  const text = textOf(addresses);
  return ingresses
    .filter(({ status }) => textOf(status?.loadBalancer?.ingress) !== text)
    .map((ingress) => ({
      method: 'PUT',
      path: objectPath(resources.Ingress, keyOf(ingress), 'status'),
      body: { ...ingress, status: { loadBalancer: { ingress: addresses } } } as never,
      because: ['{} is answered at {}', ingress.metadata.name, text || 'no address'],
    }));
}

export class IngressStatusWriter {
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private readonly flags: ReadonlyMap<string, string>;

  constructor(client: ApiClient, informers: InformerFactory, flags: ReadonlyMap<string, string>) {
    this.client = client;
    this.informers = informers;
    this.flags = flags;
  }

  /** Creates the informers that the other methods read. */
  watch(): void {
    for (const kind of ['Pod', 'Node', 'Service'] as const) this.informers.of(kind);
  }

  write(ingresses: readonly Ingress[]): void {
    if (this.isOff('update-status')) return;
    const addresses = publishedAddresses(this.flags, this.informers, this.replicas);
    for (const update of planUpdates(ingresses, addresses)) this.client.request(update, () => {});
  }

  /** Removes the addresses when the last replica shuts down, and then calls `done`. */
  clear(ingresses: readonly Ingress[], done: () => void): void {
    if (
      this.isOff('update-status') ||
      this.isOff('update-status-on-shutdown') ||
      this.replicas.length > 1
    )
      return done();
    klog(this.client.process, 'I', 'status.go:140', '"removing value from ingress status"');
    const updates = planUpdates(ingresses, []);
    let unanswered = updates.length;
    if (unanswered === 0) done();
    for (const update of updates) {
      this.client.request(update, () => {
        if (--unanswered === 0) done();
      });
    }
  }

  /** The Pods in the controller's namespace that have all the labels of its own Pod. */
  private get replicas(): readonly Pod[] {
    const { POD_NAMESPACE: namespace = '', POD_NAME: name } = this.client.process.env;
    const pods = this.informers.of('Pod').store.inNamespace(namespace);
    const matches = mapMatches(pods.find((pod) => pod.metadata.name === name)?.metadata.labels);
    return pods.filter((pod) => matches(pod.metadata.labels));
  }

  private isOff(flag: string): boolean {
    return this.flags.get(flag) === 'false';
  }
}
