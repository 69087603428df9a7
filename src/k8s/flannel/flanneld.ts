/**
 * flanneld with the kube subnet manager and the vxlan or host-gw backend. Its Node's podCIDR is its subnet,
 * its Node's annotations are its lease, and the other Nodes' annotations become its routes.
 * Upstream: flannel main.go, pkg/subnet/kube/kube.go.
 *
 * Simplified (Pod network): The network plugins are flannel and Calico. flannel supports only IPv4,
 * and uses iptables, not nftables.
 */
import type { Node, Pod } from '../../api/types.gen.ts';
import type { Daemon, Endpoint, Process } from '../../host/index.ts';
import { bridgeFilterPath } from '../../host/kernel-facts/forwarding.ts';
import { isInCidr } from '../../host/net/address.ts';
import { type HttpRequest, httpResponse } from '../../host/net/http.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { stackOf } from '../../host/net/stack.ts';
import { Actor } from '../../kernel/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import {
  ApiClient,
  type ApiResponse,
  type ClientConfig,
  type Informer,
  InformerFactory,
  type Reason,
  isOk,
  objectPath,
  resources,
} from '../client/index.ts';
import { klog } from '../client/klog.ts';
import { type Backend, annotationsOf } from './backend.ts';
import { flanneldChart, type FlannelEffect, type flanneldMachine } from './flanneld-chart.ts';
import { HostGatewayBackend } from './host-gw.ts';
import { setUpForwarding, setUpMasquerade } from './masquerade.ts';
import type { NetConf } from './net-conf.ts';
import { Peers } from './peers.ts';
import { VxlanBackend } from './vxlan.ts';
import { flannelAnnotations } from './flags.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';

export interface FlannelOptions extends NetConf {
  readonly client: ClientConfig;
  /** The port is 0 if there is no health server. */
  readonly health: Endpoint;
  readonly subnetFile: string;
  readonly isMasquerading: boolean;
  readonly isRandomFully: boolean;
  readonly hasForwardRules: boolean;
  /** The period at which the real flanneld restores its iptables rules. */
  readonly resyncMs: number;
  /** Whether to set the Node's condition NetworkUnavailable. */
  readonly setsCondition: boolean;
}

/** The part of the machine's network that flanneld checks after a command has changed it. */
type RepairEvent = { readonly type: 'backend' | 'rules' };

const noLease = 'Error registering network: failed to acquire lease: ';

export class Flanneld implements Daemon {
  private readonly process: Process;
  private readonly options: FlannelOptions;
  private readonly client: ApiClient;
  private readonly nodes: Informer<Node>;
  private readonly backend: Backend;
  private readonly peers: Peers;
  private readonly actor: Actor<typeof flanneldMachine>;
  private readonly dueRepairs = new Set<RepairEvent['type']>();
  private nodeName = '';
  private subnet = '';

  constructor(process: Process, options: FlannelOptions) {
    this.process = process;
    this.options = options;
    const { server, credential } = options.client;
    this.client = new ApiClient(process, {
      server,
      credential,
      userAgent: 'flanneld',
      qps: 5,
      burst: 10,
    });
    this.nodes = new InformerFactory(this.client).of('Node');
    const stack = stackOf(process);
    this.backend =
      options.backendType === 'host-gw'
        ? new HostGatewayBackend(stack.host)
        : new VxlanBackend(stack, options.isDirectRouting);
    const subject = `flanneld ${process.machine.name}`;
    this.peers = new Peers(process.site, subject, this.backend);
    this.actor = new Actor(process.site, flanneldChart, subject, {}, (e) => this.perform(e));
    if (options.health.port > 0) this.serveHealth();
    this.actor.send({ type: 'begin' });
  }

  signal(): boolean {
    this.log('I', 'main.go:520', 'Stopping shutdownHandler...');
    this.process.end(0);
    return true;
  }

  ended(): void {
    this.actor.stop();
    this.peers.stop();
    stackOf(this.process).editListeners.delete(this.scheduleRepairs);
  }

  receive({ type }: RepairEvent): void {
    this.dueRepairs.delete(type);
    if (type === 'rules') return this.setUpRules();
    for (const [location, line] of this.backend.repair(this.subnet, this.peers.leases))
      this.log('I', location, line);
  }

  /** The real flanneld checks periodically. This one needs no timer until something changes. */
  private readonly scheduleRepairs = (): void => {
    for (const type of ['backend', 'rules'] as const) {
      if (this.dueRepairs.has(type)) continue;
      this.dueRepairs.add(type);
      const ms = type === 'rules' ? this.options.resyncMs : this.backend.repairDelayMs;
      this.process.after(ms, { type } satisfies RepairEvent);
    }
  };

  private get isReady(): boolean {
    return this.actor.value === 'running';
  }

  private perform(effect: FlannelEffect): void {
    switch (effect.type) {
      case 'askNodeName':
        return this.findNodeName();
      case 'startInformer':
        this.log('I', 'kube.go:139', 'Waiting 10m0s for node controller to sync');
        this.nodes.on({ replaced: () => this.actor.send({ type: 'synced' }) });
        return this.nodes.start();
      case 'lease':
        return this.acquireLease();
      case 'setUp':
        return this.setUp();
      case 'timeOut':
        return this.exitWithError(
          noLease +
            `timeout contacting kube-api, failed to patch node "${this.nodeName}". ` +
            'Error: context deadline exceeded',
        );
      case 'giveUp':
        this.exitWithError(effect.why);
    }
  }

  private exitWithError(why: string): void {
    this.log('E', logLocationOf(why), why);
    this.process.end(1);
  }

  /** Finds the node name, in the environment or in flanneld's own Pod. */
  private findNodeName(): void {
    const { NODE_NAME, POD_NAME = '', POD_NAMESPACE = '' } = this.process.env;
    if (NODE_NAME !== undefined && NODE_NAME !== '') return this.setNodeName(NODE_NAME);
    const path = objectPath(resources.Pod, `${POD_NAMESPACE}/${POD_NAME}`);
    this.client.request({ method: 'GET', path, because: ['which Node is mine?'] }, (response) => {
      const name = (response.body as unknown as Pod | undefined)?.spec?.nodeName;
      if (isOk(response) && name !== undefined) return this.setNodeName(name);
      const { url } = this.options.client;
      const asked = response.status === 0 ? `Get "${url}${path}": ` : '';
      const why =
        'Failed to create SubnetManager: error retrieving pod spec for ' +
        `'${POD_NAMESPACE}/${POD_NAME}': ${asked}${messageOf(response)}`;
      this.actor.send({ type: 'refused', why });
    });
  }

  private setNodeName(name: string): void {
    this.nodeName = name;
    this.log('I', 'main.go:255', `Created subnet manager: Kubernetes Subnet Manager - ${name}`);
    this.log('I', 'main.go:540', `Found network config - Backend type: ${this.backend.type}`);
    // The file exists only if the kernel module br_netfilter is loaded.
    if (this.process.machine.files.read(bridgeFilterPath) === undefined) {
      const why = `Failed to check br_netfilter: stat ${bridgeFilterPath}: no such file or directory`;
      this.actor.send({ type: 'refused', why });
      return;
    }
    this.actor.send({ type: 'nodeName' });
  }

  private rangeProblem(range: string | undefined): string | undefined {
    const { nodeName, options } = this;
    if (range === undefined) return `node "${nodeName}" pod cidr not assigned`;
    if (options.network !== '' && isInCidr(range.replace(/\/.*/, ''), options.network))
      return undefined;
    return `subnet "${options.network}" specified in the flannel net config doesn't contain "${range}" PodCIDR of the "${nodeName}" node`;
  }

  private acquireLease(): void {
    const node = this.nodes.store.get(this.nodeName);
    if (node === undefined) {
      this.actor.send({ type: 'tryAgain' });
      return;
    }
    const problem = this.rangeProblem(node.spec?.podCIDR);
    if (problem !== undefined) {
      this.actor.send({ type: 'refused', why: noLease + problem });
      return;
    }
    const { self } = stackOf(this.process);
    const annotations = annotationsOf(this.backend, self.ip);
    const old = node.metadata.annotations ?? {};
    if (Object.keys(annotations).every((name) => old[name] === annotations[name])) {
      this.actor.send({ type: 'leased' });
      return;
    }
    const because: Reason = [
      this.backend.type === 'vxlan' ? 'where my VTEP is' : 'publish node address',
    ];
    this.patchStatus({ metadata: { annotations } }, because, (response) => {
      if (!isOk(response)) {
        this.log(
          'I',
          'kube.go:482',
          `Failed to patch node "${this.nodeName}": ${messageOf(response)}`,
        );
      }
      this.actor.send({ type: isOk(response) ? 'leased' : 'tryAgain' });
    });
  }

  private setUp(): void {
    const subnet = this.nodes.store.get(this.nodeName)?.spec?.podCIDR ?? '';
    const { network, subnetFile, isMasquerading, hasForwardRules, setsCondition } = this.options;
    this.subnet = subnet;
    this.backend.configure(subnet);
    this.setUpRules();
    stackOf(this.process).editListeners.add(this.scheduleRepairs);
    if (isMasquerading) this.log('I', 'iptables.go:111', 'Setting up masking rules');
    if (hasForwardRules)
      this.log('I', 'iptables.go:212', 'Changing default FORWARD chain policy to ACCEPT');
    this.writeSubnetFile(subnetFile, network, subnet, isMasquerading);
    const put = (node: Node): void => {
      if (node.metadata.name === this.nodeName)
        reportNotSimulated(
          this.process,
          flannelAnnotations,
          Object.entries(node.metadata.annotations ?? {}),
          `Node ${this.nodeName}`,
        );
      else this.peers.update(node);
    };
    this.nodes.on({ added: put, updated: put, deleted: (node) => this.peers.delete(node) });
    if (setsCondition) this.setNetworkAvailable();
    this.log('I', 'main.go:488', 'Running backend.');
  }

  private setUpRules(): void {
    const { options, subnet } = this;
    const { tables } = stackOf(this.process).filter;
    if (options.isMasquerading) setUpMasquerade(tables, options, subnet);
    if (options.hasForwardRules) setUpForwarding(tables, options.network);
  }

  private writeSubnetFile(path: string, network: string, subnet: string, isMasq: boolean): void {
    // The file contains the gateway address: the first address after the network address.
    const gateway = subnet.replace(/\.0\//, '.1/');
    const { files } = this.process;
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    files.write(
      path,
      `FLANNEL_NETWORK=${network}\nFLANNEL_SUBNET=${gateway}\n` +
        `FLANNEL_MTU=${this.backend.mtu}\nFLANNEL_IPMASQ=${String(isMasq)}\n`,
    );
    this.log('I', 'main.go:481', `Wrote subnet file to ${path}`);
  }

  private setNetworkAvailable(): void {
    const now = formatTime(this.process.site.clock);
    const condition = {
      type: 'NetworkUnavailable',
      status: 'False',
      reason: 'FlannelIsUp',
      message: 'Flannel is running on this node',
      lastTransitionTime: now,
      lastHeartbeatTime: now,
    };
    const old = this.nodes.store
      .get(this.nodeName)
      ?.status?.conditions?.find(({ type }) => type === condition.type);
    if (old?.status === 'False' && old.reason === condition.reason) return;
    this.patchStatus({ status: { conditions: [condition] } }, ['Pods can talk now'], (response) => {
      if (!isOk(response))
        this.log(
          'E',
          'kube.go:673',
          `Unable to set NetworkUnavailable to False for "${this.nodeName}": ` +
            messageOf(response),
        );
    });
  }

  private patchStatus(
    body: Readonly<Record<string, unknown>>,
    because: Reason,
    done: (response: ApiResponse) => void,
  ): void {
    this.client.request(
      {
        method: 'PATCH',
        path: objectPath(resources.Node, this.nodeName, 'status'),
        because,
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: body as never,
      },
      done,
    );
  }

  private serveHealth(): void {
    const { ip, port } = this.options.health;
    this.log('I', 'main.go:554', `Start healthz server on ${ip}:${port}`);
    const respond = ({ path }: HttpRequest) => {
      if (path === '/healthz') return httpResponse(200, 'flanneld is running');
      if (path !== '/readyz') return httpResponse(404, '404 page not found\n');
      return this.isReady ? httpResponse(200, 'OK') : httpResponse(503, 'Not ready');
    };
    serveHttp(this.process, port, respond, ip);
  }

  private log(severity: 'I' | 'E', place: string, message: string): void {
    klog(this.process, severity, place, message);
  }
}

const messageOf = ({ body, status }: ApiResponse): string => {
  if (typeof body === 'string') return body;
  const { message } = (body ?? {}) as { readonly message?: string };
  return message ?? `status ${status}`;
};

/** Returns the source location in main.go that logs this error. */
const logLocationOf = (why: string): string =>
  why.startsWith(noLease)
    ? 'main.go:384'
    : why.includes(bridgeFilterPath)
      ? 'main.go:278'
      : 'main.go:251';
