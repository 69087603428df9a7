/**
 * Measures what a step cost: actions that changed something, simulated time, and how long a
 * workload or node was not ready.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { isLearnerUser } from '../../lib/learner-user.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { InputRecord, WriteRecord } from '../../trace/records.ts';
import { isReadOnlyCommand } from '../goals/read-only-commands.ts';
import type { StepCost } from '../lesson.ts';

/** Matches commands that act on another machine or inside a container. */
const remoteCommand =
  /\b(ssh|exec|attach|debug|ipmitool|cell (restart|power)|minikube (start|stop|delete))\b/;
/** Matches commands whose count is inexact: an edit over ssh is not traced, and ipmitool also counts as a fault. */
const inexactCommand = /\b(ssh|scp|exec|attach|debug|kubectl cp|git push|ipmitool)\b/;
/** The types of trace records that count as a change made by such a command. */
const remoteChangeTypes: ReadonlySet<string> = new Set([
  'power',
  'cable',
  'unit',
  'daemon',
  'container',
  'inventory',
]);

interface RunningCommand {
  readonly at: Ms;
  readonly terminal: string;
  readonly isInside: boolean;
  readonly onlyReads: boolean;
  isCounted: boolean;
}

export class EffortMeter {
  /** The number of actions that changed something, including the running command. */
  actions = 0;
  private isEstimate = false;
  private readonly touched = new Set<string>();
  private firstAt: Ms | undefined;
  /** The running command of each terminal, oldest first. */
  private commands: RunningCommand[] = [];
  private readonly unready = new Set<string>();
  private unreadySince: Ms;
  private unreadyMs = 0;

  constructor(begunAt: Ms, cluster: ClusterState) {
    this.unreadySince = begunAt;
    for (const kind of Object.keys(readiness)) {
      for (const object of cluster.of(kind).values()) this.updateReadiness(object, false);
    }
  }

  handleEntry({ at, record }: TraceEntry): void {
    const { type } = record;
    if (type === 'write') {
      const { user, object, verb } = record as unknown as WriteRecord;
      this.advanceTo(at);
      this.updateReadiness(object, verb === 'delete');
      if (!isLearnerUser(user)) return;
      this.touched.add(object.metadata.uid);
      this.count(at);
    } else if (type === 'input') {
      const { what: line, on } = record as unknown as InputRecord;
      this.isEstimate ||= inexactCommand.test(line);
      const onlyReads = isReadOnlyCommand(line.replace(/^k /, 'kubectl '));
      this.commands.push({
        at,
        ...on,
        isInside: remoteCommand.test(line),
        onlyReads,
        isCounted: false,
      });
    } else if (type === 'prompt') {
      if (record['isAtPrompt'] === true)
        this.commands = this.commands.filter(({ terminal }) => terminal !== record['terminal']);
    } else if (type === 'fault') {
      this.actions += 1;
      this.firstAt ??= at;
    } else if (remoteChangeTypes.has(type) && this.running?.isInside === true) this.count(at);
  }

  /** Returns the cost up to `now`. */
  costAt(now: Ms): StepCost {
    const unready = this.unreadyMs + (this.unready.size > 0 ? now - this.unreadySince : 0);
    return {
      actions: this.actions,
      ...(this.isEstimate && { isEstimate: true }),
      objects: this.touched.size,
      seconds: seconds(now - (this.firstAt ?? now)),
      unreadySeconds: seconds(unready),
    };
  }

  /** The command that a change is attributed to: the newest one that does more than watch. */
  private get running(): RunningCommand | undefined {
    return this.commands.findLast(({ onlyReads }) => !onlyReads) ?? this.commands.at(-1);
  }

  /** Counts an action. A command counts once, however much it changes. */
  private count(at: Ms): void {
    const { running } = this;
    if (running?.isCounted === true) return;
    if (running !== undefined) running.isCounted = true;
    this.actions += 1;
    this.firstAt ??= running?.at ?? at;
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
