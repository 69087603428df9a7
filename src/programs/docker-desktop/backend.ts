/**
 * Docker Desktop's program on the laptop: opens the ports of LoadBalancer and NodePort Services, and
 * relays their connections to the node, where kube-proxy's rules choose a Pod.
 *
 * Simplified (Docker): The node of the world `desktop` is an Ubuntu machine with containerd and
 * flannel, which kubectl and `ssh` reach at its own address. A program on the laptop does the work of
 * the Pod `vpnkit-controller`. A `hostPath` volume cannot mount the laptop's folders.
 */
import { keyOf } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import { ControlLoop } from '../../addons/control-loop.ts';
import { anyAddress } from '../../host/net/bind.ts';
import { type Process, type Program, sleep } from '../../host/index.ts';
import { stackOf } from '../../host/net/index.ts';
import { clientConfig, objectPath, parseKubeconfig, resources } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { spawnIdle } from '../docker/engine/idle-process.ts';
import { relayPort } from '../docker/engine/ports.ts';
import { desktopNodeIp, desktopProxy } from './addresses.ts';
import { type Forward, isOnLocalhost, planForwards, socketOf, wantsLocalhost } from './forwards.ts';

/** @param kubeconfig the text of its own kubeconfig, so that the learner may change theirs. */
export const desktopBackend = (kubeconfig: string): Program => ({
  name: 'com.docker.backend',
  *main(process) {
    const config = clientConfig(parseKubeconfig(kubeconfig));
    const loop = ControlLoop.connect(process, (text) => process.printError(`${text}\n`), config);
    if (loop === undefined) return 1;
    // An informer would back off for up to a minute while the node boots.
    while (!(yield* loop.call({ method: 'GET', path: '/readyz' }))) yield* sleep(2_000);
    const services = loop.watch<Service>(resources.Service);
    const publisher = new ServicePublisher(process, loop);
    return yield* loop.run(() => publisher.reconcile(services()));
  },
});

class ServicePublisher {
  private readonly process: Process;
  private readonly loop: ControlLoop;
  private readonly open = new Map<string, { readonly forward: Forward; readonly proxy: Process }>();

  constructor(process: Process, loop: ControlLoop) {
    this.process = process;
    this.loop = loop;
    process.onExit(() => this.open.forEach(({ proxy }) => proxy.end(0)));
  }

  *reconcile(services: readonly Service[]): Coroutine {
    const { forwards, balanced } = planForwards(services, (forward) => this.isTaken(forward));
    for (const [socket, { forward, proxy }] of this.open)
      if (JSON.stringify(forwards.get(socket)) !== JSON.stringify(forward)) proxy.end(0);
    for (const [socket, forward] of forwards) if (!this.open.has(socket)) this.start(forward);
    for (const service of services.filter(wantsLocalhost))
      if (balanced.has(service) !== isOnLocalhost(service))
        yield* this.setAddress(service, balanced.has(service));
  }

  private isTaken(forward: Forward): boolean {
    const holder = this.open.get(socketOf(forward));
    if (holder !== undefined) return holder.forward.service !== forward.service;
    const { host } = stackOf(this.process);
    const sockets = forward.protocol === 'tcp' ? host.listening : host.datagramSockets;
    const isInUse = sockets.some(({ port }) => port === forward.port);
    // Nothing reports when another program closes its port, so the round must be repeated.
    if (isInUse) this.loop.hasFailed = true;
    return isInUse;
  }

  private start(forward: Forward): void {
    const { service, protocol, port, to } = forward;
    const { host } = stackOf(this.process);
    const proxy = spawnIdle(this.process.machine, desktopProxy, [service, socketOf(forward)]);
    relayPort(
      proxy,
      { hostIp: anyAddress, hostPort: port, containerPort: to.port, protocol },
      to.ip,
    );
    // A Service without node ports is reached at its ClusterIP.
    const destination = `${to.ip}/32`;
    const isRouted = (): boolean =>
      to.ip === desktopNodeIp || [...this.open.values()].some((one) => one.forward.to.ip === to.ip);
    if (!isRouted()) host.addRoute({ destination, via: desktopNodeIp, device: 'eth0' });
    this.open.set(socketOf(forward), { forward, proxy });
    proxy.onExit(() => {
      this.open.delete(socketOf(forward));
      if (!isRouted()) host.removeRoute(destination);
      this.loop.wake();
    });
  }

  private *setAddress(service: Service, isOpen: boolean): Coroutine {
    yield* this.loop.call(
      {
        method: 'PATCH',
        path: objectPath(resources.Service, keyOf(service), 'status'),
        body: {
          status: { loadBalancer: { ingress: isOpen ? [{ hostname: 'localhost' }] : null } },
        },
        because: [
          '{} is answered at {}',
          service.metadata.name,
          isOpen ? 'localhost' : 'no address',
        ],
      },
      [404],
    );
  }
}
