/** Worlds for tests of the diagnosis. */
import { Learner } from '../../lesson/check/learner.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { Player } from '../../session/player.ts';
import { defaultEpoch as epoch } from '../../world/definition.ts';
import { type World, worldByName } from '../../world/index.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { Observer } from '../observer/observer.ts';
import { runMachineQuery } from '../queries/machine-query.ts';

export function observedPlayer(name = 'three-nodes'): { player: Player; world: ObservedWorld } {
  const observer = observerFor(name);
  const player = new Player({ world: name, seed: 1, epoch, sink: (entry) => observer.take(entry) });
  return { player, world: observed(player.world, observer) };
}

/** Returns a learner in a lesson's world, before its setup. */
export function observedLearner(lesson: Lesson): { learner: Learner; world: ObservedWorld } {
  const observer = observerFor(lesson.world.name);
  const learner = new Learner(lesson, 0, (entry) => observer.take(entry));
  return { learner, world: observed(learner.world, observer) };
}

function observerFor(name: string): Observer {
  const definition = worldByName(name);
  if (definition === undefined) throw new Error(`there is no world "${name}"`);
  return new Observer(definition, epoch);
}

const observed = (world: World, observer: Observer): ObservedWorld => ({
  definition: observer.definition,
  epoch,
  observer,
  machines: world.machines,
  lesson: undefined,
  get now() {
    return world.now;
  },
  async queryMachine(name, request) {
    const machine = world.machines.get(name);
    return machine && runMachineQuery(machine, request);
  },
});
