/**
 * MetalLB's controller: writes an address from a pool into the status of each LoadBalancer Service.
 * It sends no traffic itself. Upstream: controller/main.go.
 */
import { keyOf } from '../../api/object.ts';
import type { Namespace, Secret, Service } from '../../api/types.gen.ts';
import type { Process } from '../../host/index.ts';
import {
  type EventDraft,
  type Informer,
  type Reason,
  collectionPath,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { deprecatedPrefix } from './address-request.ts';
import { type Allocation, addressOf, allocateAddresses } from './allocator.ts';
import { type Component, log, startComponent } from './component.ts';
import { controllerFlags } from './flags.ts';
import { type Pool, capacityOf, parsePools } from './pools.ts';
import { type AddressPool, poolResource } from './resources.ts';
import { Webhook } from './webhook.ts';

const poolAnnotation = 'metallb.io/ip-allocated-from-pool';

export function* runController(process: Process): Coroutine<number> {
  const component = startComponent(process, controllerFlags);
  if (typeof component === 'number') return component;
  const controller = new AddressController(component);
  return yield* component.run(() => controller.reconcile());
}

class AddressController {
  private readonly component: Component;
  private readonly services: Informer<Service>;
  private readonly namespaces: Informer<Namespace>;
  private readonly secrets: Informer<Secret>;
  private readonly poolObjects: Informer<AddressPool>;
  private readonly webhook: Webhook;
  /** The last valid configuration. */
  private pools: readonly Pool[] | undefined;
  /** The Events that were last recorded about each Service, by uid. */
  private recorded = new Map<string | undefined, string>();
  private hasSpeakerSecret = false;

  constructor(component: Component) {
    this.component = component;
    this.services = component.watch(resources.Service);
    this.namespaces = component.watch(resources.Namespace);
    this.secrets = component.watch(resources.Secret);
    this.poolObjects = component.watch(poolResource);
    this.webhook = new Webhook(component, this.poolObjects);
  }

  *reconcile(): Coroutine {
    yield* this.createSpeakerSecret();
    yield* this.webhook.ensureCertificate();
    const parsed = parsePools(this.poolObjects.store.list());
    if (typeof parsed !== 'string') this.pools = parsed;
    else
      log(this.component.process, 'error', {
        msg: 'failed to parse the configuration',
        error: parsed,
      });
    if (this.pools === undefined) return;
    const services = this.services.store.list().filter((one) => this.component.serves(one));
    const isBalanced = ({ spec }: Service) => spec?.type === 'LoadBalancer';
    const allocations = [
      ...allocateAddresses(
        services.filter(isBalanced),
        this.pools,
        (name) => this.namespaces.store.get(name)?.metadata.labels,
      ),
      ...services.filter((one) => !isBalanced(one)).map((service) => ({ service, events: [] })),
    ];
    const before = this.recorded;
    this.recorded = new Map();
    for (const allocation of allocations) {
      const { service, events } = allocation;
      if (!(yield* this.writeAddress(allocation))) continue;
      const text = JSON.stringify(events);
      if (before.get(service.metadata.uid) !== text)
        for (const event of events) this.record(service, event);
      this.recorded.set(service.metadata.uid, text);
    }
    if (typeof parsed !== 'string')
      for (const pool of parsed) yield* this.writeCounts(pool, allocations);
  }

  /** Creates the key that the speakers share. Their Pods wait for it. */
  private *createSpeakerSecret(): Coroutine {
    const { namespace, process } = this.component;
    const name = this.component.setting('ml-secret-name');
    this.hasSpeakerSecret ||= this.secrets.store.get(`${namespace}/${name}`) !== undefined;
    if (!name || this.hasSpeakerSecret) return;
    const data = { secretkey: encodeBase64(process.random.uuid()) };
    const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data };
    const path = collectionPath(resources.Secret, namespace);
    const request = { method: 'POST', path, body } as const;
    const created = yield* this.component.call(request, 'failed to create memberlist secret');
    this.hasSpeakerSecret = created !== undefined;
  }

  /** Returns whether the Service's status now agrees with the allocation. */
  private *writeAddress({ service, ip, pool }: Allocation): Coroutine<boolean> {
    const { [poolAnnotation]: oldPool, ...annotations } = service.metadata.annotations ?? {};
    if (addressOf(service) === ip && oldPool === pool?.name) return true;
    const body = {
      ...service,
      metadata: {
        ...service.metadata,
        annotations: { ...annotations, ...(pool && { [poolAnnotation]: pool.name }) },
      },
      status: {
        ...service.status,
        loadBalancer: ip === undefined ? {} : { ingress: [{ ip, ipMode: 'VIP' }] },
      },
    };
    const { namespace = '', name } = service.metadata;
    const because: Reason =
      ip === undefined
        ? ['nobody has {} any more', addressOf(service) ?? name]
        : ['{}/{} takes {}', namespace, name, ip];
    const path = objectPath(resources.Service, keyOf(service), 'status');
    const request = { method: 'PUT', path, body, because } as const;
    const written = yield* this.component.call<Service>(request, 'failed to update service');
    if (written === undefined) return false;
    // The next round must see the address even if the watch has not delivered it yet.
    const { store } = this.services;
    if (store.get(keyOf(service)) === service) store.put(written);
    for (const key of Object.keys(annotations).filter((one) => one.startsWith(deprecatedPrefix))) {
      const message = `Service uses deprecated annotation ${key}`;
      this.record(service, { type: 'Warning', reason: 'deprecatedAnnotation', message });
    }
    return true;
  }

  private *writeCounts(pool: Pool, allocations: readonly Allocation[]): Coroutine {
    const { object } = pool;
    const assignedIPv4 = new Set(allocations.filter((one) => one.pool === pool).map(({ ip }) => ip))
      .size;
    const availableIPv4 = capacityOf(pool) - assignedIPv4;
    if (
      object.status?.assignedIPv4 === assignedIPv4 &&
      object.status.availableIPv4 === availableIPv4
    )
      return;
    const body = {
      ...object,
      status: { assignedIPv4, assignedIPv6: 0, availableIPv4, availableIPv6: 0 },
    };
    const path = objectPath(poolResource, keyOf(object), 'status');
    yield* this.component.call({ method: 'PUT', path, body }, 'failed to update the pool status');
  }

  private record(service: Service, event: EventDraft): void {
    const { process, recorder } = this.component;
    const level = event.type === 'Normal' ? 'info' : 'error';
    log(process, level, { event: event.reason, msg: event.message, service: keyOf(service) });
    recorder.record(service, event);
  }
}
