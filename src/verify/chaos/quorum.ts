/** What tries a cluster of several control planes: members die, are parted, or write slowly. */
import type { Ms } from '../../kernel/index.ts';
import { type ChaosAction, type Lot, type Step, controlPlane, controlPlanes } from './actions.ts';
import { fault } from './faults.ts';

/** From less than an election timeout to more than a Lease of the scheduler lasts. */
const lasting = ({ chance }: Lot): Ms => chance.pick([700, 1_500, 4_000, 12_000, 30_000]);

/** Every other time the leader, whose loss matters most. */
function victim(lot: Lot): string {
  const leader = lot.view.raft.furthest?.machine;
  return leader !== undefined && lot.chance.below(2) === 0 ? leader : controlPlane(lot);
}

function killMember(lot: Lot): readonly Step[] {
  const machine = victim(lot);
  return [...(lot.view.machines.get(machine)?.processes.values() ?? [])]
    .filter(({ program }) => program.name === 'etcd')
    .map(({ pid }) => fault({ do: 'kill-process', machine, pid }));
}

function powerCut(lot: Lot): readonly Step[] {
  const machine = victim(lot);
  return [fault({ do: 'power-off', machine }), fault({ do: 'power-on', machine }, lasting(lot))];
}

/** From all of its peers, or from one. Clients still reach it, which a cut cable would prevent. */
function partition(lot: Lot): readonly Step[] {
  const machine = victim(lot);
  const peers = controlPlanes(lot).filter((name) => name !== machine);
  const ms = lasting(lot);
  return (lot.chance.below(2) === 0 ? peers : [lot.chance.pick(peers)]).flatMap((other) => [
    fault({ do: 'partition', machine, other }),
    fault({ do: 'reunite', machine, other }, ms),
  ]);
}

function slowDisk(lot: Lot): readonly Step[] {
  const machine = victim(lot);
  return [
    fault({ do: 'slow-disk', machine, fsyncMs: lot.chance.pick([30, 400, 2_500]) }),
    fault({ do: 'mend-disk', machine }, lasting(lot)),
  ];
}

export const quorumFaults: readonly ChaosAction[] = [
  { name: 'kill a member', weight: 4, steps: killMember },
  { name: 'power of a member', weight: 2, steps: powerCut },
  { name: 'partition', weight: 7, steps: partition },
  { name: 'slow disk', weight: 6, steps: slowDisk },
];

/** Mends what only these faults break. */
export const quorumHealing = (lot: Lot): readonly Step[] =>
  controlPlanes(lot).flatMap((machine, _, all) => [
    fault({ do: 'mend-disk', machine }),
    ...all
      .filter((other) => other !== machine)
      .map((other) => fault({ do: 'reunite', machine, other })),
  ]);
