/** Narrates what kubelets do through the container runtime: sandboxes, pulls and containers. */
import {
  isPodTerminating,
  restartPolicyOf,
  allContainersOf,
} from '../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type {
  BackOffRecord,
  ContainerRecord,
  HistoryRecord,
  PullRecord,
  SandboxRecord,
} from '../../../trace/records.ts';
import { type ActivityDraft, draft, narratedMachine, narratedObjectOf } from './draft.ts';

type RuntimeRecord = SandboxRecord | ContainerRecord | PullRecord | BackOffRecord;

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
  private killedAt = -1;

  constructor(cluster: ClusterState, isSystemObject: (namespace: string, uid: string) => boolean) {
    this.cluster = cluster;
    this.isSystemObject = isSystemObject;
  }

  activityOf(at: number, record: RuntimeRecord): ActivityDraft | undefined {
    if (record.type === 'pull') return pullActivity(at, record, this.pullerOn(record.machine));
    const [namespace = ''] = record.pod.split('/');
    const pod = this.cluster.objects.get(record.uid) as Pod | undefined;
    if (pod === undefined || this.isSystemObject(namespace, record.uid)) return undefined;
    if (isPodTerminating(pod)) return undefined;
    // A kubelet uses its Node's name, which may differ from the machine's.
    const named = { ...record, machine: pod.spec?.nodeName ?? record.machine };
    if (named.type === 'sandbox') return sandboxActivity(at, named, pod);
    if (named.type === 'back-off') return this.backOffActivity(at, named, pod);
    const isOn = this.cluster.hardware.get(record.machine)?.isOn !== false;
    return isOn ? this.containerActivity(at, named, pod) : undefined;
  }

  remember(at: number, record: HistoryRecord): void {
    if (record.type === 'fault' && record.what.startsWith('kill ')) this.killedAt = at;
    else if (record.type === 'sandbox') {
      if (record.state === 'notReady') this.deadSandboxes.add(record.uid);
      else if (/^(ready|removed)$/.test(record.state)) this.deadSandboxes.delete(record.uid);
    } else if (record.type === 'container') {
      if (record.state === 'stopping') this.stopping.add(nameOf(record));
      else if (record.state === 'exited') this.stopping.delete(nameOf(record));
    } else if (record.type === 'back-off') {
      this.waits.set(`${record.uid}/${record.name}`, Math.floor(record.dueAt / 1000));
    }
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
    const { machine, name, state, attempt, exitCode = 0 } = record;
    const containers = allContainersOf(pod.spec);
    const container = containers.find((each) => each.name === name);
    const own = container === undefined ? '' : restartPolicyOf(container, pod.spec!);
    const policy =
      own === 'Never' && containers.some((each) => each.restartPolicyRules) ? 'rule' : own;
    const options = { things: [narratedObjectOf(pod)] };
    const facts = { container: name, attempt, policy };
    const by = kubeletOf(machine);
    if (state === 'running') {
      // The sentence about first starts in several Pods names no container.
      const about = attempt > 0 ? `${name}/${policy}` : '';
      return draft(at, by, 'started', { ...options, facts, about });
    }
    if (state === 'stopping') {
      const why = this.deadSandboxes.has(record.uid) ? 'pause' : '';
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
      facts: { ...facts, exitCode },
      about: `${name}/${exitCode}`,
    });
  }

  private backOffActivity(at: number, record: BackOffRecord, pod: Pod): ActivityDraft | undefined {
    const { machine, name, uid, delayMs, dueAt } = record;
    if (this.waits.get(`${uid}/${name}`) === Math.floor(dueAt / 1000)) return undefined;
    const facts = { container: name, seconds: Math.round(delayMs / 1000) };
    return draft(at, kubeletOf(machine), 'backing-off', {
      things: [narratedObjectOf(pod)],
      facts,
      dueAt,
      about: name,
    });
  }
}

const nameOf = ({ uid, name, attempt }: ContainerRecord): string => `${uid}/${name}/${attempt}`;

function sandboxActivity(at: number, record: SandboxRecord, pod: Pod): ActivityDraft | undefined {
  const { machine, state, attempt, ip } = record;
  if (state !== 'ready') return undefined;
  const facts = { address: ip, attempt };
  const about = attempt > 0 ? 'again' : '';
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
  return draft(at, by, 'pulling', { ...options, facts, dueAt });
}
