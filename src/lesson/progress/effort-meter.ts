/**
 * Measures what a step cost: actions that changed something, simulated time, and how long a
 * workload or node was not ready.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { isLearnerUser } from '../../lib/learner-user.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { recordOf } from '../../trace/records.ts';
import type { StepCost } from '../lesson.ts';
import { changeOf, CommandHistory } from '../../trace/command-history.ts';
import { EarlierActionCount } from '../goals/earlier-command-rules.ts';
import { startedWith } from '../../lib/corrections.ts';

export class EffortMeter {
  /** The number of actions that changed the cluster or a machine, including the running command. */
  private actions = 0;
  private readonly earlier: EarlierActionCount | undefined;
  private readonly touched = new Set<string>();
  private firstAt: Ms | undefined;
  private readonly commands = new CommandHistory();
  private readonly counted = new Set<number>();
  private readonly unready = new Set<string>();
  private unreadySince: Ms;
  private unreadyMs = 0;

  constructor(begunAt: Ms, cluster: ClusterState) {
    this.unreadySince = begunAt;
    if (!startedWith(cluster, 'commandEffects')) this.earlier = new EarlierActionCount();
    for (const kind of Object.keys(readiness)) {
      for (const object of cluster.of(kind).values()) this.updateReadiness(object, false);
    }
  }

  /** The number of actions that `history.max` limits. */
  get judgedActions(): number {
    return this.earlier?.actions ?? this.actions;
  }

  handleEntry(entry: TraceEntry): void {
    const { at } = entry;
    this.earlier?.handleEntry(entry);
    this.commands.handleEntry(entry);
    const change = changeOf(entry);
    if (change?.scope === 'system' && !this.counted.has(change.command)) {
      this.counted.add(change.command);
      this.count(this.commands.get(change.command)?.at ?? at);
    }
    const record = recordOf(entry);
    if (record?.type === 'fault' && !record.by?.command) this.count(at);
    if (record?.type !== 'write') return;
    this.advanceTo(at);
    this.updateReadiness(record.object, record.verb === 'delete');
    if (change === undefined && !isLearnerUser(record.user)) return;
    this.touched.add(record.object.metadata.uid);
    // A real kubectl or a dashboard writes without a typed command.
    if (change === undefined) this.count(at);
  }

  /** Returns the cost up to `now`. */
  costAt(now: Ms): StepCost {
    const unready = this.unreadyMs + (this.unready.size > 0 ? now - this.unreadySince : 0);
    return {
      actions: this.actions,
      objects: this.touched.size,
      seconds: seconds(now - (this.firstAt ?? now)),
      unreadySeconds: seconds(unready),
    };
  }

  private count(at: Ms): void {
    this.actions += 1;
    this.firstAt ??= at;
  }

  private advanceTo(now: Ms): void {
    if (this.unready.size > 0) this.unreadyMs += now - this.unreadySince;
    this.unreadySince = now;
  }

  private updateReadiness(object: ApiObject, isGone: boolean): void {
    const isReady = readiness[object.kind];
    if (isReady === undefined) return;
    if (isGone || isReady(object as unknown as Workload)) this.unready.delete(object.metadata.uid);
    else this.unready.add(object.metadata.uid);
  }
}

const seconds = (ms: Ms): number => Math.round(ms / 100) / 10;

/** The fields of workloads and nodes that decide readiness. */
interface Workload {
  readonly metadata: ApiObject['metadata'];
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly phase?: string;
    readonly readyReplicas?: number;
    readonly numberReady?: number;
    readonly desiredNumberScheduled?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

const hasReplicas = ({ spec, status }: Workload): boolean =>
  (status?.readyReplicas ?? 0) >= (spec?.replicas ?? 1);
const isReady = ({ status }: Workload): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;

/** Readiness checks by kind. A Pod with an owner counts only through that owner. */
const readiness: Readonly<Record<string, ((object: Workload) => boolean) | undefined>> = {
  Deployment: hasReplicas,
  StatefulSet: hasReplicas,
  DaemonSet: ({ status }) => (status?.numberReady ?? 0) >= (status?.desiredNumberScheduled ?? 0),
  Node: isReady,
  Pod: (pod) =>
    (pod.metadata.ownerReferences ?? []).length > 0 ||
    pod.status?.phase === 'Succeeded' ||
    isReady(pod),
};
