/** The result of *Test my application* and `kubarium try`, as data. docs/experiments.md describes it. */
import type { AssumedCall, AssumedField } from '../assumptions.ts';
import type { VisitorProblem, VisitorTarget } from '../traffic/visitors.ts';

export const experimentKinds = [
  'delete-pod',
  'rollout',
  'drain',
  'lose-node',
  'lose-zone',
  'load',
] as const;

export type ExperimentKind = (typeof experimentKinds)[number];

export interface ObjectName {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface Experiment {
  readonly kind: ExperimentKind;
  /** The name of a workload, node or zone. Empty for `load`. Two nodes that are drained together are joined by `, `. */
  readonly target: string;
}

/** The causes that a finding can have, each with the lesson that teaches it. */
export const weaknessLessons = {
  /** A Pod has no controller, so nothing replaces it. */
  'no-controller': 'one-too-many',
  'single-replica': 'drain-with-a-budget',
  /** A new Pod gets requests before its program listens. */
  'no-readiness-probe': 'rollout-without-errors',
  /** A Pod stops listening while it still gets requests. */
  'no-stop-delay': 'rollout-without-errors',
  /** A rollout stops the old Pods before a new one is ready. */
  'rollout-strategy': 'a-new-coat-of-paint',
  /** A rollout never ends, because its new Pod cannot start beside the old ones. `detail` has the cluster's message. */
  'stalled-rollout': 'a-new-coat-of-paint',
  /** A liveness probe restarts a container that is only starting, or whose dependency is down. */
  'liveness-probe': 'liveness-probe-outage',
  /** A drain evicts all replicas at once. */
  'no-budget': 'drain-with-a-budget',
  /** A disruption budget allows no eviction, so a drain never ends. */
  'blocking-budget': 'drain-with-a-budget',
  'same-node': 'survive-a-node-failure',
  'same-zone': 'survive-a-node-failure',
  /** The Pods may run only on the node or in the zone that was lost. `detail` names the field. */
  pinned: 'affinity-and-taints',
  /**
   * Data is in the container or in an emptyDir. A user declares it disposable with an emptyDir whose name has
   * `cache`, `tmp` or `scratch`, or with the Pod's annotation `cluster-autoscaler.kubernetes.io/safe-to-evict: "true"`.
   */
  'no-claim': 'persistent-volumes',
  /** Data is in a directory of one node, so it is lost or its Pod cannot move. */
  'node-storage': 'disk-follows-pod',
  /** A CPU limit slows the Pods until requests fail. `detail` is the limit. */
  'cpu-limit': 'traffic-spike',
  /** The Pods cannot answer the tripled load in time, although no CPU limit slows them. */
  overloaded: 'traffic-spike',
  /** A HorizontalPodAutoscaler cannot add Pods. `detail` has its condition's message. */
  'autoscaler-stuck': 'autoscaling',
  /** Requests failed for a reason that none of the others explains. */
  unexplained: 'logs-and-events',
} as const;

export type Weakness = keyof typeof weaknessLessons;

/** The requests that failed during one experiment because of one workload. */
export interface FailedVisits {
  readonly is: 'requests';
  readonly failed: number;
  readonly sent: number;
  /** The time for which requests kept failing, without longer pauses. */
  readonly durationMs: number;
  /** Whether requests still failed when the experiment ended. */
  readonly isLasting: boolean;
  /** The answer that the first of them got, or why it got none. */
  readonly status?: number;
  readonly problem?: VisitorProblem;
  /** The Services that it passed, from the visitor's to the one that failed. */
  readonly path: readonly string[];
}

export type Loss =
  | FailedVisits
  /** A file that the experiment had written to this directory is gone. */
  | { readonly is: 'data'; readonly container: string; readonly directory: string }
  /** The experiment's own operation, a Pod's replacement or the autoscaler got nowhere in this time. */
  | { readonly is: 'blocked'; readonly waitedMs: number };

/** Something that Kubarium cannot know, and without which a finding might not occur. */
export type Premise = { readonly image: string } & (
  | { readonly is: 'call'; readonly caller: string; readonly call: AssumedCall }
  | {
      readonly is: 'field';
      readonly field: AssumedField;
      /** As a description writes it, such as `5s`. */
      readonly value: string;
      readonly isDescribed: boolean;
    }
  /** The program keeps data in this directory that must outlive the Pod. */
  | { readonly is: 'data'; readonly directory: string }
);

/** A moment in one of the report's runs. */
export interface Moment {
  /** The number of the run. The test gives each run's inputs beside the report. */
  readonly run: number;
  readonly at: number;
}

/** A change with which the experiment has passed. */
export interface Remedy {
  /** For each changed or new object, a unified diff of its manifest, without the header. */
  readonly diffs: readonly { readonly object: ObjectName; readonly lines: readonly string[] }[];
  /** The shell commands that make the change. */
  readonly commands: readonly string[];
  /** The start of the repeated experiment, and its requests. */
  readonly passed: Moment & { readonly sent: number };
}

export interface Finding {
  /** `WEAKNESS-NAMESPACE-NAME`, which is unique in a report and safe as a file name. */
  readonly id: string;
  readonly weakness: Weakness;
  readonly workload: ObjectName;
  /** A field, object or message of the cluster. It is not translated. */
  readonly detail: string;
  readonly experiment: Experiment;
  readonly loss: Loss;
  readonly moment: Moment;
  /** The later experiments in which the same weakness caused a loss. */
  readonly alsoIn: readonly Experiment[];
  readonly premises: readonly Premise[];
  /** Absent while it is untested, if there is no usual one, and if the experiment failed with it too. */
  readonly remedy?: Remedy;
  /** Why a finished report has no remedy. */
  readonly noRemedy?: 'none-known' | 'failed';
}

/** A loss that no manifest could prevent. It is no finding. */
export interface UnavoidableLoss {
  readonly reason: /** Requests went to a dead node before the cluster noticed. */
    | 'undetected-node'
    /** The only Pod of a workload with data was away. A second replica helps only if the program replicates its data. */
    | 'one-copy-of-data'
    /** One of several Pods with their own data was away. Whether clients switch to another depends on the program. */
    | 'stateful-pod'
    /** The cluster's own DNS or Ingress controller was disturbed. */
    | 'cluster-service';
  /** Set for `one-copy-of-data` and `stateful-pod`. */
  readonly workload?: ObjectName;
  /** The experiment in which it lasted longest. The loss and the moment are those of this one. */
  readonly experiment: Experiment;
  readonly loss: FailedVisits;
  readonly moment: Moment;
  readonly alsoIn: readonly Experiment[];
}

export interface ExperimentResult {
  /** The loss of a zone with one node is the same run as the loss of that node. */
  readonly experiment: Experiment;
  readonly sent: number;
  readonly failed: number;
  /** The ids of the findings that occurred in it. */
  readonly findings: readonly string[];
}

export interface SkippedExperiment {
  readonly kind: ExperimentKind;
  readonly reason: 'one-node' | 'no-zones' | 'no-visitors';
}

/** The most workloads and Pods that an application may have. */
export const testLimits = { workloads: 40, pods: 150 } as const;

/** Why nothing was tested. `subjects` names the workloads or Services, with the cluster's messages. */
export interface Obstacle {
  readonly reason:
    | 'no-cluster'
    | 'no-workloads'
    | 'not-ready'
    | 'requests-fail'
    | 'too-large'
    | 'several-clusters';
  readonly subjects: readonly { readonly object: ObjectName; readonly message: string }[];
}

export interface TestReport {
  readonly isFinished: boolean;
  /** While it runs: the current step, and the share of the work that is done, from 0 to 1. */
  readonly progress: {
    readonly step: 'copying' | 'experiment' | 'remedy';
    readonly experiment?: Experiment;
    readonly done: number;
  };
  readonly obstacle?: Obstacle;
  readonly workloads: readonly ObjectName[];
  /** The workloads that were not ready or whose data could not be written, and the public Services and Ingresses whose requests failed. */
  readonly leftOut: Obstacle['subjects'];
  /** The workloads that no visitor's request reached. Only their data and operations were tested. */
  readonly unvisited: readonly ObjectName[];
  readonly entries: readonly VisitorTarget[];
  readonly results: readonly ExperimentResult[];
  readonly skipped: readonly SkippedExperiment[];
  readonly findings: readonly Finding[];
  readonly unavoidable: readonly UnavoidableLoss[];
}
