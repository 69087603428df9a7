/**
 * Writes the controller's addresses into the status of Ingresses. Upstream:
 * internal/ingress/status/status.go.
 */
import type { Json } from '../../lib/json.ts';
import { keyOf } from '../../api/object.ts';
import type { Ingress, IngressLoadBalancerIngress, Node, Pod } from '../../api/types.gen.ts';
import {
  type ApiClient,
  type InformerFactory,
  type Reason,
  klog,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';

const asText = (addresses: readonly IngressLoadBalancerIngress[]): string =>
  addresses.map(({ ip, hostname }) => ip ?? hostname ?? '').join(' ');

export class IngressStatusWriter {
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private readonly flags: ReadonlyMap<string, string>;

  constructor(client: ApiClient, informers: InformerFactory, flags: ReadonlyMap<string, string>) {
    this.client = client;
    this.informers = informers;
    this.flags = flags;
  }

  /** Creates the informers that it reads. */
  watch(): void {
    for (const kind of ['Pod', 'Node', 'Service'] as const) this.informers.of(kind);
  }

  write(ingresses: readonly Ingress[]): void {
    if (this.isOff('update-status')) return;
    this.put(ingresses, this.addresses, () => undefined);
  }

  /** Removes the addresses from the Ingresses if this is the last replica. */
  clear(ingresses: readonly Ingress[], done: () => void): void {
    const isKept = this.isOff('update-status') || this.isOff('update-status-on-shutdown');
    if (isKept || this.replicas.length > 1) return done();
    klog(this.client.process, 'I', 'status.go:140', '"removing value from ingress status"');
    this.put(ingresses, [], done);
  }

  private isOff(flag: string): boolean {
    return this.flags.get(flag) === 'false';
  }

  private put(
    ingresses: readonly Ingress[],
    addresses: readonly IngressLoadBalancerIngress[],
    done: () => void,
  ): void {
    const stale = ingresses.filter(
      ({ status }) => asText(status.loadBalancer?.ingress ?? []) !== asText(addresses),
    );
    let open = stale.length;
    if (open === 0) return done();
    for (const ingress of stale) {
      const path = objectPath(resources.Ingress, keyOf(ingress), 'status');
      const body = {
        ...ingress,
        status: { loadBalancer: { ingress: addresses } },
      } as unknown as Json;
      const because: Reason = [
        '{} is answered at {}',
        ingress.metadata.name,
        asText(addresses) || 'no address',
      ];
      this.client.request({ method: 'PUT', path, body, because }, () => {
        open -= 1;
        if (open === 0) done();
      });
    }
  }

  /** The addresses to publish: from a flag, from the controller's Service, or of its nodes. */
  private get addresses(): readonly IngressLoadBalancerIngress[] {
    const configured = this.flags.get('publish-status-address');
    if (configured !== undefined) return configured.split(/,\s*/).map(addressOf);
    const published = this.flags.get('publish-service');
    if (published !== undefined) return this.addressesOfService(published);
    const nodes = this.replicas
      .filter(isReady)
      .map(({ spec }) => this.informers.of('Node').store.get(spec?.nodeName ?? ''));
    const isInternal = this.flags.get('report-node-internal-ip-address') === 'true';
    return [...new Set(nodes.map((node) => addressOfNode(node, isInternal)))]
      .filter((one) => one !== '')
      .toSorted()
      .map(addressOf);
  }

  private addressesOfService(key: string): readonly IngressLoadBalancerIngress[] {
    const service = this.informers.of('Service').store.get(key);
    if (service?.spec === undefined) return [];
    const { type, clusterIP = '', externalIPs = [] } = service.spec;
    if (type === 'LoadBalancer') {
      return [
        ...(service.status?.loadBalancer?.ingress ?? []),
        ...externalIPs.map(addressOf),
      ] as IngressLoadBalancerIngress[];
    }
    return (type === 'NodePort' && externalIPs.length > 0 ? externalIPs : [clusterIP]).map(
      addressOf,
    );
  }

  /** The controller's replicas: the Pods that have this Pod's labels. */
  private get replicas(): readonly Pod[] {
    const { POD_NAME: name, POD_NAMESPACE: namespace } = this.client.process.env;
    const { store } = this.informers.of('Pod');
    const labels = Object.entries(store.get(`${namespace}/${name}`)?.metadata.labels ?? {});
    return store
      .list()
      .filter(
        ({ metadata }) =>
          metadata.namespace === namespace &&
          labels.every(([key, value]) => metadata.labels?.[key] === value),
      );
  }
}

const isReady = ({ status }: Pod): boolean =>
  status?.phase === 'Running' &&
  status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;

const addressOf = (text: string): IngressLoadBalancerIngress =>
  /^[\d.]+$/.test(text) ? { ip: text } : { hostname: text };

function addressOfNode(node: Node | undefined, isInternal: boolean): string {
  const by = (wanted: string) =>
    node?.status?.addresses?.find(({ type }) => type === wanted)?.address;
  return (isInternal ? undefined : by('ExternalIP')) ?? by('InternalIP') ?? '';
}
