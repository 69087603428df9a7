/** A world for tests of the diagnosis. */
import { Player } from '../../session/player.ts';
import { worldByName } from '../../world/index.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { Observer } from '../observer/observer.ts';
import { runMachineQuery } from '../queries/machine-query.ts';

const epoch = Date.UTC(2026, 0, 5, 8);

export function observedPlayer(name = 'three-nodes'): { player: Player; world: ObservedWorld } {
  const definition = worldByName(name);
  if (definition === undefined) throw new Error(`there is no world "${name}"`);
  const observer = new Observer(definition, epoch);
  const player = new Player({ world: name, seed: 1, epoch, sink: (entry) => observer.take(entry) });
  const { machines } = player.world;
  const world: ObservedWorld = {
    definition,
    epoch,
    observer,
    machines,
    lesson: undefined,
    get now() {
      return player.world.now;
    },
    async queryMachine(machineName, request) {
      const machine = machines.get(machineName);
      return machine && runMachineQuery(machine, request);
    },
  };
  return { player, world };
}
