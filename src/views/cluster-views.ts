/** The parts of the page's views that only a world with several clusters has. */

export interface InCluster {
  /** The name of its cluster, which is also that of the cluster's kubeconfig context. */
  readonly cluster?: string | undefined;
}

/** The state of a member cluster, according to Karmada's Cluster object. */
export interface MemberState {
  /** The status of the Ready condition: `True`, `False` or `Unknown`. */
  readonly ready: string;
  /** Whether it has a NoExecute taint. */
  readonly isEvicting: boolean;
}

/** One member cluster's share of a Karmada ResourceBinding. */
export interface BindingTarget {
  readonly cluster: string;
  /** Absent for kinds without replicas. */
  readonly replicas?: number;
  /** Whether the copy is being evicted, and stays only until its replacement is healthy. */
  readonly isLeaving?: true;
}

/** The current context of the laptop's kubeconfig, with the cluster that its server belongs to. */
export interface CurrentContext extends InCluster {
  readonly name: string;
}
