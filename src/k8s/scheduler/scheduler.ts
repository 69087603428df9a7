/**
 * The scheduling loop: updates the cache and the queue from informers, chooses nodes, binds Pods
 * and reports failures. Upstream: pkg/scheduler/schedule_one.go, eventhandlers.go.
 */
import { isPodFinished, observedGenerationOf } from '../../api/kinds/pod/queries.ts';
import { keyOf } from '../../api/object.ts';
import type { Json } from '../../lib/json.ts';
import type { Node, Pod, PodCondition } from '../../api/types.gen.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { HoldableQueue } from '../../kernel/index.ts';
import { schedulerComponent } from '../../lib/holds.ts';
import type { Process } from '../../host/index.ts';
import {
  type ApiClient,
  CacheView,
  EventRecorder,
  InformerFactory,
  type Reason,
  conditionPatch,
  isOk,
  objectPath,
  resources,
  type EventDraft,
  releaseOf,
} from '../client/index.ts';
import { toWriteFailure } from '../client/controller.ts';
import { SchedulerCache } from './cache.ts';
import { decisionTable } from './decision-table.ts';
import { fitError } from './fit-error.ts';
import { type NodeInfo, podInfo } from './node-info.ts';
import { defaultSchedulerName, type Profiles } from './plugin.ts';
import type { CycleEffect } from './pod-chart.ts';
import { areVolumesUsable, findVolumeMatches } from './plugins/volume-binding.ts';
import {
  type PreemptionCandidate,
  preempt,
  preemptionReason,
  type PreemptionResult,
} from './preemption.ts';
import {
  applyRecordedChoice,
  findNodesThatFitPod,
  prioritizeNodes,
  type SchedulingDecision,
} from './schedule.ts';
import { type QueuedPodInfo, SchedulingQueue } from './scheduling-queue.ts';
import { VolumeBinder } from './volume-binder.ts';

/** The scheduler's Events. Upstream: pkg/scheduler/schedule_one.go, preemption.go. */
const schedulerEvents = {
  scheduled: ({ metadata: { namespace, name } }: Pod, node: string): EventDraft => ({
    type: 'Normal',
    reason: 'Scheduled',
    action: 'Binding',
    message: `Successfully assigned ${namespace}/${name} to ${node}`,
  }),
  failed: (message: string): EventDraft => ({
    type: 'Warning',
    reason: 'FailedScheduling',
    action: 'Scheduling',
    message,
  }),
  preempted: (by: Pod, node: string): EventDraft => ({
    type: 'Normal',
    reason: 'Preempted',
    action: 'Preempting',
    message: `Preempted by pod ${by.metadata.uid} on node ${node}`,
  }),
};

/**
 * The duration of a scheduling cycle on a real machine. It also bounds the work per kernel event.
 */
const cycleMs = 0.25;

export class Scheduler {
  readonly cache = new SchedulerCache();
  readonly queue: SchedulingQueue;
  private readonly process: Process;
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private readonly view: CacheView;
  /** One recorder for each profile, by its scheduler name. */
  private readonly recorders = new Map<string, EventRecorder>();
  private readonly volumes: VolumeBinder;
  private readonly address: number;
  /** The decision of each Pod that is in a scheduling or binding cycle. */
  private readonly decisions = new Map<QueuedPodInfo, SchedulingDecision>();
  /** Its name in a hold. A second scheduler has that of its first profile. */
  private readonly holdName: string;
  private isLeading = false;
  private isArmed = false;
  private nextStart = 0;

  constructor(client: ApiClient, profiles?: Profiles) {
    this.cache.profiles = profiles;
    this.client = client;
    this.process = client.process;
    const { site, machine } = this.process;
    this.address = site.register(this);
    this.process.onExit(() => site.unregister(this.address));
    this.informers = new InformerFactory(client.with({ qps: 50, burst: 100 }));
    this.view = new CacheView(this.informers, () => site.clock, releaseOf(client.process));
    const events = client.with({});
    for (const component of profiles?.keys() ?? [defaultSchedulerName])
      this.recorders.set(
        component,
        new EventRecorder(events, { component, instance: machine.name }),
      );
    const [firstName = ''] = this.recorders.keys();
    this.holdName = this.recorders.has(defaultSchedulerName) ? schedulerComponent : firstName;
    this.queue = new SchedulingQueue(site, {
      wake: () => this.scheduleCycle(),
      dropped: () => site.holds.noteChange(this.holdName),
      perform: (effect, pod) => this.perform(effect, pod),
    });
    this.process.onExit(() => this.queue.stop());
    this.volumes = new VolumeBinder(client, this.informers);
    this.addEventHandlers();
    this.informers.start();
  }

  /** Starts scheduling, once this replica is the leader. */
  run(): void {
    this.isLeading = true;
    const { holds } = this.process.site;
    const holdable: HoldableQueue = {
      contents: () => this.queue.contents(),
      takeOne: () => (this.informers.hasSynced ? this.queue.scheduleNext() : undefined),
      release: () => this.scheduleCycle(),
    };
    holds.attach(this.holdName, holdable);
    this.process.onExit(() => holds.detach(this.holdName, holdable));
    this.informers.whenSynced(() => this.scheduleCycle());
  }

  /** Called by the kernel only: one scheduling cycle. */
  receive(): void {
    this.isArmed = false;
    if (!this.isLeading || !this.informers.hasSynced) return;
    if (!this.process.site.holds.has(this.holdName)) this.queue.scheduleNext();
    this.scheduleCycle();
  }

  private scheduleCycle(): void {
    const { holds } = this.process.site;
    if (holds.has(this.holdName)) return holds.noteChange(this.holdName);
    if (this.isArmed || !this.isLeading || !this.queue.hasActivePods) return;
    this.isArmed = true;
    this.process.site.after(cycleMs, this.address, {});
  }

  private addEventHandlers(): void {
    const read = ['Service', 'ReplicaSet', 'Namespace', 'PodDisruptionBudget'] as const;
    for (const kind of read) this.informers.of(kind);
    const changed = () => this.queue.onClusterChange('volume changed');
    for (const kind of ['PersistentVolume', 'PersistentVolumeClaim', 'StorageClass'] as const) {
      this.informers.of(kind).on({ added: changed, updated: changed });
    }
    this.informers.of('Node').on({
      added: (node) => {
        this.cache.putNode(node);
        this.queue.onClusterChange('node added');
      },
      updated: (node, old) => {
        this.cache.putNode(node);
        if (affectsScheduling(node, old)) this.queue.onClusterChange('node updated');
      },
      deleted: ({ metadata }) => this.cache.removeNode(metadata.name),
    });
    this.informers.of('Pod').on({
      added: (pod) => this.onPodUpdate(pod, undefined),
      updated: (pod, old) => this.onPodUpdate(pod, old),
      deleted: (pod) => this.onPodDelete(pod),
    });
  }

  private onPodUpdate(pod: Pod, old: Pod | undefined): void {
    if (isPodFinished(pod)) return this.onPodDelete(pod);
    const { nodeName } = pod.spec;
    if (nodeName) {
      this.cache.addPod(pod, nodeName);
      if (old === undefined || !old.spec.nodeName) {
        this.forget(keyOf(pod));
        this.queue.onClusterChange('pod added');
      } else if (pod.metadata.labels !== old.metadata.labels)
        this.queue.onClusterChange('pod added');
      return;
    }
    if (!this.isSchedulableHere(pod)) return;
    if (pod.metadata.deletionTimestamp !== undefined) return this.forget(keyOf(pod));
    const { nominatedNodeName } = pod.status ?? {};
    if (nominatedNodeName !== old?.status?.nominatedNodeName) {
      this.cache.nominations.set(pod, nominatedNodeName);
    }
    if (old === undefined || !this.isSchedulableHere(old)) this.queue.add(pod);
    else this.queue.update(pod, old);
  }

  private isSchedulableHere(pod: Pod): boolean {
    return this.recorders.has(schedulerNameOf(pod)) && !pod.spec.schedulingGates?.length;
  }

  private forget(key: string): void {
    this.queue.remove(key);
    this.cache.nominations.delete(key);
  }

  private onPodDelete(pod: Pod): void {
    const key = keyOf(pod);
    this.forget(key);
    this.cache.removePod(key);
    if (pod.spec.nodeName) this.queue.onClusterChange('pod deleted');
  }

  /** Executes a step of the scheduling or binding cycle, as the Pod's statechart asks. */
  private perform(effect: CycleEffect, queued: QueuedPodInfo): void {
    if (effect === 'filter') return this.filter(queued);
    const decision = this.decisions.get(queued) as SchedulingDecision;
    if (effect === 'score') return this.score(queued, decision);
    if (effect === 'bind') return this.bind(queued, decision);
    this.decisions.delete(queued);
    if (effect === 'preempt') return this.handleSchedulingFailure(queued, decision);
    const { pod } = queued.info;
    if (effect === 'unassume') return this.unassume(queued);
    const event = schedulerEvents.scheduled(pod, decision.node?.name ?? '');
    this.recorders.get(schedulerNameOf(pod))?.record(pod, event);
  }

  private filter(queued: QueuedPodInfo): void {
    const { snapshot } = this.cache;
    const decision = findNodesThatFitPod(queued.info, snapshot, this.view, this.nextStart);
    const count = snapshot.nodes.length;
    if (count > 0) this.nextStart = (this.nextStart + decision.evaluated) % count;
    this.decisions.set(queued, decision);
    const feasible = decision.nodes.length;
    queued.chart.send({
      type: 'filtered',
      feasible,
      detail: `${feasible}/${count} nodes are available`,
    });
  }

  private score(queued: QueuedPodInfo, filtered: SchedulingDecision): void {
    const { info } = queued;
    const { site } = this.process;
    const random = site.randomFor('scheduler tie', info.key);
    const drawn = prioritizeNodes(info, this.cache.snapshot, this.view, filtered, (n) =>
      random.below(n),
    );
    const decision = applyRecordedChoice(drawn, info.key, site.choices);
    this.decisions.set(queued, decision);
    queued.chart.send({ type: 'scored', detail: decision.node?.name ?? '' });
  }

  private traceDecision({ info }: QueuedPodInfo, decision: SchedulingDecision): void {
    this.process.site.trace({
      type: 'decision',
      pod: info.key,
      node: decision.node?.name ?? '',
      table: decisionTable(decision, info, this.cache.snapshot, this.view),
    });
  }

  private bind(queued: QueuedPodInfo, decision: SchedulingDecision): void {
    this.traceDecision(queued, decision);
    const { pod, key } = queued.info;
    const node = decision.node as NodeInfo;
    this.cache.addPod(pod, node.name);
    this.cache.nominations.delete(key);
    const matches = findVolumeMatches(pod, node.node, this.view);
    if (matches.length === 0) return this.sendBinding(queued, pod, node);
    this.volumes.bind(matches, pod.metadata.name, node.name, (isBound) => {
      if (isBound && areVolumesUsable(matches, node.node, this.view))
        return this.sendBinding(queued, pod, node);
      this.bindFailed(queued, 'VolumeBinding');
    });
  }

  private sendBinding(queued: QueuedPodInfo, pod: Pod, node: NodeInfo): void {
    const body = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: {
        name: pod.metadata.name,
        namespace: pod.metadata.namespace ?? '',
        uid: pod.metadata.uid,
      },
      target: { kind: 'Node', name: node.name },
    };
    const path = objectPath(resources.Pod, queued.info.key, 'binding');
    const because: Reason = ['{} is the best node for {}', node.name, pod.metadata.name];
    this.client.request({ method: 'POST', path, body, because }, (response) => {
      if (isOk(response)) queued.chart.send({ type: 'bindSucceeded', detail: node.name });
      else this.bindFailed(queued, toWriteFailure(response.status, response.body ?? '').message);
    });
  }

  private bindFailed({ chart, info }: QueuedPodInfo, detail: string): void {
    const now = this.informers.of('Pod').store.get(info.key);
    const isPending = now !== undefined && !now.spec.nodeName && this.isSchedulableHere(now);
    chart.send({ type: 'bindFailed', isPending, detail });
  }

  /** Removes an assumed Pod from the cache after its binding failed. */
  private unassume(queued: QueuedPodInfo): void {
    const { key } = queued.info;
    const now = this.informers.of('Pod').store.get(key);
    if (now?.spec.nodeName) return;
    this.cache.removePod(key);
    this.queue.onClusterChange('pod deleted');
    if (now !== undefined) queued.info = podInfo(now);
  }

  private handleSchedulingFailure(queued: QueuedPodInfo, decision: SchedulingDecision): void {
    this.traceDecision(queued, decision);
    const { rejected } = decision;
    const { info } = queued;
    const { snapshot } = this.cache;
    const result =
      snapshot.nodes.length === 0 ? undefined : preempt(info, snapshot, rejected, this.view);
    const message = fitError(
      snapshot.nodes.length,
      rejected,
      result?.eviction === undefined ? result?.message : undefined,
      this.view.release,
    );
    const { pod } = info;
    const nominated = nominationOf(pod, result);
    if (result?.eviction !== undefined) this.evict(pod, result.eviction);
    const rejectedBy = [...new Set(rejected.map(({ plugin }) => plugin))];
    const detail = nominated ? `nominatedNodeName: ${nominated}` : message;
    queued.chart.send({ type: 'attemptFailed', rejectedBy, detail });
    this.queue.reportRetry(queued, 'failed', message);
    if (nominated !== undefined) this.cache.nominations.set(pod, nominated ?? '');
    this.recorders.get(schedulerNameOf(pod))?.record(pod, schedulerEvents.failed(message));
    this.patchCondition(pod, message, nominated);
  }

  /** @param nominated `null` clears the nomination; undefined leaves it unchanged. */
  private patchCondition(pod: Pod, message: string, nominated: string | null | undefined): void {
    const current = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
    const isSame =
      current?.status === 'False' &&
      current.reason === 'Unschedulable' &&
      current.message === message;
    if (isSame && nominated === undefined) return;
    const now = formatTime(this.process.site.clock);
    const lastTransitionTime =
      current?.status === 'False' ? (current.lastTransitionTime ?? now) : now;
    const condition = {
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message,
      lastProbeTime: null,
      lastTransitionTime,
      ...observedGenerationOf(pod, this.view.release),
    } as unknown as PodCondition;
    const status = {
      ...conditionPatch(pod, condition),
      ...(nominated === undefined ? {} : { nominatedNodeName: nominated }),
    };
    this.patchStatus(pod, status, ['no node will do for {}', pod.metadata.name], () => undefined);
  }

  private patchStatus(
    pod: Pod,
    status: Record<string, Json>,
    because: Reason,
    done: () => void,
  ): void {
    this.client.request(
      {
        method: 'PATCH',
        path: objectPath(resources.Pod, keyOf(pod), 'status'),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { status },
        because,
      },
      done,
    );
  }

  private evict(preemptor: Pod, { node, victims }: PreemptionCandidate): void {
    const because: Reason = [
      '{} has a higher priority and needs {}',
      preemptor.metadata.name,
      node.name,
    ];
    for (const { pod, key } of victims) {
      if (pod.metadata.deletionTimestamp !== undefined) continue;
      const path = objectPath(resources.Pod, key);
      const status = conditionPatch(pod, {
        type: 'DisruptionTarget',
        status: 'True',
        reason: preemptionReason,
        message: `${schedulerNameOf(preemptor)}: preempting to accommodate a higher priority pod`,
        lastTransitionTime: formatTime(this.process.site.clock),
      });
      this.patchStatus(pod, status, because, () =>
        this.client.request({ method: 'DELETE', path, because }, (response) => {
          if (isOk(response))
            this.recorders
              .get(schedulerNameOf(preemptor))
              ?.record(pod, schedulerEvents.preempted(preemptor, node.name));
        }),
      );
    }
    // Clear the nominations of lower-priority Pods on this node.
    for (const { pod, priority } of this.cache.nominations.on(node.name)) {
      if (priority >= (preemptor.spec.priority ?? 0)) continue;
      this.patchStatus(pod, { nominatedNodeName: null }, because, () => undefined);
    }
  }
}

/** Returns the Pod's new nominated node: `null` to clear it, undefined to leave it unchanged. */
function nominationOf(
  { status }: Pod,
  result: PreemptionResult | undefined,
): string | null | undefined {
  if (result?.eviction !== undefined) return result.eviction.node.name;
  const isLost = result !== undefined && !result.isBarred && !!status?.nominatedNodeName;
  return isLost ? null : undefined;
}

const schedulerNameOf = ({ spec }: Pod): string => spec.schedulerName ?? defaultSchedulerName;

/** Whether a Node update affects scheduling, unlike the kubelet's periodic status reports. */
function affectsScheduling(node: Node, old: Node): boolean {
  if (node.metadata.labels !== old.metadata.labels || node.spec !== old.spec) {
    if (
      JSON.stringify([node.metadata.labels, node.spec]) !==
      JSON.stringify([old.metadata.labels, old.spec])
    )
      return true;
  }
  return JSON.stringify(node.status?.allocatable) !== JSON.stringify(old.status?.allocatable);
}
