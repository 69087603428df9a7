/** The causes of problems with nodes, the control plane, access and deletion. */
export interface ClusterCauses {}
