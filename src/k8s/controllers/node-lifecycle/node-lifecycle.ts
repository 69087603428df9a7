/**
 * The node lifecycle controller: checks every 5 s for node heartbeats (Lease or status). A node
 * without one for the grace period is marked Unknown and tainted, and its Pods are marked not
 * ready. The rules are those of pkg/controller/nodelifecycle/node_lifecycle_controller.go.
 */
import { keyOf } from '../../../api/object.ts';
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  type ApiWrite,
  type ControllerContext,
  ControllerRunner,
  EventRecorder,
  type Reason,
  writeToRequest,
} from '../../client/index.ts';
import { findCondition } from '../condition.ts';
import type { StartController } from '../options.ts';
import { registerTimer } from '../timer.ts';
import { nodeEvents } from './events.ts';
import { Heartbeats } from './heartbeats.ts';
import {
  nodeTaintController,
  notReadyTaint,
  readyCondition,
  swapNoExecute,
  unreachableTaint,
  writeTaints,
} from './taints.ts';
import { ZoneEvictionLimiter } from './zones.ts';

const healthTaints = [notReadyTaint, unreachableTaint];
const kubeletConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];
const stoppedPosting = {
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
};
const neverPosted = {
  status: 'Unknown',
  reason: 'NodeStatusNeverUpdated',
  message: 'Kubelet never posted node status.',
};

export const nodeLifecycle: StartController = (context, options) => {
  new ControllerRunner(context, nodeTaintController, 'node-lifecycle-controller').start();
  const monitor = new NodeMonitor(context, options.nodeMonitorGracePeriodMs);
  const setTimer = registerTimer(context.client.process, (): void => {
    setTimer(options.nodeMonitorPeriodMs, {});
    if (caches.every(({ hasSynced }) => hasSynced)) monitor.runRound();
  });
  const caches = (['Node', 'Lease', 'Pod'] as const).map((kind) => context.informers.of(kind));
  setTimer(options.nodeMonitorPeriodMs, {});
};

interface MonitoredNode {
  /** The version that was seen last. */
  node: Node;
  readonly leaseKey: string;
  readonly heartbeats: Heartbeats;
}

class NodeMonitor {
  private readonly context: ControllerContext;
  private readonly graceMs: number;
  private readonly recorder: EventRecorder;
  private readonly limiter = new ZoneEvictionLimiter();
  private readonly monitored = new Map<string, MonitoredNode>();
  /** The names of the unhealthy nodes that wait for the limiter to allow their NoExecute taint. */
  private readonly waiting = new Set<string>();

  constructor(context: ControllerContext, graceMs: number) {
    this.context = context;
    this.graceMs = graceMs;
    this.recorder = new EventRecorder(context.client, { component: 'node-controller' });
  }

  runRound(): void {
    const { store } = this.context.informers.of('Node');
    const { now } = this.context.client.process.site;
    const nodes = store.list();
    this.limiter.update(nodes);
    if (this.limiter.isAllDown) this.waiting.clear();

    const observed = nodes.map((node) => this.observe(node, now));
    if (this.monitored.size > nodes.length) {
      for (const [name, { node }] of this.monitored) if (!store.get(name)) this.forget(node);
    }
    for (const one of observed) this.react(one);

    for (const name of this.waiting) {
      const node = store.get(name) as Node;
      // This is the cached status, so the taint comes a round after the status was written.
      const status = readyCondition(node)?.status;
      if ((status !== 'False' && status !== 'Unknown') || !this.limiter.tryTaint(node, now))
        continue;
      const taint = taintFor(status);
      this.waiting.delete(name);
      this.setTaint(node, taint, ['{} is {}: Pods that do not tolerate it must go', name, taint]);
    }
  }

  private observe(node: Node, now: number): MonitoredNode {
    const { name } = node.metadata;
    let known = this.monitored.get(name);
    if (known === undefined) {
      const heartbeats = new Heartbeats(this.graceMs, now);
      this.monitored.set(name, (known = { node, leaseKey: `kube-node-lease/${name}`, heartbeats }));
      this.announce(node, 'registered');
    }
    const lease = this.context.informers.of('Lease').store.get(known.leaseKey);
    known.node = node;
    known.heartbeats.observe(readyCondition(node), lease?.spec?.renewTime, now);
    return known;
  }

  private forget(node: Node): void {
    this.monitored.delete(node.metadata.name);
    this.waiting.delete(node.metadata.name);
    this.announce(node, 'removing');
  }

  /** Makes the node's status, its taints and its Pods agree with its heartbeats. */
  private react({ node, heartbeats: { isSilent, isCutOff } }: MonitoredNode): void {
    const { name } = node.metadata;
    const { clock } = this.context.client.process.site;
    const reported = readyCondition(node)?.status;
    const status = isSilent ? 'Unknown' : reported;
    if (status === 'True') {
      this.waiting.delete(name);
      if (hasHealthTaint(node)) this.setTaint(node, undefined, ['{} is ready again', name]);
      return;
    }
    if (status !== reported) this.send(markUnknown(node, this.graceMs, formatTime(clock)));
    const taint = taintFor(status);
    if (!hasHealthTaint(node)) this.waiting.add(name);
    else if (this.limiter.isAllDown)
      this.setTaint(node, undefined, ['no node is ready, so the Pods of {} may stay', name]);
    else this.setTaint(node, taint, ['{} is now {}', name, taint]);

    if (!isCutOff) return;
    const wasReady = reported === 'True';
    if (wasReady) this.announce(node, 'notReady');
    // Services stop using Pods that are not ready.
    const pods = this.context.informers.of('Pod').store.byIndex('onNode', name);
    for (const pod of pods.filter(isPodReady)) {
      this.send(markNotReady(pod, formatTime(clock)));
      if (wasReady) this.recorder.record(pod, nodeEvents.podOnNotReady());
    }
  }

  /** Leaves the node with only this health taint, or with none. */
  private setTaint(node: Node, taint: string | undefined, because: Reason): void {
    const others = healthTaints.filter((key) => key !== taint);
    const taints = swapNoExecute(node, taint, others, this.context.client.process.site.clock);
    if (taints !== undefined) this.send(writeTaints(node, taints, because));
  }

  /** Sends a write and ignores the result: the next round retries. */
  private send(write: ApiWrite): void {
    this.context.client.request(writeToRequest(write), () => undefined);
  }

  /** Records an Event. As in a real cluster, its reference to the node has no resourceVersion. */
  private announce(
    { metadata: { name, uid } }: Node,
    event: 'registered' | 'removing' | 'notReady',
  ): void {
    this.recorder.recordAbout({ kind: 'Node', name, uid }, nodeEvents[event](name));
  }
}

const taintFor = (readyStatus: string | undefined): string =>
  readyStatus === 'False' ? notReadyTaint : unreachableTaint;

const hasHealthTaint = ({ spec }: Node): boolean =>
  spec.taints?.some(({ key, effect }) => effect === 'NoExecute' && healthTaints.includes(key)) ??
  false;

function markUnknown(node: Node, graceMs: number, lastTransitionTime: string): ApiWrite {
  const { name, creationTimestamp: lastHeartbeatTime } = node.metadata;
  const present = (node.status?.conditions ?? []).map((condition) =>
    kubeletConditions.includes(condition.type) && condition.status !== 'Unknown'
      ? { ...condition, ...stoppedPosting, lastTransitionTime }
      : condition,
  );
  const absent = kubeletConditions
    .filter((type) => findCondition(present, type) === undefined)
    .map((type) => ({ type, ...neverPosted, lastHeartbeatTime, lastTransitionTime }));
  return {
    verb: 'update',
    kind: 'Node',
    key: name,
    subresource: 'status',
    body: { ...node, status: { ...node.status, conditions: [...present, ...absent] } },
    because: ['no sign of life from {} for {} s', name, graceMs / 1000],
  };
}

/** An update, as upstream's UpdateStatus is: the controller's role allows no patch. */
const markNotReady = (pod: Pod, time: string): ApiWrite => ({
  verb: 'update',
  kind: 'Pod',
  key: keyOf(pod),
  subresource: 'status',
  body: {
    ...pod,
    status: {
      ...pod.status,
      conditions: (pod.status?.conditions ?? []).map((condition) =>
        condition.type === 'Ready'
          ? { ...condition, status: 'False', lastTransitionTime: time }
          : condition,
      ),
    },
  },
  because: ['{} is not ready, and so its Pods are not', pod.spec.nodeName as string],
});
