/** Faults for several control planes: etcd members are killed, partitioned, or get slow disks. */
import type { Ms } from '../../kernel/index.ts';
import {
  type ChaosAction,
  type ChaosContext,
  type ChaosStep,
  randomControlPlane,
  controlPlanes,
} from './actions.ts';
import { faultStep } from './faults.ts';

/** Returns a random duration, from below an election timeout to above the scheduler's Lease. */
const randomDuration = ({ random }: ChaosContext): Ms =>
  random.pick([700, 1_500, 4_000, 12_000, 30_000]);

/** Returns a control plane: half of the time the leader, whose loss matters most. */
function victim(context: ChaosContext): string {
  const leader = context.view.raft.furthest?.machine;
  return leader !== undefined && context.random.below(2) === 0
    ? leader
    : (randomControlPlane(context) ?? '');
}

function killMember(context: ChaosContext): readonly ChaosStep[] {
  const machine = victim(context);
  return [...(context.view.machines.get(machine)?.processes.values() ?? [])]
    .filter(({ program }) => program.name === 'etcd')
    .map(({ pid }) => faultStep({ do: 'kill-process', machine, pid }));
}

function powerCut(context: ChaosContext): readonly ChaosStep[] {
  const machine = victim(context);
  return [
    faultStep({ do: 'power-off', machine }),
    faultStep({ do: 'power-on', machine }, randomDuration(context)),
  ];
}

/** Partitions a member from one or all peers. Unlike with a cut cable, clients still reach it. */
function partition(context: ChaosContext): readonly ChaosStep[] {
  const machine = victim(context);
  const peers = controlPlanes(context).filter((name) => name !== machine);
  const ms = randomDuration(context);
  return (context.random.below(2) === 0 ? peers : [context.random.pick(peers)]).flatMap((other) => [
    faultStep({ do: 'partition', machine, other }),
    faultStep({ do: 'reunite', machine, other }, ms),
  ]);
}

function slowDisk(context: ChaosContext): readonly ChaosStep[] {
  const machine = victim(context);
  return [
    faultStep({ do: 'slow-disk', machine, fsyncMs: context.random.pick([30, 400, 2_500]) }),
    faultStep({ do: 'mend-disk', machine }, randomDuration(context)),
  ];
}

export const quorumFaults: readonly ChaosAction[] = [
  { name: 'kill a member', weight: 4, steps: killMember },
  { name: 'power of a member', weight: 2, steps: powerCut },
  { name: 'partition', weight: 7, steps: partition },
  { name: 'slow disk', weight: 6, steps: slowDisk },
];

/** Returns the steps that repair disks and partitions. */
export const quorumRepairSteps = (context: ChaosContext): readonly ChaosStep[] =>
  controlPlanes(context).flatMap((machine, _, all) => [
    faultStep({ do: 'mend-disk', machine }),
    ...all
      .filter((other) => other !== machine)
      .map((other) => faultStep({ do: 'reunite', machine, other })),
  ]);
