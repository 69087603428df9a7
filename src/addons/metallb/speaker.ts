/**
 * MetalLB's speaker in layer 2 mode: answers ARP requests for the addresses that its node is elected
 * for. kube-proxy's rules then forward the packets. Upstream: speaker/main.go, internal/layer2.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { EndpointSlice, Node, Pod, Service } from '../../api/types.gen.ts';
import { isCapable } from '../../host/permissions/identity.ts';
import type { Process } from '../../host/index.ts';
import type { FloatingAddresses } from '../../host/net/floating-addresses.ts';
import { stackOf } from '../../host/net/index.ts';
import { type Informer, collectionPath, resources } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { addressOf } from './allocator.ts';
import { type Component, failStartup, log, startComponent } from './component.ts';
import { advertisementsFor, electNode } from './election.ts';
import { speakerFlags } from './flags.ts';
import { Memberlist, memberlistPort, probeIntervalMs } from './memberlist.ts';
import { type Pool, parsePools, poolOf } from './pools.ts';
import {
  type AddressPool,
  type L2Advertisement,
  advertisementResource,
  poolResource,
} from './resources.ts';
import { StatusWriter } from './status-writer.ts';

/** A new owner repeats its gratuitous ARP packet for about five seconds. */
const gratuitousPackets = 5;
const discoveryMs = 300_000;

export function* runSpeaker(process: Process): Coroutine<number> {
  const component = startComponent(process, speakerFlags);
  if (typeof component === 'number') return component;
  const node = component.setting('node-name');
  if (!node)
    return failStartup(
      process,
      'missing configuration',
      'must specify --node-name or METALLB_NODE_NAME',
    );
  const directory = component.setting('ml-secret-key-path');
  const key = directory ? process.files.read(`${directory}/secretkey`) : '';
  if (key === undefined) {
    const error = `open ${directory}/secretkey: no such file or directory`;
    return failStartup(process, 'failed to read memberlist secret key file', error);
  }
  const speaker = new Speaker(component, node, key);
  if (!speaker.members.isListening) {
    const error = `listen udp :${memberlistPort}: bind: address already in use`;
    return failStartup(process, 'failed to create memberlist', error);
  }
  return yield* component.run(() => speaker.reconcile());
}

interface Announcement {
  readonly ip: string;
  /** The number of gratuitous ARP packets that are still to be sent. */
  repeats: number;
}

class Speaker {
  readonly members: Memberlist;
  private readonly component: Component;
  private readonly node: string;
  private readonly services: Informer<Service>;
  private readonly slices: Informer<EndpointSlice>;
  private readonly nodes: Informer<Node>;
  private readonly poolObjects: Informer<AddressPool>;
  private readonly advertisements: Informer<L2Advertisement>;
  private readonly statuses: StatusWriter;
  /** Undefined if the container cannot send ARP packets on the node's network. */
  private readonly arp: FloatingAddresses | undefined;
  private readonly address: number;
  /** By the Service's key. */
  private readonly announced = new Map<string, Announcement>();
  /** The Services whose advertisements name no interface of this node. */
  private readonly failed = new Set<string>();
  private pools: readonly Pool[] = [];
  private discoveredAt: number | undefined;
  private hasJoined = false;

  constructor(component: Component, node: string, key: string) {
    const { process } = component;
    this.component = component;
    this.node = node;
    this.services = component.watch(resources.Service);
    this.slices = component.watch(resources.EndpointSlice);
    this.nodes = component.watch(resources.Node);
    this.poolObjects = component.watch(poolResource);
    this.advertisements = component.watch(advertisementResource);
    this.statuses = new StatusWriter(component, node);
    const changed = (other: string, event: string) => this.handleMemberEvent(other, event);
    this.members = new Memberlist(process, { node, key, changed });
    this.arp = this.openResponder();
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
    process.site.after(probeIntervalMs, this.address, {});
    process.trap = (signal) => {
      if (signal === 'SIGTERM' || signal === 'SIGINT') this.members.leave();
      return false;
    };
  }

  /** Called by the kernel only, once in each probe interval. */
  receive(): void {
    const { site } = this.component.process;
    site.after(probeIntervalMs, this.address, {});
    this.members.probe();
    for (const announcement of this.announced.values()) this.sendGratuitousArp(announcement);
    if (this.discoveredAt === undefined) return;
    // The first election waits until the other speakers have had time to answer.
    const isFirst = !this.hasJoined && site.now - this.discoveredAt >= probeIntervalMs / 2;
    this.hasJoined ||= isFirst;
    if (isFirst || site.now - this.discoveredAt >= discoveryMs) this.component.wake();
  }

  *reconcile(): Coroutine {
    this.elect();
    const { now } = this.component.process.site;
    if (now - (this.discoveredAt ?? -Infinity) >= discoveryMs) yield* this.discover();
    if (this.hasJoined) yield* this.statuses.write(new Set(this.announced.keys()));
  }

  private openResponder(): FloatingAddresses | undefined {
    const { process } = this.component;
    const stack = stackOf(process);
    if (!isCapable(process.identity, 'NET_RAW')) {
      const error = 'creating ARP responder for "eth0": operation not permitted';
      log(process, 'error', {
        op: 'createARPResponder',
        msg: 'failed to create ARP responder',
        error,
      });
      return undefined;
    }
    if (process.net !== stack.host) return undefined;
    const arp = stack.enableFloatingAddresses();
    const owns = (ip: string) => [...this.announced.values()].some((one) => one.ip === ip);
    arp.responders.add(owns);
    process.onExit(() => arp.responders.delete(owns));
    log(process, 'info', {
      event: 'createARPResponder',
      interface: 'eth0',
      msg: 'created ARP responder for interface',
    });
    return arp;
  }

  /** Lists the speakers' Pods, and contacts those that are new. */
  private *discover(): Coroutine {
    const { component } = this;
    const path = collectionPath(resources.Pod, component.namespace);
    const query = { labelSelector: component.setting('ml-labels') ?? '' };
    type PodList = ApiObject & { readonly items: readonly Pod[] };
    const list = yield* component.call<PodList>(
      { method: 'GET', path, query },
      'failed to get pod IPs',
    );
    if (list === undefined) return;
    this.discoveredAt = component.process.site.now;
    this.members.start();
    for (const { metadata, spec, status } of list.items) {
      if (metadata.name === component.setting('pod-name')) this.statuses.owner = metadata;
      const ip = status?.podIP ?? status?.hostIP;
      if (spec.nodeName && ip) this.members.join(spec.nodeName, ip);
    }
  }

  /** Holds the election at once, because the main loop may be waiting for the API server. */
  private handleMemberEvent(node: string, event: string): void {
    const msg = 'node event - forcing sync';
    log(this.component.process, 'info', { msg, 'node name': node, 'node event': event });
    // Another speaker may have announced the same addresses while the two could not reach each other.
    for (const [key, announcement] of this.announced) {
      announcement.repeats = gratuitousPackets;
      this.statuses.markChanged(key);
    }
    this.elect();
    this.component.wake();
  }

  private elect(): void {
    if (!this.hasJoined) return;
    const parsed = parsePools(this.poolObjects.store.list());
    if (typeof parsed !== 'string') this.pools = parsed;
    for (const key of this.announced.keys())
      if (this.services.store.get(key) === undefined) this.withdraw(key, 'serviceDeleted');
    for (const service of this.services.store.list()) this.electFor(service);
  }

  private electFor(service: Service): void {
    const key = keyOf(service);
    const ip = addressOf(service);
    if (ip === undefined || !this.component.serves(service))
      return this.withdraw(key, 'noIPAllocated');
    const pool = poolOf(this.pools, ip);
    if (pool === undefined) return this.withdraw(key, 'ipNotAllowed');
    if (this.announced.has(key) && this.announced.get(key)?.ip !== ip)
      this.withdraw(key, 'loadBalancerIPChanged');
    const isOfService = ({ metadata }: EndpointSlice) =>
      `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}` === key;
    const election = {
      service,
      ip,
      pool,
      slices: this.slices.store.list().filter(isOfService),
      advertisements: this.advertisements.store.list(),
      nodes: this.members.liveNodes.flatMap((name) => this.nodes.store.get(name) ?? []),
      ignoresExcludeLabel: this.component.flag('ignore-exclude-lb') === 'true',
    };
    const winner = electNode(election);
    if (winner?.metadata.name !== this.node) return this.withdraw(key, 'notOwner');
    const hasInterface = advertisementsFor(election, winner).some(
      ({ spec }) => !spec?.interfaces?.length || spec.interfaces.includes('eth0'),
    );
    if (hasInterface) this.announce(service, ip);
    else this.reportMissingInterface(service, ip);
  }

  private announce(service: Service, ip: string): void {
    const key = keyOf(service);
    if (this.announced.has(key)) return;
    const announcement = { ip, repeats: gratuitousPackets };
    this.announced.set(key, announcement);
    this.sendGratuitousArp(announcement);
    this.statuses.markChanged(key);
    const { process, recorder } = this.component;
    const msg = 'service has IP, announcing';
    log(process, 'info', { event: 'serviceAnnounced', ips: [ip], msg, protocol: 'layer2' });
    const message = `announcing from node "${this.node}" with protocol "layer2"`;
    recorder.record(service, { type: 'Normal', reason: 'nodeAssigned', message });
  }

  private reportMissingInterface(service: Service, ip: string): void {
    const key = keyOf(service);
    if (this.failed.has(key)) return;
    this.withdraw(key, 'notOwner');
    this.failed.add(key);
    const message = `the interfaces specified by LB IP "${ip}" doesn't exist in assigned node "${this.node}" with protocol "layer2"`;
    this.component.recorder.record(service, { type: 'Warning', reason: 'announceFailed', message });
  }

  private withdraw(key: string, reason: string): void {
    this.failed.delete(key);
    const ip = this.announced.get(key)?.ip;
    if (ip === undefined) return;
    this.announced.delete(key);
    const msg = 'withdrawing service announcement';
    log(this.component.process, 'info', { event: 'serviceWithdrawn', ip: [ip], msg, reason });
  }

  private sendGratuitousArp(announcement: Announcement): void {
    if (announcement.repeats === 0) return;
    announcement.repeats -= 1;
    this.arp?.announce(announcement.ip);
  }
}
