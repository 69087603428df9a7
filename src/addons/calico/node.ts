/**
 * calico-node: creates the default IPPool, claims address blocks for its node, routes to the other
 * nodes' blocks, and enforces NetworkPolicies. Upstream: projectcalico/calico, node and felix.
 *
 * Simplified (Pod network): Calico learns its routes from the API server instead of BGP, and sends
 * packets between nodes without an IP-in-IP or VXLAN tunnel. It supports only IPv4. An IPAMBlock does
 * not list the addresses in use. A node's Pods get addresses only while its calico-node runs.
 *
 * Simplified (NetworkPolicies): Calico enforces Kubernetes' NetworkPolicies with the rules of the
 * kube-network-policies add-on, for as long as calico-node runs, and also for Pods that started with
 * flannel. Calico's own policies have no effect.
 */
import type { Namespace, NetworkPolicy, Node, Pod } from '../../api/types.gen.ts';
import { type Process, type Program, isCapable } from '../../host/index.ts';
import { forwardingPath } from '../../host/kernel-facts/forwarding.ts';
import { type Cidr, cidrText, isInCidr, parseCidr } from '../../host/net/address.ts';
import type { Address } from '../../host/net/device.ts';
import { blocksFile, endpointsDirectory, nodeNameFile } from '../../host/net/routed-pod.ts';
import { type NetStack, stackOf } from '../../host/net/stack.ts';
import { showNote, reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { objectPath, resources } from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { ControlLoop } from '../control-loop.ts';
import { enforcePolicies, removePolicies } from '../policy-enforcement.ts';
import { detectAddress } from './autodetection.ts';
import { syncRoutes, syncRules } from './dataplane.ts';
import {
  claimBlock,
  defaultPoolName,
  findFreeBlock,
  isWithin,
  nodeOf,
  rangeOf,
  readPodSubnet,
} from './ipam.ts';
import { log } from './log.ts';
import { type IPAMBlock, type IPPool, ipPools, ipamBlocks } from './resources.ts';
import { calicoAnnotations, calicoNodeVariables, ipPoolFields } from './settings.ts';
import { AnnotationNotes } from '../annotation-notes.ts';

const nodeAddressKey = 'projectcalico.org/IPv4Address';
const podAddressKey = 'cni.projectcalico.org/podIP';

export const calicoNode: Program = {
  name: 'calico-node',
  onSigterm: { exitCode: 0 },
  *main(process) {
    reportNotSimulated(process, calicoNodeVariables, Object.entries(process.env));
    const address = checkStartup(process);
    const logError = (message: string) => log(process, 'ERROR', message);
    if (typeof address === 'string') {
      logError(address);
      process.print('Calico node failed to start\n');
      return 1;
    }
    const loop = ControlLoop.connect(process, logError);
    if (loop === undefined) return 1;
    const agent = new NodeAgent(process, loop, address);
    return yield* loop.run(() => agent.reconcile());
  },
};

/** Returns the node's address, or the reason why calico-node cannot start. */
function checkStartup(process: Process): Address | string {
  const { CALICO_IPV4POOL_CIDR: cidr, IP_AUTODETECTION_METHOD: method = '' } = process.env;
  if (!isCapable(process.identity, 'NET_ADMIN'))
    return 'Failed to program the dataplane: operation not permitted';
  if (cidr && (!cidr.includes('/') || parseCidr(cidr) === undefined))
    return `Invalid CIDR specified in CALICO_IPV4POOL_CIDR '${cidr}'`;
  const address = detectAddress(stackOf(process).host, method);
  if (typeof address === 'string') showNote(process, 'calicoAddress', { method });
  return address;
}

class NodeAgent {
  private readonly process: Process;
  private readonly loop: ControlLoop;
  private readonly stack: NetStack;
  private readonly name: string;
  /** The node's address, with its prefix length. */
  private readonly address: string;
  private readonly nodes: () => readonly Node[];
  private readonly pods: () => readonly Pod[];
  private readonly namespaces: () => readonly Namespace[];
  private readonly policies: () => readonly NetworkPolicy[];
  private readonly pools: () => readonly IPPool[];
  private readonly blocks: () => readonly IPAMBlock[];
  private readonly notes: AnnotationNotes;
  private hasStarted = false;

  constructor(process: Process, loop: ControlLoop, { ip, prefixLength }: Address) {
    const { machine } = process;
    this.process = process;
    this.loop = loop;
    this.notes = new AnnotationNotes(process, calicoAnnotations);
    this.stack = stackOf(process);
    this.name = process.env['NODENAME'] ?? machine.name;
    this.address = `${ip}/${prefixLength}`;
    this.nodes = loop.watch(resources.Node);
    this.pods = loop.watch(resources.Pod);
    this.namespaces = loop.watch(resources.Namespace);
    this.policies = loop.watch(resources.NetworkPolicy);
    this.pools = loop.watch(ipPools);
    this.blocks = loop.watch(ipamBlocks);
    this.stack.editListeners.add(loop.wake);
    const stopWatching = machine.files.watch((path) => {
      if (path.startsWith(endpointsDirectory)) loop.wake();
    });
    process.onExit(() => {
      stopWatching();
      this.stack.editListeners.delete(loop.wake);
      machine.files.remove(blocksFile);
      removePolicies(this.stack.filter.tables);
    });
    log(process, 'INFO', `Using autodetected IPv4 address on interface eth0: ${this.address}`);
    log(process, 'INFO', 'Checking datastore connection');
  }

  *reconcile(): Coroutine {
    const node = this.nodes().find(({ metadata }) => metadata.name === this.name);
    if (node === undefined) return;
    if (!this.hasStarted) yield* this.start();
    if (!this.hasStarted) return;
    this.syncDataplane();
    this.notes.update({
      Node: [node],
      Namespace: this.namespaces(),
      Pod: this.pods().filter(({ spec }) => spec.nodeName === this.name),
    });
    if (node.metadata.annotations?.[nodeAddressKey] !== this.address) yield* this.publishNode();
    yield* this.publishEndpoints();
    yield* this.syncBlocks();
  }

  private *start(): Coroutine {
    const { process } = this;
    if (this.pools().length === 0 && process.env['NO_DEFAULT_POOLS'] !== 'true')
      yield* this.createDefaultPool();
    if (this.loop.hasFailed) return;
    process.files.write(nodeNameFile, this.name);
    process.machine.files.makeDirectory(endpointsDirectory);
    process.machine.files.write(forwardingPath, '1\n');
    log(process, 'INFO', `Using node name: ${this.name}`);
    process.print('Calico node started successfully\n');
    this.hasStarted = true;
  }

  private *createDefaultPool(): Coroutine {
    const { process, loop } = this;
    const setting = (name: string) => process.env[`CALICO_IPV4POOL_${name}`] || undefined;
    const fallback = isInCidr(this.stack.self.ip, '192.168.0.0/16')
      ? '172.16.0.0/16'
      : '192.168.0.0/16';
    const cidr = setting('CIDR') ?? (yield* readPodSubnet(loop)) ?? fallback;
    if (loop.hasFailed) return;
    const spec = {
      cidr,
      blockSize: Number(setting('BLOCK_SIZE') ?? 26),
      ipipMode: tunnelModeOf(setting('IPIP')),
      vxlanMode: tunnelModeOf(setting('VXLAN')),
      natOutgoing: !/^(false|0|no?|f)$/i.test(setting('NAT_OUTGOING') ?? ''),
      nodeSelector: 'all()',
    };
    const pool = { metadata: { name: defaultPoolName }, spec };
    if (yield* loop.create(ipPools, pool, ['Pods need addresses']))
      log(
        process,
        'INFO',
        `Created default IPv4 pool (${cidr}) with NAT outgoing ${spec.natOutgoing}`,
      );
  }

  private syncDataplane(): void {
    const { host, filter } = this.stack;
    const addresses = new Map(
      this.nodes().map(({ metadata }) => [metadata.name, metadata.annotations?.[nodeAddressKey]]),
    );
    const gateways = new Map<string, string>();
    for (const block of this.blocks()) {
      const range = rangeOf(block);
      const via = addresses.get(nodeOf(block))?.split('/')[0];
      if (range && via && nodeOf(block) !== this.name) gateways.set(cidrText(range), via);
    }
    syncRoutes(host, gateways);
    syncRules(filter.tables, this.pools());
    const fields = this.pools().flatMap(({ spec }) => Object.entries(spec ?? {}));
    reportNotSimulated(
      this.process,
      ipPoolFields,
      fields.map(([name, value]) => [name, String(value)] as const),
    );
    const pods = this.pods().map(withPublishedAddress);
    enforcePolicies(
      filter.tables,
      { pods, namespaces: this.namespaces(), policies: this.policies() },
      this.name,
      'calico',
    );
  }

  private *publishNode(): Coroutine {
    const now = formatTime(this.process.site.clock);
    const condition = {
      type: 'NetworkUnavailable',
      status: 'False',
      reason: 'CalicoIsUp',
      message: 'Calico is running on this node',
      lastTransitionTime: now,
      lastHeartbeatTime: now,
    };
    yield* this.loop.call({
      method: 'PATCH',
      path: objectPath(resources.Node, this.name, 'status'),
      body: {
        metadata: { annotations: { [nodeAddressKey]: this.address } },
        status: { conditions: [condition] },
      },
      because: ['publish node address'],
    });
  }

  /** Annotates each new Pod with its address, so that policies apply before its containers start. */
  private *publishEndpoints(): Coroutine {
    const { files } = this.process.machine;
    for (const sandbox of files.list(endpointsDirectory) ?? []) {
      const file = `${endpointsDirectory}/${sandbox}`;
      const [key = '', ip] = (files.read(file) ?? '').split(' ');
      const annotations = { [podAddressKey]: `${ip}/32`, [`${podAddressKey}s`]: `${ip}/32` };
      const path = objectPath(resources.Pod, key, 'status');
      const body = { metadata: { annotations } };
      yield* this.loop.call(
        { method: 'PATCH', path, body, because: ['publish Pod address'] },
        [404],
      );
      if (this.loop.hasFailed) return;
      files.remove(file);
    }
  }

  /** Hands the node's blocks to the CNI plugin, and claims another when they are full. */
  private *syncBlocks(): Coroutine {
    const { files } = this.process.machine;
    const pools = this.pools().filter(({ spec }) => spec?.disabled !== true);
    const own = this.blocks()
      .filter((block) => nodeOf(block) === this.name)
      .flatMap((block) => rangeOf(block) ?? [])
      .filter((range) => pools.some((pool) => isWithin(range, rangeOf(pool))));
    const text = own.map(cidrText).join('\n');
    if (files.read(blocksFile) !== text) files.write(blocksFile, text);
    const capacity = own.reduce((sum, { prefix }) => sum + 2 ** (32 - prefix), 0);
    const pods = this.pods().filter(
      ({ spec }) => spec.nodeName === this.name && spec.hostNetwork !== true,
    );
    if (capacity > pods.length) return;
    const [free] = pools.flatMap(
      (pool) => findFreeBlock(pool, this.name, this.takenRanges()) ?? [],
    );
    if (free !== undefined) yield* claimBlock(this.loop, free, this.name);
  }

  /** Returns the claimed blocks, and the ranges of the machines and of another plugin's Pods. */
  private takenRanges(): Cidr[] {
    const machines = this.stack.fabric.machines.map(({ ip }) => `${ip}/24`);
    const pods = this.pods().map(({ status }) => status?.podIP ?? '');
    return [
      ...this.blocks().flatMap((block) => rangeOf(block) ?? []),
      ...[...machines, ...pods].flatMap((text) => parseCidr(text) ?? []),
    ];
  }
}

const tunnelModeOf = (text = ''): string =>
  /^always$/i.test(text) ? 'Always' : /^cross-?subnet$/i.test(text) ? 'CrossSubnet' : 'Never';

/** Returns a Pod with the address of its annotation, until the kubelet reports one. */
function withPublishedAddress(pod: Pod): Pod {
  const podIP = pod.metadata.annotations?.[podAddressKey]?.split('/')[0];
  return pod.status?.podIP || !podIP ? pod : { ...pod, status: { ...pod.status, podIP } };
}
