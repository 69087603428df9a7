import type { PodSummary } from './pod-summary-data.ts';

/** The scheduler's latest decision about one Pod. */
export interface SchedulingData {
  readonly pod: PodSummary;
  readonly at: number;
  /** The Pod's own requests. */
  readonly requests: CpuAndMemory;
  /** The machine that was chosen; empty if no node fit. */
  readonly chosen: string;
  /** The machine on which Pods are preempted for it; may be empty. */
  readonly nominated: string;
  /** The nodes that the scheduler evaluated. */
  readonly nodes: readonly EvaluatedNode[];
  /** The best nodes, the chosen one first, with each plugin's weighted score. Empty without a choice. */
  readonly ranking: readonly {
    readonly machine: string;
    readonly total: number;
    readonly scores: Readonly<Record<string, number>>;
  }[];
}

/** Millicores and bytes. */
export interface CpuAndMemory {
  readonly cpu: number;
  readonly memory: number;
}

export interface EvaluatedNode {
  readonly machine: string;
  /** The filter's reasons, as in the Pod's events. Empty if the node passed. */
  readonly reasons: readonly string[];
  readonly score: number | undefined;
  /** The requests of its Pods at the time of the decision. */
  readonly requested: CpuAndMemory;
  readonly allocatable: CpuAndMemory;
  /** The usage of its Pods now. Undefined in a large cluster. */
  readonly used: CpuAndMemory | undefined;
}
