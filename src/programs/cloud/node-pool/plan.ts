/** Decides which machine the pool creates or drains next. */
import { type NodePoolSpec, type PoolMachine, poolZones } from '../../../api/node-pool.ts';
import type { Reason } from '../../../k8s/client/index.ts';

/** A place for a machine: its name and zone are fixed, whether or not it exists. */
export interface MachineSlot {
  readonly name: string;
  readonly zone: string;
}

export interface PoolFacts {
  readonly spec: NodePoolSpec;
  /** Oldest first. */
  readonly machines: readonly PoolMachine[];
  /** The slots without a machine. The one that has been unused longest is first. */
  readonly unused: readonly MachineSlot[];
  readonly readyNodes: ReadonlySet<string>;
}

export type PoolChange =
  | {
      readonly type: 'create';
      readonly slot: MachineSlot;
      readonly replaces?: string;
      readonly because: Reason;
    }
  | { readonly type: 'drain'; readonly name: string; readonly because: Reason }
  /** The Node of a new machine has become Ready. */
  | { readonly type: 'run'; readonly name: string };

export const isLeaving = ({ phase }: Pick<PoolMachine, 'phase'>): boolean =>
  phase === 'Draining' || phase === 'Deleting';

/** Returns the next change, or undefined if the pool is as wanted or has to wait. */
export function nextChange(facts: PoolFacts): PoolChange | undefined {
  return (
    finishCreation(facts) ??
    poolZones.map((zone) => resizeZone(facts, zone)).find((change) => change !== undefined) ??
    startReplacement(facts)
  );
}

/** Returns the machine that a new one will replace, while that still serves. */
const predecessorOf = ({ machines }: PoolFacts, { replaces }: PoolMachine) =>
  machines.find((machine) => machine.name === replaces && !isLeaving(machine));

const outdated = (name: string, { revision }: NodePoolSpec): Reason => [
  '{} is older than revision {} of the node pool',
  name,
  revision,
];

function finishCreation(facts: PoolFacts): PoolChange | undefined {
  const { spec, machines, readyNodes } = facts;
  for (const machine of machines.filter(({ phase }) => phase === 'Creating')) {
    const { name, revision } = machine;
    const old = predecessorOf(facts, machine);
    // A further revision ends a replacement whose new node never becomes Ready.
    if (old !== undefined && revision !== spec.revision)
      return { type: 'drain', name, because: outdated(name, spec) };
    if (!readyNodes.has(name)) continue;
    return old === undefined
      ? { type: 'run', name }
      : { type: 'drain', name: old.name, because: ['{} is ready to replace {}', name, old.name] };
  }
  return undefined;
}

function resizeZone(facts: PoolFacts, zone: string): PoolChange | undefined {
  const { spec, machines, unused, readyNodes } = facts;
  const counted = machines.filter(
    (machine) =>
      machine.zone === zone && !isLeaving(machine) && predecessorOf(facts, machine) === undefined,
  );
  const wanted = spec.sizes[zone] ?? 0;
  const because: Reason = ['the node pool wants {} nodes in {}', wanted, zone];
  if (counted.length < wanted) {
    const slot = unused.find((one) => one.zone === zone);
    return slot && { type: 'create', slot, because };
  }
  if (counted.length === wanted) return undefined;
  const victim =
    counted.find(({ name }) => spec.remove?.includes(name)) ??
    counted.find(({ name, phase }) => phase === 'Running' && !readyNodes.has(name)) ??
    counted.findLast(({ phase }) => phase === 'Creating') ??
    counted.find(({ revision }) => revision !== spec.revision) ??
    counted.at(-1);
  return victim && { type: 'drain', name: victim.name, because };
}

/** Replaces one node at a time: first those that are not Ready, then the oldest. */
function startReplacement(facts: PoolFacts): PoolChange | undefined {
  const { spec, machines, unused, readyNodes } = facts;
  if (machines.some((machine) => isLeaving(machine) || machine.replaces !== undefined))
    return undefined;
  const old = machines.filter(({ revision }) => revision !== spec.revision);
  const next =
    old.find(({ name, phase }) => phase === 'Running' && !readyNodes.has(name)) ?? old[0];
  const slot = unused.find(({ zone }) => zone === next?.zone);
  if (next === undefined || slot === undefined) return undefined;
  return { type: 'create', slot, replaces: next.name, because: outdated(next.name, spec) };
}
