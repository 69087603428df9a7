/**
 * The program that acts for all hollow nodes of `fleet-N`, as kwok does. It uses only the API and
 * the network, so the control plane treats its Nodes like any others.
 *
 * Simplified (Nodes): In `fleet-N`, all workers but two are hollow nodes: Node objects for which one
 * program on the machine `hollow-nodes` reports. They have that machine's IP address, and use one
 * administrator's credential. flannel, kube-proxy and CoreDNS run only on real nodes.
 */
import { keyOf } from '../../api/object.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import {
  explainRefusedFault,
  type Fleet,
  hollowNodesOf,
  isHollowTarget,
} from '../../host/fleet/fleet.ts';
import type { HollowPower, OtherFault } from '../../host/fleet/hollow-power.ts';
import type { Daemon, Process } from '../../host/index.ts';
import type { Unit } from '../../host/systemd/index.ts';
import {
  ApiClient,
  clientFromFlags,
  commandFailed,
  EventRecorder,
  InformerFactory,
  isOk,
  parseFlags,
} from '../../k8s/client/index.ts';
import { type DaemonTimerEvent, DaemonTimers } from '../../k8s/kubelet/daemon-timers.ts';
import { events } from '../../k8s/kubelet/events.ts';
import type { HollowContext } from './context.ts';
import { HollowNode } from './hollow-node.ts';
import { HollowPod } from './hollow-pod.ts';
import { serveKubeletPort } from './server.ts';

export const hollowKubeconfig = '/etc/kubernetes/hollow-nodes.conf';

/** The time between the starts of two nodes, in ms. */
const staggerMs = 0.5;

/** Returns the systemd unit of the program. */
export const hollowNodesUnit = (fleet: Fleet, power: HollowPower): Unit => ({
  name: 'hollow-nodes',
  description: 'the hollow nodes of the cluster',
  program: { name: 'hollow-nodes', start: (process) => start(process, fleet, power) },
  args: ['/usr/local/bin/hollow-nodes', `--kubeconfig=${hollowKubeconfig}`],
  restart: 'always',
  restartSec: 10,
  isEnabled: true,
});

function start(process: Process, fleet: Fleet, power: HollowPower): Daemon {
  const client = clientFromFlags(process, parseFlags(process.args), { timeoutMs: 10_000 });
  if (!(client instanceof ApiClient)) return commandFailed(process, client.problem);
  const informers = new InformerFactory(client);
  return new HollowNodes({
    process,
    fleet,
    power,
    client,
    timers: new DaemonTimers(process),
    recorder: new EventRecorder(client, { component: 'hollow-nodes' }),
    nodes: informers.of('Node'),
    pods: informers.of('Pod'),
  });
}

class HollowNodes implements Daemon {
  private readonly context: HollowContext;
  private readonly nodes = new Map<string, HollowNode>();

  constructor(context: HollowContext) {
    this.context = context;
    for (const description of hollowNodesOf(context.fleet))
      this.nodes.set(description.name, new HollowNode(context, description));
    context.power.onOtherFault = (fault) => this.refuse(fault);
    serveKubeletPort(context);
    this.waitForApi();
  }

  receive(event: DaemonTimerEvent): void {
    this.context.timers.receive(event);
  }

  ended(): void {
    this.context.power.onChange = undefined;
    this.context.power.onOtherFault = undefined;
  }

  /** Records a Warning about a fault that is aimed at a hollow node, its Pod or a zone. */
  private refuse(fault: OtherFault): void {
    const { fleet, pods, nodes, recorder } = this.context;
    const pod = 'pod' in fault ? pods.store.get(`${fault.namespace}/${fault.pod}`) : undefined;
    const target = 'machine' in fault ? fault.machine : (pod?.spec.nodeName ?? '');
    if (!isHollowTarget(fleet, target)) return;
    const draft = events.warning('FaultRefused', explainRefusedFault(fleet, fault.do, target));
    const about = pod ?? nodes.store.get(target);
    if (about === undefined) recorder.recordAbout({ kind: 'Node', name: target }, draft);
    else recorder.record(about, draft);
  }

  /** Polls the API server, because an informer would back off for up to a minute. */
  private waitForApi(): void {
    const { client, timers } = this.context;
    client.request({ method: 'GET', path: '/readyz' }, (response) => {
      if (isOk(response)) this.watch();
      else timers.after(500, 'wait for the API', () => this.waitForApi());
    });
  }

  private watch(): void {
    const { nodes, pods } = this.context;
    let isStarted = false;
    const replaced = (): void => {
      if (isStarted || !nodes.hasSynced || !pods.hasSynced) return;
      isStarted = true;
      this.startNodes();
    };
    const onNode = (node: Node): void => this.nodes.get(node.metadata.name)?.onNodeChanged(node);
    const onPod = (pod: Pod): void => this.onPodChanged(pod);
    nodes.on({ added: onNode, updated: onNode, replaced });
    pods.on({ added: onPod, updated: onPod, deleted: (pod) => this.onPodDeleted(pod), replaced });
    nodes.start();
    pods.start();
  }

  private startNodes(): void {
    const { process, power } = this.context;
    process.printError(`Starting ${this.nodes.size} hollow nodes\n`);
    let delayMs = 0;
    for (const [name, node] of this.nodes) {
      if (power.isOn(name)) node.start(delayMs);
      delayMs += staggerMs;
    }
    power.onChange = (name, isOn) => {
      const node = this.nodes.get(name);
      if (isOn) node?.start(process.site.randomFor('boot time', name).between(8_000, 12_000));
      else node?.stop();
    };
  }

  private onPodChanged(pod: Pod): void {
    const node = this.nodes.get(pod.spec.nodeName ?? '');
    if (node === undefined) return;
    const known = node.pods.get(keyOf(pod));
    if (known !== undefined) return known.update(pod);
    const added = new HollowPod(this.context, node, pod);
    node.pods.set(keyOf(pod), added);
    added.resume();
  }

  private onPodDeleted(pod: Pod): void {
    const pods = this.nodes.get(pod.spec.nodeName ?? '')?.pods;
    pods?.get(keyOf(pod))?.stop();
    pods?.delete(keyOf(pod));
  }
}
