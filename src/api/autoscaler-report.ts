/** The cluster autoscaler's present decisions, which it writes to a NodePool's `status.autoscaler`. */

/** Why a Pod cannot be evicted, or could not run anywhere else. */
export type PodObstacle =
  | 'NotSafeToEvict'
  | 'NoController'
  | 'SystemPod'
  | 'LocalStorage'
  | 'Budget'
  | 'NoOtherNode';

/** Why a node stays. Only a node that is `Unneeded` or `Removing` does not. */
export type NodeVerdict =
  | 'AutoscalingOff'
  | 'ClusterUnhealthy'
  | 'Replacing'
  | 'AtMinimum'
  | 'ScaleDownDisabled'
  | 'RemovalFailed'
  | 'HighUtilization'
  | PodObstacle
  | 'Unneeded'
  | 'Removing';

/** Times are in RFC 3339. */
export interface NodeReport {
  readonly name: string;
  readonly verdict: NodeVerdict;
  /** The requests of its Pods in percent of allocatable, for CPU or memory, whichever is higher. */
  readonly utilization: number;
  /** For a `PodObstacle`: the Pod, as `namespace/name`. */
  readonly pod?: string;
  /** For `Budget`: the PodDisruptionBudget in the Pod's namespace. */
  readonly budget?: string;
  /** For `Unneeded`, `Removing` and `RemovalFailed`: when that began. */
  readonly since?: string;
  /** For `Unneeded`: the earliest time of its removal. For `RemovalFailed`: that of the next check. */
  readonly until?: string;
  /** For `Unneeded`: what sets `until`, if it is not the usual unneeded time. */
  readonly delayedBy?: 'ScaleUp' | 'Failure' | 'Unready';
  /** For `Removing`: whether it had no Pod to move. */
  readonly wasEmpty?: boolean;
}

/** Whether an unschedulable Pod gets a node, or why not. */
export type PodVerdict =
  | 'NodeComing'
  | 'AutoscalingOff'
  | 'ClusterUnhealthy'
  | 'Expendable'
  | 'Delayed'
  | 'FitsNoNewNode'
  | 'AtMaximum'
  | 'ZoneFull';

export interface PodReport {
  /** `namespace/name`. */
  readonly pod: string;
  readonly uid: string;
  readonly verdict: PodVerdict;
  /** For `NodeComing` and `ZoneFull`. Several zones are separated by a comma and a space. */
  readonly zone?: string;
  /** For `FitsNoNewNode`: the scheduler's reasons. */
  readonly message?: string;
}

export interface AutoscalerReport {
  /** The pool's nodes in the phase `Running`. */
  readonly nodes: readonly NodeReport[];
  /** The first unschedulable Pods that fit no present node. */
  readonly pods: readonly PodReport[];
  readonly lastScaleUp?: string;
  readonly lastScaleDownFailure?: string;
}
