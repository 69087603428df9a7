/** The causes of problems with Pods, workloads, their configuration and their storage. */
export interface WorkloadCauses {}
