export interface AutoscalerData {
  readonly name: string;
  /** `Deployment web` */
  readonly target: string;
  /** The time axis. It ends at or after the time that is shown. */
  readonly from: number;
  readonly until: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly metrics: readonly MetricSeries[];
  /** The target's desired replicas. */
  readonly replicas: readonly Sample[];
  readonly readyReplicas: readonly Sample[];
  /** The reason why the replicas do not follow the load, from the autoscaler's conditions. */
  readonly limit?: 'inactive' | 'stabilizing' | 'at-maximum' | 'at-minimum' | 'rate' | undefined;
  /** For `inactive`: the controller's message. */
  readonly message: string;
}

/** A value that holds until the next sample. Without `value`, it is unknown. */
export interface Sample {
  readonly at: number;
  readonly value?: number | undefined;
}

export interface MetricSeries {
  /** `cpu` or `memory` */
  readonly resource: string;
  /** Percent of the request, millicores, or mebibytes; all as the average of the Pods. */
  readonly unit: '%' | 'm' | 'Mi';
  readonly target: number;
  readonly samples: readonly Sample[];
}
