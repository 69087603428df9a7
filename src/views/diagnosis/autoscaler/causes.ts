/** The cluster autoscaler's verdicts, as causes. */
import type { NodeReport, PodReport } from '../../../api/autoscaler-report.ts';

export interface AutoscalerCauses {
  /** Whether a Pending Pod gets a new node. */
  scaleUpVerdict: Omit<PodReport, 'pod' | 'uid'> & { readonly max: number };
  /** Why a node stays, or when it is removed. */
  scaleDownVerdict: Omit<NodeReport, 'name'> & {
    readonly min: number;
    /** The time left until `until`. */
    readonly seconds: number;
  };
}
