/**
 * The layout of the world `fleet-N`: a few real workers and many hollow nodes, in zones. A hollow
 * node is a Node object without a machine, as in kubemark and kwok. One program acts for all of them
 * (programs/hollow-nodes).
 */

/** The label and annotation that are `true` on a hollow Node. A real worker's label is `false`. */
export const hollowNodeKey = 'kubarium.dev/hollow-node';
export const zoneLabel = 'topology.kubernetes.io/zone';
/** The machine that runs the program of the hollow nodes. */
export const hollowHost = 'hollow-nodes';

export interface Fleet {
  /** The names of the workers that are machines. They are in the first zone. */
  readonly realWorkers: readonly string[];
  /** The number of hollow nodes. */
  readonly hollowNodes: number;
  /** Whether they are named `worker-3`, `worker-4`, … instead of `hollow-1`, `hollow-2`, …. */
  readonly hasWorkerNames?: true;
  readonly zones: readonly [string, ...string[]];
  /** The address of the machine `hollowHost`, which every hollow node reports as its own. */
  readonly hostIp: string;
}

export interface HollowNodeDescription {
  readonly name: string;
  readonly zone: string;
  readonly podCidr: string;
}

/** Returns the name of the hollow node with this index. */
const hollowNodeName = ({ hasWorkerNames, realWorkers }: Fleet, index: number): string =>
  hasWorkerNames ? `worker-${realWorkers.length + index + 1}` : `hollow-${index + 1}`;

/** Returns the hollow nodes. With the real workers, they fill the zones evenly and in order. */
export function hollowNodesOf(fleet: Fleet): HollowNodeDescription[] {
  const { realWorkers, hollowNodes, zones } = fleet;
  const real = realWorkers.length;
  return Array.from({ length: hollowNodes }, (_, i) => ({
    name: hollowNodeName(fleet, i),
    zone: zones[Math.floor(((real + i) * zones.length) / (real + hollowNodes))] ?? zones[0],
    podCidr: `10.${225 + (i >> 8)}.${i & 255}.0/24`,
  }));
}

/** The cluster's Pod network. Real nodes get their ranges from its start, 10.224.0.0/16. */
export const fleetPodSubnet = '10.224.0.0/11';

/** Returns the name of the hollow node whose Pod range has this address. */
export function hollowNodeAt(fleet: Fleet, ip: string): string | undefined {
  const [, second, third] = /^10\.(\d+)\.(\d+)\.\d+$/.exec(ip) ?? [];
  const name = hollowNodeName(fleet, (Number(second) - 225) * 256 + Number(third));
  return isHollowNode(fleet, name) ? name : undefined;
}

export function isHollowNode(fleet: Fleet, name: string): boolean {
  const first = fleet.hasWorkerNames ? fleet.realWorkers.length + 1 : 1;
  const index = Number(name.slice(name.lastIndexOf('-') + 1)) - first;
  const isInRange = Number.isInteger(index) && index >= 0 && index < fleet.hollowNodes;
  return isInRange && name === hollowNodeName(fleet, index);
}

/** Whether a name is that of a hollow node or of a zone. */
export const isHollowTarget = (fleet: Fleet, name: string): boolean =>
  isHollowNode(fleet, name) || fleet.zones.includes(name);

/** Returns the real workers in a zone. */
export const realWorkersIn = ({ realWorkers, zones }: Fleet, zone: string): readonly string[] =>
  zone === zones[0] ? realWorkers : [];

/** Explains why a fault other than a power fault is not possible on a hollow node or a zone. */
export const explainRefusedFault = (fleet: Fleet, fault: string, target: string): string =>
  `${fault} is not possible: ${target} is ${fleet.zones.includes(target) ? 'a zone' : 'a hollow node'}, ` +
  `which can only be powered off and on. The real workers are ${fleet.realWorkers.join(' and ')}.`;

/** Explains why something is not possible on a hollow node, and names the real workers. */
export const explainHollowNode = ({ realWorkers }: Fleet, node: string, why: string): string =>
  `${node} is a hollow node: ${why}. The real workers are ${realWorkers.join(' and ')}; ` +
  `to run a Pod there, give it the nodeSelector ${hollowNodeKey}: "false".`;
