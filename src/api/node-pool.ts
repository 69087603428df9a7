/** The NodePool of the world `cloud`: the custom object in which the provider keeps the workers. */
import type { AutoscalerReport } from './autoscaler-report.ts';
import type { ApiObject } from './object.ts';

export const nodePools = {
  group: 'cloud.kubarium.dev',
  version: 'v1',
  kind: 'NodePool',
  plural: 'nodepools',
  namespaced: false,
} as const;

/** The name of the only pool. */
export const poolName = 'workers';

/** The labels of a Node that name its pool, and the pool's revision when its machine was created. */
export const poolLabel = 'cloud.kubarium.dev/pool';
export const poolRevisionLabel = 'cloud.kubarium.dev/pool-revision';

export const poolZones: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];

/** The limits of `spec.sizes`. A replacement adds one more node for a while. */
export const maxNodesInZone = 3;
export const maxNodesInPool = maxNodesInZone * poolZones.length;

/** After this long, the provider stops waiting for a drain and deletes the machine. */
export const drainLimitMinutes = 30;

export interface NodePoolAutoscaling {
  readonly enabled: boolean;
  /** The limits for the sum of all zones. */
  readonly min: number;
  readonly max: number;
  /** How long a node must be unneeded before it is removed, such as `2m`. The default is `10m`. */
  readonly scaleDownUnneededTime?: string;
  /** How long no node is removed after a scale-up. The default is `10m`. */
  readonly scaleDownDelayAfterAdd?: string;
}

export interface NodePoolSpec {
  /** The wanted number of nodes in each zone. */
  readonly sizes: Readonly<Record<string, number>>;
  readonly autoscaling: NodePoolAutoscaling;
  /** Raising it replaces every node. */
  readonly revision: number;
  /**
   * The machines to delete first when their zone's size shrinks. Write it together with the size.
   * The pool's controller takes a name out when it has begun to remove that machine.
   */
  readonly remove?: readonly string[];
}

/** `Creating` lasts until the Node is Ready for the first time. */
export type PoolMachinePhase = 'Creating' | 'Running' | 'Draining' | 'Deleting';

export interface PoolMachine {
  /** Also the name of its Node. */
  readonly name: string;
  readonly zone: string;
  readonly revision: number;
  readonly phase: PoolMachinePhase;
  /** When the phase began, in RFC 3339. */
  readonly since: string;
  /** While the machine is powered off: when the provider noticed it, in RFC 3339. */
  readonly stoppedSince?: string;
  /** While it is `Creating`: the node that will be drained when this one is Ready. */
  readonly replaces?: string;
  /** The reason why the machine waits, or its problem. */
  readonly message?: string;
}

export type NodePoolPhase = 'Stable' | 'Resizing' | 'Replacing';

export interface NodePoolStatus {
  readonly observedGeneration?: number;
  readonly phase?: NodePoolPhase;
  /** The sum of `spec.sizes`. */
  readonly desired?: number;
  /** The machines whose Node is Ready. */
  readonly ready?: number;
  /** The machines of the current revision. */
  readonly updated?: number;
  readonly machines?: readonly PoolMachine[];
  /** Written by the cluster autoscaler. The pool's controller must keep it. */
  readonly autoscaler?: AutoscalerReport;
}

export interface NodePool extends ApiObject {
  readonly spec: NodePoolSpec;
  readonly status?: NodePoolStatus;
}

/** Returns the wanted number of nodes in all zones. */
export const totalSizeOf = ({ sizes }: Pick<NodePoolSpec, 'sizes'>): number =>
  Object.values(sizes).reduce((sum, size) => sum + size, 0);

export const isNodePool = ({ kind, apiVersion }: ApiObject): boolean =>
  kind === nodePools.kind && apiVersion.startsWith(nodePools.group);
