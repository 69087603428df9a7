/** Creates a load balancer for each Service that asks for one, and writes its address into the status. */
import type { ControlLoop } from '../../../addons/control-loop.ts';
import { keyOf } from '../../../api/object.ts';
import type { EndpointSlice, Node, Service } from '../../../api/types.gen.ts';
import type { Process } from '../../../host/index.ts';
import { stackOf } from '../../../host/net/index.ts';
import { EventRecorder, objectPath, resources } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { backendsOf, chooseAddress, externalIpOf, wantsLoadBalancer } from './plan.ts';
import { LoadBalancerProxy } from './proxy.ts';

const finalizer = 'service.kubernetes.io/load-balancer-cleanup';

const hasFinalizer = ({ metadata }: Service): boolean =>
  metadata.finalizers?.includes(finalizer) === true;

export class ServiceController {
  private readonly process: Process;
  private readonly loop: ControlLoop;
  private readonly recorder: EventRecorder;
  private readonly services: () => readonly Service[];
  private readonly slices: () => readonly EndpointSlice[];
  /** By the Service's uid. */
  private readonly proxies = new Map<string, LoadBalancerProxy>();
  /** The address or the error that was last reported in an Event, by the Service's uid. */
  private readonly reported = new Map<string, string>();

  constructor(process: Process, loop: ControlLoop) {
    this.process = process;
    this.loop = loop;
    this.recorder = new EventRecorder(loop.client, { component: 'service-controller' });
    this.services = loop.watch<Service>(resources.Service);
    this.slices = loop.watch<EndpointSlice>(resources.EndpointSlice);
    const { responders } = stackOf(process).enableFloatingAddresses();
    responders.add((ip) => [...this.proxies.values()].some((proxy) => proxy.ip === ip));
  }

  *reconcile(nodes: readonly Node[]): Coroutine {
    const services = this.services();
    const wanted = services.filter(wantsLoadBalancer);
    for (const uid of this.reported.keys()) {
      if (wanted.some(({ metadata }) => metadata.uid === uid)) continue;
      this.closeProxy(uid);
      this.reported.delete(uid);
    }
    for (const service of services)
      if (!wantsLoadBalancer(service) && hasFinalizer(service)) yield* this.release(service);
    for (const service of wanted) yield* this.ensure(service, nodes);
  }

  private *ensure(service: Service, nodes: readonly Node[]): Coroutine {
    const { uid } = service.metadata;
    const taken = [...this.proxies].filter(([other]) => other !== uid).map(([, { ip }]) => ip);
    const result = chooseAddress(service, new Set(taken));
    const ip = typeof result === 'string' ? result : undefined;
    if (this.proxies.get(uid)?.ip !== ip) this.closeProxy(uid);
    if (ip !== undefined) {
      const proxy = this.proxies.get(uid) ?? new LoadBalancerProxy(this.process, ip);
      this.proxies.set(uid, proxy);
      proxy.update(service, backendsOf(service, nodes, this.slices()));
    }
    this.report(service, result);
    if (!hasFinalizer(service)) yield* this.patchMetadata(service, { finalizers: [finalizer] });
    if (externalIpOf(service) !== ip) yield* this.setAddress(service, ip);
  }

  private report(service: Service, result: ReturnType<typeof chooseAddress>): void {
    const text = typeof result === 'string' ? result : result.error;
    if (this.reported.get(service.metadata.uid) === text) return;
    this.reported.set(service.metadata.uid, text);
    this.record(service, 'EnsuringLoadBalancer', 'Ensuring load balancer');
    if (text === result)
      return this.record(service, 'EnsuredLoadBalancer', 'Ensured load balancer');
    this.recorder.record(service, {
      type: 'Warning',
      reason: 'SyncLoadBalancerFailed',
      message: `Error syncing load balancer: failed to ensure load balancer: ${text}`,
    });
  }

  private *release(service: Service): Coroutine {
    if (externalIpOf(service) !== undefined) yield* this.setAddress(service, undefined);
    if (
      !(yield* this.patchMetadata(service, { '$deleteFromPrimitiveList/finalizers': [finalizer] }))
    )
      return;
    this.record(service, 'DeletingLoadBalancer', 'Deleting load balancer');
    this.record(service, 'DeletedLoadBalancer', 'Deleted load balancer');
  }

  private closeProxy(uid: string): void {
    this.proxies.get(uid)?.close();
    this.proxies.delete(uid);
  }

  private record(service: Service, reason: string, message: string): void {
    this.recorder.record(service, { type: 'Normal', reason, message });
  }

  private patchMetadata(service: Service, metadata: object): Coroutine<unknown> {
    const because = wantsLoadBalancer(service)
      ? 'its load balancer must be deleted before it'
      : 'its load balancer is deleted';
    const path = objectPath(resources.Service, keyOf(service));
    return this.loop.call({ method: 'PATCH', path, body: { metadata }, because: [because] }, [404]);
  }

  private *setAddress(service: Service, ip: string | undefined): Coroutine {
    yield* this.loop.call(
      {
        method: 'PATCH',
        path: objectPath(resources.Service, keyOf(service), 'status'),
        body: { status: { loadBalancer: { ingress: ip ? [{ ip, ipMode: 'Proxy' }] : null } } },
        because: ['{} is answered at {}', service.metadata.name, ip ?? 'no address'],
      },
      [404],
    );
  }
}
