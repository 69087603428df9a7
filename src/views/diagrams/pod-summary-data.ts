/** A Pod as a diagram draws it: a capsule with its name and status. */
export interface PodSummary {
  readonly uid: string;
  readonly name: string;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  /** The READY column. */
  readonly ready: string;
  /** Its `DisplayState` in the cluster view. */
  readonly look: string;
  /** The machine that it is bound to; empty if there is none. */
  readonly node: string;
}
