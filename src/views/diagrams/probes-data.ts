import type { PodSummary } from './pod-summary-data.ts';

export interface ProbesData {
  /** The start of the time axis, which ends at the time that is shown. */
  readonly from: number;
  readonly pods: readonly ProbedPod[];
  /** The number of Pods that are left out. */
  readonly morePods: number;
}

export interface ProbedPod extends PodSummary {
  readonly containers: readonly ProbedContainer[];
}

export interface ProbedContainer {
  readonly name: string;
  readonly restarts: number;
  /** The times on the axis at which it started. */
  readonly starts: readonly { readonly at: number; readonly isRestart: boolean }[];
  readonly probes: readonly ProbeTrack[];
}

export interface ProbeTrack {
  readonly type: 'startup' | 'readiness' | 'liveness';
  /** `GET :80/healthz`, `TCP :5432`, or a command. */
  readonly check: string;
  readonly periodSeconds: number;
  readonly failureThreshold: number;
  readonly attempts: readonly ProbeAttempt[];
  /** The consecutive failures in the container's latest run. */
  readonly failures: number;
  /**
   * `waiting`: no attempt in this run yet. `blocked`: waits for the startup probe. `failing`: below
   * the threshold. `failed`: has reached it. `stopped`: the container does not run.
   */
  readonly state: 'waiting' | 'blocked' | 'passing' | 'failing' | 'failed' | 'stopped';
  /** The kubelet's message, if the last attempt did not succeed. */
  readonly message: string;
}

export interface ProbeAttempt {
  readonly at: number;
  /** An `error` means that the probe could not be run. It is not counted. */
  readonly result: 'success' | 'failure' | 'error';
}
