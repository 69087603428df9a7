/** Narrates what kubelets do through the container runtime: sandboxes, pulls and containers. */
import {
  isPodActive,
  isPodTerminating,
  restartPolicyOf,
  allContainersOf,
} from '../../../api/kinds/pod/queries.ts';
import type { Container, Event, Pod } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type {
  BackOffRecord,
  ContainerRecord,
  HistoryRecord,
  PullRecord,
  SandboxRecord,
} from '../../../trace/records.ts';
import { type ActivityDraft, draft, narratedMachine, narratedObjectOf } from './draft.ts';
import { type ConditionalWait, waitOn } from './waits.ts';

type RuntimeRecord = SandboxRecord | ContainerRecord | PullRecord | BackOffRecord;

interface ContainerRun {
  readonly image: string;
  failure?: { readonly probe: 'liveness' | 'startup'; readonly at: number };
}

const kubeletOf = (machine: string): string => `system:node:${machine}`;

export class RuntimeActivities {
  private readonly cluster: ClusterState;
  private readonly isSystemObject: (namespace: string, uid: string) => boolean;
  /** Uids of the Pods whose pause process has died. */
  private readonly deadSandboxes = new Set<string>();
  /** Containers that were asked to stop, so their exit is expected. */
  private readonly stopping = new Set<string>();
  /** The end of each back-off, by Pod and container name. Kubelets report it more than once. */
  private readonly waits = new Map<string, number>();
  /** The image of each container's latest run, and its last failed probe, by Pod uid and name. */
  private readonly runs = new Map<string, Map<string, ContainerRun>>();
  private killedAt = -1;
  /** A machine's programs end between this fault and the record of its power. */
  private poweredOffAt = -1;

  constructor(cluster: ClusterState, isSystemObject: (namespace: string, uid: string) => boolean) {
    this.cluster = cluster;
    this.isSystemObject = isSystemObject;
  }

  activityOf(at: number, record: RuntimeRecord): ActivityDraft | undefined {
    if (this.cluster.hardware.get(record.machine)?.isOn === false) return undefined;
    if (at === this.poweredOffAt) return undefined;
    if (record.type === 'pull') return pullActivity(at, record, this.pullerOn(record.machine));
    const [namespace = ''] = record.pod.split('/');
    const pod = this.cluster.objects.get(record.uid) as Pod | undefined;
    if (pod === undefined || this.isSystemObject(namespace, record.uid)) return undefined;
    if (isPodTerminating(pod)) return undefined;
    if (record.type === 'back-off') return this.backOffActivity(at, record, pod);
    // A kubelet uses its Node's name, which may differ from the machine's.
    const named = { ...record, machine: pod.spec?.nodeName ?? record.machine };
    if (named.type === 'sandbox') return sandboxActivity(at, named, pod);
    return this.containerActivity(at, named, pod);
  }

  remember(at: number, record: HistoryRecord): void {
    if (record.type === 'fault' && record.what.startsWith('kill ')) this.killedAt = at;
    else if (record.type === 'fault' && record.what.startsWith('power off '))
      this.poweredOffAt = at;
    else if (record.type === 'sandbox') {
      if (record.state === 'notReady') this.deadSandboxes.add(record.uid);
      else if (/^(ready|removed)$/.test(record.state)) this.deadSandboxes.delete(record.uid);
    } else if (record.type === 'container') {
      if (record.state === 'stopping') this.stopping.add(nameOf(record));
      else if (record.state === 'exited') this.stopping.delete(nameOf(record));
      else if (record.state === 'running') {
        const runs = this.runs.get(record.uid) ?? new Map<string, ContainerRun>();
        this.runs.set(record.uid, runs.set(record.name, { image: record.image }));
      }
    } else if (record.type === 'write') {
      if (record.verb === 'delete') this.runs.delete(record.object.metadata.uid);
      else if (record.object.kind === 'Event') this.rememberProbe(at, record.object as Event);
    } else if (record.type === 'back-off') {
      this.waits.set(`${record.uid}/${record.name}`, Math.floor(record.dueAt / 1000));
    }
  }

  private rememberProbe(at: number, { message = '', involvedObject }: Event): void {
    const probe = /^(Liveness|Startup) probe failed/.exec(message)?.[1];
    if (probe === undefined) return;
    const { uid = '', fieldPath = '' } = involvedObject;
    const run = this.runs.get(uid)?.get(fieldPath.replace(/.*\{|\}/g, ''));
    if (run) run.failure = { probe: probe === 'Liveness' ? 'liveness' : 'startup', at };
  }

  /** Returns why a kubelet stops a container, or '' if the trace does not show it. */
  private whyStopped(
    at: number,
    { uid, name, image }: ContainerRecord,
    spec: Container | undefined,
  ): string {
    if (this.deadSandboxes.has(uid)) return 'pause';
    if (spec !== undefined && spec.image !== image) return 'image';
    const failure = this.runs.get(uid)?.get(name)?.failure;
    if (failure === undefined) return '';
    // The event of the deciding failure is written after the container is asked to stop.
    const { periodSeconds = 10, timeoutSeconds = 1 } = spec?.[`${failure.probe}Probe`] ?? {};
    return at - failure.at <= (periodSeconds + timeoutSeconds) * 1000 ? failure.probe : '';
  }

  /** Returns the user that pulls images. On a machine without a Node, kubeadm or crictl asked. */
  private pullerOn(machine: string): string {
    const nodes = [...this.cluster.objects.values()].filter(({ kind }) => kind === 'Node');
    return nodes.some(({ metadata }) => metadata.name === machine)
      ? kubeletOf(machine)
      : 'containerd';
  }

  private containerActivity(
    at: number,
    record: ContainerRecord,
    pod: Pod,
  ): ActivityDraft | undefined {
    const { machine, name, state, attempt, exitCode = 0, reason = '' } = record;
    const containers = allContainersOf(pod.spec);
    const container = containers.find((each) => each.name === name);
    const own = container === undefined ? '' : restartPolicyOf(container, pod.spec!);
    const policy =
      own === 'Never' && containers.some((each) => each.restartPolicyRules) ? 'rule' : own;
    const options = { things: [narratedObjectOf(pod)] };
    const facts = { container: name, attempt, policy };
    const by = kubeletOf(machine);
    if (state === 'running') {
      const { image } = this.runs.get(record.uid)?.get(name) ?? record;
      const why = image === record.image ? '' : 'image';
      // First starts in Pods with one container share a sentence, which names no container.
      const about = attempt > 0 ? `${name}/${policy}/${why}` : containers.length > 1 ? name : '';
      const isOnly = Number(about === '');
      return draft(at, by, 'started', { ...options, facts: { ...facts, why, isOnly }, about });
    }
    if (state === 'stopping') {
      const why = this.whyStopped(at, record, container);
      return draft(at, by, 'halted', {
        ...options,
        facts: { ...facts, why },
        about: `${name}/${why}`,
      });
    }
    const isExpected = this.stopping.has(nameOf(record)) || this.killedAt === at;
    if (state !== 'exited' || isExpected) return undefined;
    return draft(at, '', 'ended', {
      ...options,
      facts: { ...facts, exitCode, reason },
      about: `${name}/${exitCode}/${reason}`,
    });
  }

  private backOffActivity(at: number, record: BackOffRecord, pod: Pod): ActivityDraft | undefined {
    const { machine, name, uid, delayMs, dueAt } = record;
    if (this.waits.get(`${uid}/${name}`) === Math.floor(dueAt / 1000)) return undefined;
    const facts = { container: name, seconds: Math.round(delayMs / 1000) };
    const imageIn = ({ spec }: Pod): string | undefined =>
      allContainersOf(spec).find((each) => each.name === name)?.image;
    const holds: ConditionalWait['holds'] = (next) => {
      if (next.type === 'container')
        return next.uid !== uid || next.name !== name || next.state !== 'running';
      // A kubelet keeps its back-offs in memory.
      if (next.type === 'daemon') return next.machine !== machine || next.name !== 'kubelet';
      if (next.type !== 'write' || next.object.metadata.uid !== uid) return true;
      const current = next.object as Pod;
      return next.verb !== 'delete' && isPodActive(current) && imageIn(current) === imageIn(pod);
    };
    return draft(at, kubeletOf(pod.spec?.nodeName ?? machine), 'backing-off', {
      things: [narratedObjectOf(pod)],
      facts,
      wait: waitOn(machine, dueAt, holds),
      about: `${name}/${facts.seconds}`,
    });
  }
}

const nameOf = ({ uid, name, attempt }: ContainerRecord): string => `${uid}/${name}/${attempt}`;

function sandboxActivity(at: number, record: SandboxRecord, pod: Pod): ActivityDraft | undefined {
  const { machine, state, attempt, ip } = record;
  if (state !== 'ready') return undefined;
  const facts = { address: ip, attempt, isHost: Number(pod.spec?.hostNetwork === true) };
  const about = `${attempt > 0}/${facts.isHost}`;
  return draft(at, kubeletOf(machine), 'grounded', {
    things: [narratedObjectOf(pod)],
    facts,
    about,
  });
}

function pullActivity(at: number, record: PullRecord, by: string): ActivityDraft | undefined {
  const { machine, image, state, sizeBytes, dueAt } = record;
  const options = { things: [narratedMachine(machine)], about: image };
  if (state === 'failed') {
    return draft(at, by, 'unpullable', { ...options, facts: { image } });
  }
  // A pull of a pushed image has no size until it has fetched the manifest.
  if (state === 'done' || sizeBytes === 0) return undefined;
  const facts = { image, megabytes: Math.max(1, Math.round(sizeBytes / 1e6)) };
  const holds: ConditionalWait['holds'] = (next) =>
    next.type !== 'pull' ||
    next.machine !== machine ||
    next.image !== image ||
    next.state !== 'failed';
  return draft(at, by, 'pulling', { ...options, facts, wait: waitOn(machine, dueAt, holds) });
}
